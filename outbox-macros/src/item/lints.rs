//! Applies an item's `#[allow(deprecated)]` to its generated code.
//!
//! A macro warns by using a deprecated constant. That code is beside the item, where the item's attributes don't apply.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::parse::{ParseStream, Parser};
use syn::{Attribute, File, Item, Meta};

use super::arguments_of;

const LINTS: [&str; 2] = ["deprecated", "warnings"];

/// Calls `expand`, and allows those of [`LINTS`] in its output that the item allows or expects.
///
/// An `expect` becomes an `allow`, because rustc would demand a warning from each generated item. It has evaluated the
/// item's `cfg_attr` already.
pub(crate) fn with_allowed_lints(
    item: TokenStream,
    expand: impl FnOnce(TokenStream) -> TokenStream,
) -> TokenStream {
    let split = |input: ParseStream<'_>| {
        let attributes = Attribute::parse_outer(input)?;
        Ok((attributes, input.parse::<TokenStream>()?))
    };
    let Ok((attributes, rest)) = split.parse2(item.clone()) else {
        return expand(item);
    };
    let levels = ["allow", "expect"].map(|level| arguments_of(&attributes, level));
    let allowed = Vec::from_iter(levels.iter().flatten().filter_map(known_lint));
    if allowed.is_empty() {
        return expand(item);
    }
    let attributes = attributes.iter().map(without_expectation);
    let output = expand(quote!(#(#attributes)* #rest));
    let Ok(file) = syn::parse2::<File>(output.clone()) else {
        return output;
    };
    let allowed = allowed.iter().map(|lint| quote::format_ident!("{lint}"));
    let allow = quote!(#[allow(#(#allowed),*)]);
    let with_allow = |item: &Item| match item {
        // rustc ignores a lint level on the call of a macro.
        Item::Macro(_) => quote!(#allow const _: () = { #item };),
        _ => quote!(#allow #item),
    };
    file.items.iter().map(with_allow).collect()
}

fn known_lint(argument: &Meta) -> Option<&'static str> {
    LINTS
        .into_iter()
        .find(|lint| argument.path().is_ident(lint))
}

/// Removes [`LINTS`] from an `expect`.
fn without_expectation(attribute: &Attribute) -> TokenStream {
    let mut arguments = arguments_of(std::slice::from_ref(attribute), "expect");
    let count = arguments.len();
    arguments.retain(|argument| known_lint(argument).is_none());
    if arguments.len() == count {
        attribute.to_token_stream()
    } else if arguments
        .iter()
        .all(|other| other.path().is_ident("reason"))
    {
        TokenStream::new()
    } else {
        quote!(#[expect(#(#arguments),*)])
    }
}
