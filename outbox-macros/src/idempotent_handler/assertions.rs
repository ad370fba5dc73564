//! Compile-time checks of a handler's arguments against its event. The macro sees only the name of that type, so rustc
//! makes them.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::Type;
use syn::spanned::Spanned;

use crate::item::{error_span, of_events};
use crate::runtime_path::RuntimePath;
use crate::template::{access, reads_event, refuse_offsets};

use super::check::Check;
use super::expand::key_has;
use super::model::Handler;

pub(super) fn of(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    let (versions, key) = (versions(handler, runtime), key(handler, runtime));
    let offsets = (!handler.allows_offset).then(|| offsets(handler, runtime));
    quote!(#versions #key #offsets)
}

/// Checks the key and the stream.
fn offsets(handler: &Handler, runtime: &RuntimePath) -> TokenStream {
    let event = &handler.signature.event;
    let check = |(template, literal)| {
        refuse_offsets(template, literal, |path| {
            let (_, rest) = path.split_first().filter(|(first, _)| *first == "event")?;
            let fields = access(rest, literal);
            Some(
                quote!(#runtime::has_offset!(#runtime::Envelope<#event>, event => &event.event #fields)),
            )
        })
    };
    let key = (&handler.template, &handler.literal);
    let stream = handler.check.as_ref().and_then(Check::stream);
    [key].into_iter().chain(stream).map(check).collect()
}

/// The event's type must decode all `versions`.
fn versions(handler: &Handler, runtime: &RuntimePath) -> Option<TokenStream> {
    let (versions, tokens) = handler.versions.as_ref()?;
    let event = &handler.signature.event;
    let (start, end) = (versions.start(), versions.end());
    let event_text = match event {
        // The event behind an alias has no name.
        Type::Verbatim(_) => "Event".to_owned(),
        _ => event.to_token_stream().to_string().replace(' ', ""),
    };
    let message = format!(
        "`versions` contains a version that `{event_text}` can't decode; \
         it decodes `{event_text}::OLDEST_VERSION` to `{event_text}::VERSION`"
    );
    let first = of_events(event, "__FIRST", runtime);
    let wrapped = of_events(event, "__WRAPPED", runtime);
    Some(quote_spanned! {error_span(tokens.span())=>
        const _: () = ::core::assert!(
            #wrapped.is_empty(),
            "each event of the enum has its own versions; remove `versions`"
        );
        const _: () = ::core::assert!(
            !#wrapped.is_empty() || #first.version_range().0 <= #start && #end <= #first.version_range().1,
            #message
        );
    })
}

/// The key for an enum that wraps events must differ for each event of an aggregate. Otherwise, all but the first
/// would be skipped as duplicates.
fn key(handler: &Handler, runtime: &RuntimePath) -> Option<TokenStream> {
    let has = |field| key_has(handler, field);
    let is_unique = has("message_id") || has("aggregate_id") && has("sequence");
    // An enum has no fields, and rustc reports that.
    if is_unique || reads_event(&handler.template) {
        return None;
    }
    let wrapped = of_events(&handler.signature.event, "__WRAPPED", runtime);
    let message = "several events of the enum would have this key, and be skipped as duplicates; write `key = \"{message_id}\"`";
    Some(quote_spanned! {error_span(handler.literal.span())=>
        const _: () = ::core::assert!(#wrapped.is_empty(), "{}", #message);
    })
}
