//! `final_failure = payment_failed` and `failure_event = payment_failed`.

use proc_macro2::TokenStream;
use quote::quote_spanned;
use syn::spanned::Spanned;
use syn::{Path, Type};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;
use crate::item::error_span;
use crate::runtime_path::RuntimePath;

use super::check::Check;

pub(super) const REMEDY: &str = "write `failure_event = failed`, and `fn failed(event: Envelope<Ordered>) -> OrderFailed` with your events";
pub(super) const FINAL_REMEDY: &str = "write `final_failure = failed`, and `fn failed(event: Envelope<Ordered>) -> OrderFailed` with your events";

/// The function that builds the event for a message that has failed for good.
#[derive(Clone)]
pub(super) struct FailureEvent {
    function: Path,
    /// Whether the event finishes the message.
    is_final: bool,
}

impl FailureEvent {
    pub(super) fn read(
        arguments: &Arguments,
        check: Option<&Check>,
        diagnostics: &Diagnostics,
    ) -> Option<Self> {
        let (argument, name, remedy) = match (
            arguments.get("final_failure"),
            arguments.get("failure_event"),
        ) {
            (Some(_), Some(other)) => {
                diagnostics.error(
                    other,
                    "`final_failure` raises the failure event too; remove `failure_event`",
                );
                return None;
            }
            (Some(argument), None) => (argument, "final_failure", FINAL_REMEDY),
            (None, other) => (other?, "failure_event", REMEDY),
        };
        let function: Path = argument.assigned(diagnostics, "a function")?;
        let is_final = name == "final_failure";
        if function
            .segments
            .last()?
            .ident
            .to_string()
            .starts_with(char::is_uppercase)
        {
            argument.error(
                function,
                format!("`{name}` takes a function, not a type; {remedy}"),
                diagnostics,
            );
            return None;
        }
        if is_final && check.is_some_and(Check::waits_for_gaps) {
            diagnostics.error(
                argument,
                "the stream would wait for the number of a finished message; write `failure_event` instead of `final_failure`",
            );
            return None;
        }
        Some(Self { function, is_final })
    }

    /// The entry in the handler's registration.
    pub(super) fn expand(&self, event: &Type, runtime: &RuntimePath) -> TokenStream {
        let Self { function, is_final } = self;
        let span = error_span(function.span());
        let runtime = runtime.at(span);
        quote_spanned! {span=>
            &#runtime::FailureEntry { event: &#runtime::FailureFunction::<#event, _>::new(#function), is_final: #is_final }
        }
    }
}
