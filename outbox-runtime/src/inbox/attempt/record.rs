//! Records the result of an attempt in its span, the log, the metrics and the circuit.
//!
//! A handler that has returned `Ok` has not had its effect yet: its commit can fail, or its batch can be rolled back. So nothing
//! is counted before the transaction has ended.

use tokio::time::Instant;
use tracing::{Level, Span, debug};

use super::reserve::Item;
use crate::inbox::admission::Ticket;
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::incidents::RecentCommits;
use crate::store::FailureCode;
use crate::telemetry::metrics::HANDLE_DELAY;
use crate::telemetry::spans;
use crate::unit_of_work::Footprint;

/// The attempt with one message.
pub(super) struct Attempt<'a> {
    pub(super) item: &'a Item<'a>,
    pub(super) span: Span,
    /// What the message has when the transaction commits.
    pub(super) effect: Effect,
    /// What its handler has needed, if it was called in its own transaction.
    pub(super) footprint: Option<Footprint>,
    /// How its handler has run, for the metrics. Groups, slices and shared commits replace it.
    pub(super) way: &'static str,
    started_at: Instant,
}

impl<'a> Attempt<'a> {
    pub(super) fn begin(item: &'a Item<'a>, is_batch: bool, started_at: Instant) -> Self {
        Self {
            item,
            span: spans::handle(&item.message.metadata, item.handler.name, item.attempt()),
            effect: Effect::Duplicate,
            footprint: None,
            way: match (item.parked, is_batch) {
                _ if item.handler.registration.after.is_some() => "external_call",
                (None, false) => "alone",
                (None, true) => "batch",
                (Some(_), false) => "parked_alone",
                (Some(_), true) => "parked_batch",
            },
            started_at,
        }
    }

    pub(super) fn succeeded(all: &[Self], context: &Context, commits: &RecentCommits) {
        for attempt in all {
            let handler = attempt.item.handler;
            let message = attempt.item.message;
            match attempt.effect {
                Effect::Committed | Effect::Late | Effect::Expired => {
                    commits.add_handled(handler, message)
                }
                Effect::Parked => {
                    if let Ok(key) = handler.key(message) {
                        commits.add_parked(handler, message, key);
                    }
                }
                Effect::Duplicate => {}
            }
            let outcome = attempt.effect.name();
            spans::outcome(&attempt.span, outcome);
            attempt
                .span
                .in_scope(|| debug!(outcome, "attempt finished"));
            attempt.record_duration(context, outcome);
            attempt.count(context);
        }
        if all.len() > 1 {
            context.counters.batch(all.len());
        }
    }

    fn count(&self, context: &Context) {
        let item = self.item;
        let counters = &context.counters;
        let handler = item.handler;
        let consumer = item.handler.registration.consumer;
        match self.effect {
            Effect::Duplicate if !item.is_in_doubt => counters.duplicate(consumer),
            // The attempt in doubt was successful.
            Effect::Committed | Effect::Duplicate => {
                let is_own = self.effect == Effect::Committed;
                counters.handled(consumer, if is_own { self.way } else { "unknown" });
                if let Some(published_at) = item.published_at {
                    let event_type = handler.registration.event_type;
                    let labels = [("consumer", handler.name), ("event_type", event_type)];
                    let delay = counters.metrics.series(&HANDLE_DELAY, &labels);
                    delay.record_since(published_at);
                }
            }
            Effect::Late => counters.late(consumer),
            Effect::Expired => counters.expired(consumer),
            // It has moved to the lane of its saga or of its number.
            Effect::Parked if item.parked.is_some() => {}
            Effect::Parked => {
                counters.parked(consumer);
                context.parked.notify_one();
            }
        }
    }

    /// Also removes the payload from the failure's reason.
    pub(super) fn failed(&self, context: &Context, ticket: &Ticket<'_>, failure: &mut Failure) {
        let item = self.item;
        let span = &self.span;
        let metadata = &self.item.message.metadata;
        failure.reason = failure.reason_without(&[&item.message.payload]);
        let reason = &failure.reason;
        let consumer = item.handler.name;
        let attempt = item.attempt();
        spans::outcome(span, "failed");
        spans::failed(span, failure.name());
        span.in_scope(|| debug!(reason, "attempt failed"));
        // The health reports a replay.
        let is_expected = failure.cause.is_conflict()
            || matches!(
                failure.cause,
                FailureCode::RunsElsewhere | FailureCode::Replay
            );
        if !is_expected {
            let id = metadata.message_id;
            let event = &metadata.event_type;
            let text = format!(
                "consumer {consumer} failed: {reason} (message {id}, {event}, attempt {attempt})"
            );
            context
                .health
                .log(Level::WARN, &format!("attempts of {consumer}"), text);
        }
        ticket.failed(failure, (attempt == 1).then(|| metadata.lane()));
        self.record_duration(context, failure.name());
    }

    /// A message that also fails alone is logged and counted then.
    pub(super) fn rolled_back(all: &[Self], context: &Context, failure: &Failure) {
        for attempt in all {
            spans::outcome(&attempt.span, "rolled_back");
        }
        let payloads = Vec::from_iter(all.iter().map(|one| &*one.item.message.payload));
        let reason = failure.reason_without(&payloads);
        let messages = all.len();
        debug!(
            reason,
            messages, "a batch was rolled back; its messages are handled one by one"
        );
        // These don't occur again when the messages are handled alone.
        if let Some(handler) = all.first().map(|one| one.item.handler).filter(|handler| {
            handler.registration.is_grouped
                && !matches!(failure.cause, FailureCode::Handler | FailureCode::Postponed)
        }) {
            let text = format!(
                "a batch of consumer {} was rolled back: {reason}",
                handler.name
            );
            context
                .health
                .log(Level::INFO, &format!("batches of {}", handler.name), text);
        }
        context.counters.batch_rolled_back(messages);
    }

    fn record_duration(&self, context: &Context, outcome: &str) {
        let handler = self.item.handler.registration;
        let duration = self.started_at.elapsed();
        context.counters.attempted(handler, outcome, duration);
    }
}
