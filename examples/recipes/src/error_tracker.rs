//! Reports each message whose first attempt fails to an error tracker. The log is throttled, so this reads the spans.
//!
//! Add it to your subscriber: `registry().with(error_tracker::layer(|failure| ..))`. Give the other layers filters of
//! their own, because a global filter above `INFO` turns the spans off.

use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::sync::{Mutex, PoisonError};

use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::{Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::dynamic_filter_fn;
use tracing_subscriber::layer::Context;
use tracing_subscriber::registry::LookupSpan;

/// The number of reported messages that the layer remembers.
const REMEMBERED: usize = 1_000;

/// It has no payload. `outbox messages list --correlation-id` finds the message, with the text of its error.
#[derive(Debug)]
pub struct Failure {
    /// The name of the consumer, or of the external call.
    pub consumer: String,
    /// The correlation id of the message.
    pub correlation_id: String,
    /// The id of the message.
    pub message_id: String,
    /// Such as `transient` or `permanent`.
    pub kind: String,
}

/// `report` runs on the consumer's thread, so it must only queue the failure, as the clients of trackers do.
pub fn layer<S>(report: impl Fn(Failure) + Send + Sync + 'static) -> impl Layer<S>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
{
    // Keep the filter dynamic. sqlx asks the crate `log` after each query whether it is enabled. If `init` forwards that
    // question, tracing-subscriber applies its answer to the next span too, unless a filter is dynamic.
    let filter = dynamic_filter_fn(|span, _| {
        span.target().starts_with("outbox_runtime")
            && matches!(span.name(), "handle" | "external_call")
    });
    let reported = Mutex::default();
    Tracker { report, reported }.with_filter(filter.with_max_level_hint(Level::INFO))
}

struct Tracker<F> {
    report: F,
    /// The consumer and the message id of the latest reports.
    reported: Mutex<VecDeque<(String, String)>>,
}

impl<F: Fn(Failure)> Tracker<F> {
    /// A first attempt can fail twice: after a failed commit, the runtime repeats it to find out whether it was stored.
    fn report_once(&self, failure: Failure) {
        let key = (failure.consumer.clone(), failure.message_id.clone());
        let mut reported = self.reported.lock().unwrap_or_else(PoisonError::into_inner);
        if reported.contains(&key) {
            return;
        }
        reported.truncate(REMEMBERED - 1);
        reported.push_front(key);
        drop(reported);
        (self.report)(failure);
    }
}

impl<S, F> Layer<S> for Tracker<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    F: Fn(Failure) + 'static,
{
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        let mut fields = Fields::default();
        attributes.record(&mut fields);
        if let Some(span) = context
            .span(id)
            .filter(|_| fields.get("outbox.attempt") == "1")
        {
            span.extensions_mut().insert(fields);
        }
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        let mut recorded = Fields::default();
        values.record(&mut recorded);
        let kind = recorded.get("error.type");
        // A conflict is no fault: the handler runs again at once.
        if kind.is_empty() || kind == "version_conflict" {
            return;
        }
        let span = context.span(id);
        if let Some(fields) = span.and_then(|span| span.extensions_mut().remove::<Fields>()) {
            self.report_once(Failure {
                consumer: fields.get("outbox.consumer") + &fields.get("outbox.call.name"),
                correlation_id: fields.get("messaging.message.conversation_id"),
                message_id: fields.get("messaging.message.id"),
                kind,
            });
        }
    }
}

#[derive(Default)]
struct Fields(BTreeMap<&'static str, String>);

impl Fields {
    fn get(&self, name: &str) -> String {
        self.0.get(name).cloned().unwrap_or_default()
    }
}

impl Visit for Fields {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.0.insert(field.name(), value.to_owned());
    }

    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        self.0.insert(field.name(), format!("{value:?}"));
    }
}
