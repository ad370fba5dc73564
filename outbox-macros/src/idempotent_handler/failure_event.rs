//! `final_failure = payment_failed`.

use proc_macro2::TokenStream;
use quote::quote_spanned;
use syn::spanned::Spanned;
use syn::{Path, Type};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::item::error_span;
use crate::runtime_path::RuntimePath;

use super::check::Check;

pub(super) const REMEDY: &str = "write `final_failure = failed`, and `fn failed(event: &Ordered) -> OrderFailed` with your events";

/// The function that builds the event for a message that has failed for good.
#[derive(Clone)]
pub(super) struct FailureEvent {
    function: Path,
}

impl FailureEvent {
    pub(super) fn read(
        arguments: &Arguments,
        check: Option<&Check>,
        diagnostics: &Diagnostics,
    ) -> Option<Self> {
        let argument = arguments.get("final_failure")?;
        let function: Path = argument.assigned(diagnostics, "a function")?;
        if function
            .segments
            .last()?
            .ident
            .to_string()
            .starts_with(char::is_uppercase)
        {
            argument.error(
                function,
                format!("`final_failure` takes a function, not a type; {REMEDY}"),
                diagnostics,
            );
            return None;
        }
        if check.is_some_and(Check::waits_for_gaps) {
            diagnostics.error(
                argument,
                "the stream would wait for the number of a finished message; remove `final_failure`, or `gap`",
            );
            return None;
        }
        Some(Self { function })
    }

    /// The entry in the handler's registration.
    pub(super) fn expand(&self, event: &Type, runtime: &RuntimePath) -> TokenStream {
        let Self { function } = self;
        let span = error_span(function.span());
        let runtime = runtime.at(span);
        quote_spanned! {span=>
            &#runtime::FailureEntry(&#runtime::FailureFunction::<#event, _>::new(#function))
        }
    }
}
