//! Tracing spans for commits, for publishing messages and for attempts to handle them.
//!
//! The fields follow version 1.41 of OpenTelemetry's
//! [conventions for messaging spans](https://opentelemetry.io/docs/specs/semconv/messaging/messaging-spans/).
//! `cloudevents.event_type` comes from the
//! [conventions for CloudEvents](https://opentelemetry.io/docs/specs/semconv/cloudevents/cloudevents-spans/).
//! Additional fields begin with `outbox.`. There are two differences, which the book's page on tracing
//! explains: a commit has one span for all its events, and the trace context of a message is the parent of
//! its spans.
//!
//! No field contains a payload or an error text. The fields of a disabled span are not computed.

use tracing::{Id, Span, field, info_span};

use super::trace_context;
use crate::domain::{MessageId, Metadata, TraceContext};

/// The event or the aggregate of a commit, if there is only one.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Subject<'a> {
    pub(crate) message_id: Option<MessageId>,
    pub(crate) event_type: Option<&'a str>,
    /// The aggregate's type and id.
    pub(crate) aggregate: Option<(&'a str, &'a str)>,
}

/// The span of a commit with this number of events.
pub(crate) fn commit(events: usize, correlation_id: &str, subject: Subject<'_>) -> Span {
    let is_known = !correlation_id.is_empty();
    info_span!(
        "commit",
        otel.kind = if events > 0 { "producer" } else { "internal" },
        otel.status_code = field::Empty,
        error.type = field::Empty,
        messaging.system = "outbox",
        messaging.operation.name = "commit",
        messaging.operation.type = (events > 0).then_some("create"),
        messaging.batch.message_count = (events != 1).then_some(events),
        messaging.message.id = subject.message_id.map(field::display),
        messaging.message.conversation_id = is_known.then_some(correlation_id),
        cloudevents.event_type = subject.event_type,
        outbox.aggregate.type = subject.aggregate.map(|(kind, _)| kind),
        outbox.aggregate.id = subject.aggregate.map(|(_, id)| id),
    )
}

/// The span of an attempt to publish a message. Its parent is the trace context of the message.
pub(crate) fn publish(metadata: &Metadata, attempt: u32) -> Span {
    let aggregate = metadata.aggregate.as_ref();
    let span = info_span!(
        "publish",
        otel.name = format_args!("publish {}", metadata.event_type),
        otel.kind = "client",
        otel.status_code = field::Empty,
        error.type = field::Empty,
        messaging.system = "outbox",
        messaging.operation.name = "publish",
        messaging.operation.type = "send",
        messaging.message.id = %metadata.message_id,
        messaging.message.conversation_id = metadata.correlation_id,
        cloudevents.event_type = metadata.event_type,
        outbox.aggregate.type = aggregate.map(|aggregate| &*aggregate.aggregate_type),
        outbox.aggregate.id = aggregate.map(|aggregate| &*aggregate.aggregate_id),
        outbox.attempt = attempt,
        outbox.traceparent = TraceContext::of(metadata).map(|trace| trace.traceparent),
    );
    set_parent(&span, metadata);
    span
}

/// The span of a call to the publisher with several messages. It has links to the trace contexts of all of
/// them.
pub(crate) fn publish_batch<'a>(messages: impl ExactSizeIterator<Item = &'a Metadata>) -> Span {
    let span = info_span!(
        "publish_batch",
        otel.kind = "client",
        messaging.system = "outbox",
        messaging.operation.name = "publish",
        messaging.operation.type = "send",
        messaging.batch.message_count = messages.len(),
    );
    if !span.is_disabled() {
        for trace in messages.filter_map(TraceContext::of) {
            trace_context::add_link(&span, trace);
        }
    }
    span
}

/// The span of a consumer's attempt to handle a message. Its parent is the trace context of the message.
pub(crate) fn handle(metadata: &Metadata, consumer: &str, attempt: u32) -> Span {
    let aggregate = metadata.aggregate.as_ref();
    let span = info_span!(
        "handle",
        otel.name = format_args!("handle {consumer}"),
        otel.kind = "consumer",
        otel.status_code = field::Empty,
        error.type = field::Empty,
        messaging.system = "outbox",
        messaging.operation.name = "handle",
        messaging.operation.type = "process",
        messaging.message.id = %metadata.message_id,
        messaging.message.conversation_id = metadata.correlation_id,
        cloudevents.event_type = metadata.event_type,
        outbox.aggregate.type = aggregate.map(|aggregate| &*aggregate.aggregate_type),
        outbox.aggregate.id = aggregate.map(|aggregate| &*aggregate.aggregate_id),
        outbox.consumer = consumer,
        outbox.attempt = attempt,
        outbox.outcome = field::Empty,
        outbox.traceparent = TraceContext::of(metadata).map(|trace| trace.traceparent),
    );
    set_parent(&span, metadata);
    span
}

/// The span of a request of an external call. Its parent is the trace context of the message.
pub(crate) fn call(metadata: &Metadata, name: &str, id: i64, attempt: i64) -> Span {
    let span = info_span!(
        "external_call",
        otel.name = format_args!("call {name}"),
        otel.kind = "client",
        otel.status_code = field::Empty,
        error.type = field::Empty,
        messaging.message.id = %metadata.message_id,
        messaging.message.conversation_id = metadata.correlation_id,
        outbox.call.name = name,
        outbox.call.id = id,
        outbox.attempt = attempt,
        outbox.outcome = field::Empty,
    );
    set_parent(&span, metadata);
    span
}

/// The span of a method of a saga, inside that of the attempt.
pub(crate) fn saga_step(saga: &str, id: &str) -> Span {
    info_span!(
        "saga_step",
        otel.name = format_args!("step {saga}"),
        outbox.saga.name = saga,
        outbox.saga.id = id,
        outbox.outcome = field::Empty,
    )
}

/// Records the outcome of an attempt to handle a message, of a request, or of a saga's step.
pub(crate) fn outcome(span: &Span, outcome: &'static str) {
    span.record("outbox.outcome", outcome);
}

/// Records a failure.
pub(crate) fn failed(span: &Span, error_type: &'static str) {
    span.record("otel.status_code", "ERROR");
    span.record("error.type", error_type);
}

/// The parent of a warning: the current span, unless it is one of this module. A text log would print hundreds of
/// characters of its fields before the reason.
pub(crate) fn log_parent() -> Option<Id> {
    let span = Span::current();
    span.id().filter(|_| {
        span.metadata()
            .is_some_and(|span| span.target() != module_path!())
    })
}

fn set_parent(span: &Span, metadata: &Metadata) {
    if !span.is_disabled()
        && let Some(trace) = TraceContext::of(metadata)
    {
        trace_context::set_parent(span, trace);
    }
}
