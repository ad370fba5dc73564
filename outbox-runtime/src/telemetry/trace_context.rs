//! Connects the trace context in envelopes with OpenTelemetry's spans.
//!
//! With the feature `opentelemetry`, the trace context of a message is the parent of its spans, and events get
//! the trace context of the current span. Without the feature or without an OpenTelemetry layer, these
//! functions do nothing.
#![cfg_attr(not(feature = "opentelemetry"), allow(unused_variables))]

#[cfg(feature = "opentelemetry")]
mod opentelemetry;
mod owned;

use tracing::Span;

pub(crate) use self::owned::OwnedTraceContext;
use crate::domain::{MessageContext, TraceContext};

/// Sets the parent of a span. Call it before the span is entered.
pub(crate) fn set_parent(span: &Span, parent: TraceContext<'_>) {
    #[cfg(feature = "opentelemetry")]
    opentelemetry::set_parent(span, parent);
}

/// Adds a link to a span.
pub(crate) fn add_link(span: &Span, to: TraceContext<'_>) {
    #[cfg(feature = "opentelemetry")]
    opentelemetry::add_link(span, to);
}

/// The trace context of the current span, if events with this `context` should get it.
///
/// A trace context that the user has set is not replaced. The trace context of a message is replaced only by a
/// span of the same trace. So an unrelated span, such as one for the whole program, does not move the events to
/// another trace.
pub(crate) fn current_for(context: &MessageContext) -> Option<OwnedTraceContext> {
    if context.is_trace_set() {
        return None;
    }
    let current = current()?;
    let is_same = |inherited: TraceContext<'_>| {
        let id = |traceparent: &str| traceparent.get(3..35).map(str::to_owned);
        id(inherited.traceparent) == id(&current.traceparent)
    };
    context.trace().is_none_or(is_same).then_some(current)
}

fn current() -> Option<OwnedTraceContext> {
    #[cfg(feature = "opentelemetry")]
    return opentelemetry::current();
    #[cfg(not(feature = "opentelemetry"))]
    None
}
