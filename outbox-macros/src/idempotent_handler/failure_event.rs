//! `failure_event = payment_failed`.

use proc_macro2::TokenStream;
use quote::quote_spanned;
use syn::spanned::Spanned;
use syn::{Path, Type};

use crate::attribute::Argument;
use crate::diagnostics::Diagnostics;
use crate::item::error_span;
use crate::runtime_path::RuntimePath;

pub(super) const REMEDY: &str = "write `failure_event = failed`, and `fn failed(event: Envelope<Ordered>) -> OrderFailed` with your events";

pub(super) fn read(argument: &Argument, diagnostics: &Diagnostics) -> Option<Path> {
    let path: Path = argument.assigned(diagnostics, "a function")?;
    if path
        .segments
        .last()?
        .ident
        .to_string()
        .starts_with(char::is_uppercase)
    {
        argument.error(
            path,
            format!("`failure_event` takes a function, not a type; {REMEDY}"),
            diagnostics,
        );
        return None;
    }
    Some(path)
}

/// The entry in the handler's registration.
pub(super) fn expand(function: &Path, event: &Type, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(function.span());
    let runtime = runtime.at(span);
    quote_spanned! {span=>
        &#runtime::FailureEntry { event: &#runtime::FailureFunction::<#event, _> { function: #function } }
    }
}
