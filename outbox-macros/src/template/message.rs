//! Templates whose placeholders are the fields of a message, such as the `key` of a handler.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{LitStr, Type};

use crate::attribute::{closest, hints};
use crate::diagnostics::Diagnostics;
use crate::item::error_span;
use crate::runtime_path::RuntimePath;

use super::{Template, access, fill, member, method_of_event};

/// The fields of an envelope that a key can contain.
const ENVELOPE_FIELDS: [&str; 8] = [
    "message_id",
    "correlation_id",
    "causation_id",
    "aggregate_id",
    "aggregate_type",
    "event_type",
    "schema_version",
    "sequence",
];

/// Reads a template with the placeholders of a key. `example` is a suitable one.
pub(crate) fn read_for_message(
    literal: &LitStr,
    example: &str,
    diagnostics: &Diagnostics,
) -> Template {
    let template = read_for_queue(literal, example, diagnostics);
    // The start of a release compares the texts of stored keys, and would miss a changed method.
    if template
        .placeholders()
        .any(|path| method_of_event(path).is_some())
    {
        let message =
            format!("a stored key can't call a method; write a field of the event, or `{example}`");
        diagnostics.error(literal, message);
    }
    template
}

/// Like [`read_for_message`], but a placeholder can also call a method of the event.
pub(crate) fn read_for_queue(
    literal: &LitStr,
    example: &str,
    diagnostics: &Diagnostics,
) -> Template {
    let template = Template::read(literal, example, diagnostics);
    for path in template.placeholders() {
        let text = path.join(".");
        match path {
            [first] if ENVELOPE_FIELDS.contains(&first.as_str()) => {}
            [first, _, ..] if first == "event" => {}
            [first] if first == "event" => diagnostics.error(
                literal,
                "`{event}` is not a field; write a field of the event, such as `{event.order_id}`",
            ),
            [first, ..] if ENVELOPE_FIELDS.contains(&first.as_str()) => diagnostics.error(
                literal,
                format!("`{{{first}}}` has no fields; write `{{{first}}}` instead of `{{{text}}}`"),
            ),
            _ => diagnostics.error(literal, unknown_placeholder(&text)),
        }
    }
    template
}

fn unknown_placeholder(text: &str) -> String {
    let name = text
        .trim_start_matches("envelope.")
        .trim_start_matches("metadata.");
    let first = name.split('.').next().unwrap_or(name);
    let hint = match closest(name, ENVELOPE_FIELDS.into_iter()) {
        Some(field) => Some(format!("did you mean `{{{field}}}`?")),
        None => hints::find(hints::PLACEHOLDER, first).map(|hint| format!("{hint}.")),
    };
    if let Some(hint) = hint {
        return format!(
            "unknown placeholder `{{{text}}}`; {hint} Fields of the event start with `event.`"
        );
    }
    let known: Vec<_> = ENVELOPE_FIELDS
        .iter()
        .map(|field| format!("`{{{field}}}`"))
        .collect();
    format!(
        "unknown placeholder `{{{text}}}`; write `{{event.{text}}}` for a field of the event, or one of {}",
        known.join(", ")
    )
}

/// The function `name`, which fills a template from a message.
pub(crate) fn message_function(
    name: &str,
    (template, literal): (&Template, &LitStr),
    event: &Type,
    runtime: &RuntimePath,
) -> TokenStream {
    let name = format_ident!("{name}");
    let open = reads_event(template).then(|| open_event(event, runtime));
    let text = fill_from_message(template, literal, runtime);
    quote! {
        fn #name(
            message: &#runtime::Message,
        ) -> ::core::result::Result<#runtime::String, #runtime::HandlerError> {
            #open
            let key = #text;
            key.map_err(#runtime::HandlerError::permanent)
        }
    }
}

pub(crate) fn reads_event(template: &Template) -> bool {
    template
        .placeholders()
        .any(|path| path.first().is_some_and(|first| first == "event"))
}

pub(crate) fn reads_fields(template: &Template) -> bool {
    let mut paths = template.placeholders();
    paths.any(|path| path.len() > 1 && method_of_event(path).is_none())
}

/// Decodes `message` into the variable `event`.
pub(crate) fn open_event(event: &Type, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(event.span());
    let runtime = runtime.at(span);
    let decode = quote_spanned!(span=> <#event as #runtime::EventSet>::__open);
    quote_spanned!(span=> let event = #runtime::open(message, #decode)?;)
}

/// Fills a template from the variables `message` and `event`.
pub(crate) fn fill_from_message(
    template: &Template,
    literal: &LitStr,
    runtime: &RuntimePath,
) -> TokenStream {
    fill(template, literal, runtime, |path| {
        if let Some(method) = method_of_event(path) {
            let method = member(method, literal);
            return quote!(&event.event.#method());
        }
        match path.split_first() {
            Some((first, rest)) if first == "event" => {
                let fields = access(rest, literal);
                quote!(&event.event #fields)
            }
            Some((first, _)) => metadata(first),
            None => TokenStream::new(),
        }
    })
}

/// A reference to a field of the envelope.
fn metadata(name: &str) -> TokenStream {
    let of_aggregate = |field: TokenStream| quote!(&message.metadata.aggregate.as_ref().map(|aggregate| &aggregate.#field));
    match name {
        "message_id" => quote!(&message.metadata.message_id),
        "correlation_id" => quote!(&message.metadata.correlation_id),
        "causation_id" => quote!(&message.metadata.causation_id),
        "event_type" => quote!(&message.metadata.event_type),
        "schema_version" => quote!(&message.metadata.schema_version),
        "aggregate_id" => of_aggregate(quote!(aggregate_id)),
        "aggregate_type" => of_aggregate(quote!(aggregate_type)),
        _ => of_aggregate(quote!(sequence)),
    }
}
