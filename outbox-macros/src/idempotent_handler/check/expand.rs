//! The entry of a handler's check in its registration.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{LitStr, Type};

use crate::item::error_span;
use crate::output::{option, optional_duration};
use crate::runtime_path::RuntimePath;
use crate::template::{Template, fill_from_message, open_event, reads_event};

use super::{Check, EventField, Sequence};

impl Check {
    /// The template in `of`.
    pub(in crate::idempotent_handler) fn stream(&self) -> Option<(&Template, &LitStr)> {
        let sequence = self.sequence.as_ref()?;
        Some((&sequence.stream, &sequence.literal))
    }

    /// `of` and `number` as one template, and whether the stream waits for gaps.
    pub(in crate::idempotent_handler) fn facts(&self) -> Option<(String, bool)> {
        let sequence = self.sequence.as_ref()?;
        let number = match &sequence.number {
            Some(EventField(members)) => quote!(event #(.#members)*).to_string().replace(' ', ""),
            None => "sequence".to_owned(),
        };
        Some((
            format!("{} #{{{number}}}", sequence.literal.value()),
            sequence.waits_for_gaps,
        ))
    }

    /// A reference to a `MessageCheck`. Without the runtime's feature, it is one error.
    pub(in crate::idempotent_handler) fn expand(
        &self,
        event: &Type,
        runtime: &RuntimePath,
    ) -> TokenStream {
        let sequence = option(self.sequence.as_ref().map(|one| one.expand(event, runtime)));
        let expires_after = optional_duration(self.expires_after);
        let message = format!(
            "`{}` needs the feature `sequences`; add it to the features of `outbox-runtime` in Cargo.toml",
            self.key
        );
        let error = quote_spanned!(self.key.span()=> ::core::compile_error!(#message));
        quote! {
            &#runtime::if_sequences!({
                #runtime::MessageCheck { sequence: #sequence, expires_after: #expires_after }
            } else {
                #error
            })
        }
    }
}

impl Sequence {
    fn expand(&self, event: &Type, runtime: &RuntimePath) -> TokenStream {
        let Self {
            skips_late,
            waits_for_gaps,
            ..
        } = self;
        let open = (self.number.is_some() || reads_event(&self.stream))
            .then(|| open_event(event, runtime));
        let stream = fill_from_message(&self.stream, &self.literal, runtime);
        let number = match &self.number {
            Some(field) => field.expand(runtime),
            None => quote!(#runtime::StreamNumber::OfAggregate),
        };
        let text = self.literal.value();
        let without_values = self.stream.without_values();
        let first = option(self.first.map(|first| quote!(#first)));
        quote! {{
            fn __position(
                message: &#runtime::Message,
            ) -> ::core::result::Result<#runtime::StreamPosition, #runtime::HandlerError> {
                #open
                let key = #stream;
                ::core::result::Result::Ok(#runtime::StreamPosition {
                    stream: key.map_err(#runtime::HandlerError::permanent)?,
                    number: #number,
                })
            }
            #runtime::SequenceRule {
                position: __position,
                text: #text,
                without_values: #without_values,
                first: #first,
                skips_late: #skips_late,
                waits_for_gaps: #waits_for_gaps,
            }
        }}
    }
}

impl EventField {
    /// rustc reports a type that is not an integer on the last field.
    fn expand(&self, runtime: &RuntimePath) -> TokenStream {
        let members = &self.0;
        let span = error_span(members.last().span());
        let runtime = runtime.at(span);
        quote_spanned!(span=> #runtime::number_of(&event.event #(.#members)*))
    }
}
