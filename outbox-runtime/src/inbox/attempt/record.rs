use std::sync::Arc;

use time::OffsetDateTime;
use tokio::time::Instant;
use tracing::{Span, debug, warn};

use crate::coordination::incidents::Replay;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::incidents::RecentCommits;
use crate::inbox::limits::HandlerSlot;
use crate::store::Backend;
use crate::telemetry::metrics::HANDLE_DELAY;
use crate::telemetry::spans;

/// An attempt that has begun.
pub(super) struct Attempt<'a, DB: Backend> {
    handler: Handler<DB>,
    message: &'a Message,
    pub(super) span: Span,
    started_at: Instant,
}

impl<'a, DB: Backend> Attempt<'a, DB> {
    /// `number` counts the attempts with this message from 1.
    pub(super) fn begin(
        handler: Handler<DB>,
        message: &'a Message,
        number: u32,
        now: Instant,
    ) -> Self {
        Self {
            handler,
            message,
            span: spans::handle(&message.metadata, handler.name, number),
            started_at: now,
        }
    }
}

/// Records the result of an attempt in its span, the log, the metrics and the consumer's circuit breaker.
pub(super) struct Recorder<DB: Backend> {
    context: Arc<Context<DB>>,
    commits: Arc<RecentCommits>,
}

impl<DB: Backend> Recorder<DB> {
    pub(super) fn new(context: &Arc<Context<DB>>, commits: &Arc<RecentCommits>) -> Self {
        Self {
            context: Arc::clone(context),
            commits: Arc::clone(commits),
        }
    }

    pub(super) fn succeeded(
        &self,
        attempt: &Attempt<'_, DB>,
        effect: Effect,
        slot: &mut HandlerSlot<'_>,
    ) {
        let (handler, message) = (attempt.handler, attempt.message);
        match effect {
            Effect::Committed => {
                slot.succeeded();
                self.commits.add_handled(handler, message);
            }
            Effect::Parked => {
                if let Ok(key) = handler.key(message) {
                    self.commits.add_parked(handler, message, key);
                }
            }
            Effect::Late | Effect::Expired => self.commits.add_handled(handler, message),
            Effect::Duplicate => {}
        }
        let outcome = effect.name();
        attempt.span.in_scope(|| {
            spans::outcome(&attempt.span, outcome);
            debug!(outcome, "attempt finished");
        });
        self.record_duration(attempt, outcome);
    }

    /// Also removes the payload from the failure's reason.
    pub(super) fn failed(
        &self,
        attempt: &Attempt<'_, DB>,
        failure: &mut Failure,
        slot: &mut HandlerSlot<'_>,
    ) {
        let (message, span) = (attempt.message, &attempt.span);
        failure.reason = error_text::cause(&failure.reason, Some(&message.payload));
        if failure.is_of_handler {
            slot.failed(message.metadata.lane(), &failure.reason);
        }
        span.in_scope(|| {
            spans::outcome(span, "failed");
            spans::failed(span, failure.name());
            if failure.is_version_conflict {
                debug!(reason = failure.reason, "version conflict");
            } else if Replay::is_cause(&failure.reason) {
                // A replay can have millions of messages. The health reports it.
                debug!(reason = failure.reason, "attempt refused");
            } else {
                warn!(reason = failure.reason, "attempt failed");
            }
        });
        self.record_duration(attempt, failure.name());
    }

    fn record_duration(&self, attempt: &Attempt<'_, DB>, outcome: &str) {
        let (handler, duration) = (attempt.handler.registration, attempt.started_at.elapsed());
        self.context.counters.attempted(handler, outcome, duration);
    }
}

/// Counts a successful attempt with a delivered message.
pub(crate) fn count_delivered<DB: Backend>(
    context: &Context<DB>,
    effect: Effect,
    handler: Handler<DB>,
    published_at: Option<OffsetDateTime>,
) {
    let (registration, counters) = (handler.registration, &context.counters);
    let (consumer, event_type) = (registration.consumer, registration.event_type);
    match effect {
        Effect::Duplicate => counters.duplicate(consumer),
        Effect::Committed => {
            counters.handled();
            if let Some(published_at) = published_at {
                let labels = [("consumer", handler.name), ("event_type", event_type)];
                let delay = counters.metrics.series(&HANDLE_DELAY, &labels);
                delay.record_since(published_at);
            }
        }
        Effect::Late => counters.late(consumer),
        Effect::Expired => counters.expired(consumer),
        Effect::Parked => {
            counters.parked(consumer);
            context.parked.notify_one();
        }
    }
}
