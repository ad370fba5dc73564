//! `cfg_attr` around the attribute of a stored field, such as `#[cfg_attr(feature = "db", entity(json))]`.
//!
//! The attribute on the item runs before the condition is evaluated. While the condition is false, the item is valid. So
//! the item is expanded for both cases, and the compiler selects one.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{Attribute, File, Item, Meta, parse_quote};

use crate::attribute::split_at_commas;

/// The attributes that read arguments on fields.
const WITH_FIELD_ARGUMENTS: [&str; 3] = ["aggregate", "entity", "value_object"];

/// Calls `expand`, and adds an error for each conditional attribute `own` whose condition is true.
pub(super) fn refuse_cfg_attr(
    own: &str,
    tokens: TokenStream,
    expand: impl Fn(TokenStream) -> TokenStream,
) -> TokenStream {
    let is_possible = WITH_FIELD_ARGUMENTS.contains(&own) && has_cfg_attr(tokens.clone());
    let Some(Ok(mut item)) = is_possible.then(|| syn::parse2::<Item>(tokens.clone())) else {
        return expand(tokens);
    };
    let found = remove_conditions(&mut item, own);
    if found.is_empty() {
        return expand(tokens);
    }
    let errors = found.iter().map(|(condition, meta)| {
        let message = format!(
            "`cfg_attr` is not supported around `#[{own}(...)]`; remove the condition, or write one item for each case, with `#[cfg]` on the whole item"
        );
        let error = syn::Error::new_spanned(meta, message).into_compile_error();
        quote!(#[cfg(#condition)] #error)
    });
    let conditions = found.iter().map(|(condition, _)| condition);
    let any = quote!(any(#(#conditions),*));
    let repaired = only_if(&any, expand(item.into_token_stream()));
    let unchanged = only_if(&quote!(not(#any)), expand(tokens));
    quote!(#(#errors)* #repaired #unchanged)
}

/// It saves parsing each item twice.
fn has_cfg_attr(tokens: TokenStream) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == "cfg_attr",
        TokenTree::Group(group) => has_cfg_attr(group.stream()),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}

/// Removes the conditions around `own` on the fields and variants. Returns each with its attribute.
fn remove_conditions(item: &mut Item, own: &str) -> Vec<(TokenStream, Meta)> {
    let mut lists = Vec::new();
    match item {
        Item::Struct(item) => lists.extend(item.fields.iter_mut().map(|field| &mut field.attrs)),
        Item::Enum(item) => {
            for variant in &mut item.variants {
                lists.push(&mut variant.attrs);
                lists.extend(variant.fields.iter_mut().map(|field| &mut field.attrs));
            }
        }
        _ => {}
    }
    let mut all = Vec::new();
    for attributes in lists {
        let mut found = Vec::new();
        attributes.retain_mut(|attribute| take_own(attribute, own, &mut found));
        // Further ones can contradict the first, because their conditions exclude each other.
        attributes.extend(found.first().map(|(_, meta)| parse_quote!(#[#meta])));
        all.extend(found);
    }
    all
}

/// Moves `own` from a `cfg_attr` to `found`. Returns whether anything is left of the attribute.
fn take_own(attribute: &mut Attribute, own: &str, found: &mut Vec<(TokenStream, Meta)>) -> bool {
    let list = match &mut attribute.meta {
        Meta::List(list) if list.path.is_ident("cfg_attr") => list,
        _ => return true,
    };
    let mut parts = split_at_commas(list.tokens.clone()).into_iter();
    let Some(condition) = parts.next() else {
        return true;
    };
    let mut others = Vec::new();
    for part in parts {
        match syn::parse2::<Meta>(part.clone()) {
            Ok(meta) if meta.path().is_ident(own) => found.push((condition.clone(), meta)),
            _ => others.push(part),
        }
    }
    list.tokens = quote!(#condition, #(#others),*);
    !others.is_empty()
}

fn only_if(condition: &TokenStream, items: TokenStream) -> TokenStream {
    match syn::parse2::<File>(items) {
        Ok(File { items, .. }) => quote!(#(#[cfg(#condition)] #items)*),
        Err(error) => error.into_compile_error(),
    }
}
