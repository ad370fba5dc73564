//! The type of the external call in a handler's `after`.
//!
//! Without `#[external_call]`, no type has this path, and rustc's error can't be customized. But for the output of a derive,
//! rustc suggests no similar name such as `char`, and shows the name of the derive. So that name is the remedy.

use proc_macro2::{TokenStream, TokenTree};
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{DeriveInput, Path};

use crate::item::{error_span, lists};
use crate::runtime_path::RuntimePath;

/// Declares the alias `__After`, so that rustc reports an unknown name once.
pub(super) fn declare(path: &Path, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(path.span());
    let runtime = runtime.at(span);
    quote_spanned! {span=>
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
    // The span of `$crate` selects the crate, and that of `gen` whether it is a keyword.
    if !["$crate", "gen"].contains(&token.to_string().as_str()) {
        token.set_span(error_span(token.span()));
    }
    token
}
