/// The trace context of a span.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct OwnedTraceContext {
    pub(crate) traceparent: String,
    pub(crate) tracestate: Option<String>,
}
