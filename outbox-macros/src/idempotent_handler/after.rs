//! The type of the external call in a handler's `after`.
//!
//! Without `#[external_call]`, no type has this path, and rustc's error can't be customized. But for the output of a derive,
//! rustc suggests no similar name such as `char`, and shows the name of the derive. So that name is the remedy.
//!
//! If rust-analyzer found a name in that output, a rename would replace the handler's whole attribute. So the output
//! spells each name as `r#charge`, which rust-analyzer does not match, and a second mention has the user's tokens.

use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{DeriveInput, Path};

use crate::item::{error_span, for_editors, lists};
use crate::runtime_path::RuntimePath;

/// Declares the alias `__After`, so that rustc reports an unknown name once.
pub(super) fn declare(path: &Path, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(path.span());
    let runtime = runtime.at(span);
    let mention = for_editors([path]);
    quote_spanned! {span=>
        #mention
        #[derive(#runtime::add_external_call_to_this_function)]
        #[after(#path)]
        enum __AfterInput {}
    }
}

/// The output of the derive.
pub(crate) fn alias(input: TokenStream) -> TokenStream {
    let attributes = syn::parse2::<DeriveInput>(input).map_or(Vec::new(), |input| input.attrs);
    let path = lists(&attributes, "after").flatten().map(generated);
    quote!(type __After = #(#path)*;)
}

fn generated(mut token: TokenTree) -> TokenTree {
    let (text, span) = (token.to_string(), error_span(token.span()));
    // The span of `$crate` selects the crate, and a raw name has no second spelling.
    if text == "$crate" || text.starts_with("r#") {
        return token;
    }
    let is_keyword = ["crate", "self", "Self", "super", "_"].contains(&text.as_str());
    if matches!(token, TokenTree::Ident(_)) && !is_keyword {
        return Ident::new_raw(&text, span).into();
    }
    token.set_span(span);
    token
}
