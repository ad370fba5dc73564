use tokio::time::Instant;
use tracing::Level;

use super::state::Parking;
use crate::broker::PublishError;
#[cfg(feature = "cloud-events")]
use crate::broker::cloud_events::CloudEventError;
use crate::error::error_text;
use crate::relay::context::Context;
use crate::relay::publishing::item::{Item, Key};
use crate::relay::publishing::lanes::Lanes;
use crate::store::{FailedRetry, FailureCode, ParkedFailure};
use crate::telemetry::metrics::PUBLISH_RETRIES;

impl Parking {
    /// Parks the first message of `rest`, which failed with `error`. The others and all later messages of the lane wait
    /// behind it, unless it is dead and its policy lets them continue.
    pub(in crate::relay) fn park(
        &mut self,
        context: &Context,
        lanes: &mut Lanes<Key, Item>,
        key: Key,
        rest: Vec<Item>,
        error: &PublishError,
    ) {
        let mut rest = rest.into_iter();
        let Some(first) = rest.next() else {
            return lanes.done(key, Vec::new());
        };
        let (failure, others_continue) = self.apply_retry_policy(context, &first, error);
        let due = failure
            .retry_after
            .and_then(|wait| Instant::now().checked_add(wait));
        self.next_due = self.next_due.into_iter().chain(due).min();
        let own_lane = others_continue.then(|| Key::alone(key.shard, first.id));
        let own_lane = own_lane.filter(|own| *own != key);
        self.lanes.extend(own_lane.clone());
        if let Some(id) = first.attempts.parked_id {
            // The messages behind it are in the table, too, except for those that came after an operator had
            // discarded the whole lane.
            for item in rest.chain(lanes.remove(&key)) {
                if item.attempts.parked_id.is_none() {
                    self.push(&key, item.epoch, item.id, None);
                    self.lanes.insert(key.clone());
                    context.counters.parked(1);
                }
            }
            self.result(&key, first.epoch).failed = Some(FailedRetry {
                id,
                attempts: first.attempts.failed,
                attempt: first.attempts.failed.saturating_add(1),
                failure,
                own_lane: own_lane.map(|own| own.lane.to_string()),
            });
        } else if let Some(own_lane) = own_lane {
            self.push(&own_lane, first.epoch, first.id, Some(failure));
            context.counters.parked(1);
            lanes.done(key, rest.collect());
        } else {
            self.push(&key, first.epoch, first.id, Some(failure));
            let behind = lanes.remove(&key);
            context.counters.parked(1 + rest.len() + behind.len());
            for item in rest.chain(behind) {
                self.push(&key, item.epoch, item.id, None);
            }
            self.lanes.insert(key);
        }
        self.task.run_now();
    }

    /// Decides whether to retry an event, and whether the later events of its lane continue without
    /// it.
    fn apply_retry_policy(
        &mut self,
        context: &Context,
        item: &Item,
        error: &PublishError,
    ) -> (ParkedFailure, bool) {
        let attempts = item.attempts.failed.saturating_add(1);
        let event_type = item.event_type();
        let mut policy = *context.options.retry_policy(event_type);
        // The message is not the cause.
        if error.is_destination_missing() {
            policy = policy.without_max_attempts();
        }
        // The group has its own time limit, and its own report.
        let is_group_absent = error.is_group_absent();
        if is_group_absent {
            policy = policy.without_max_age();
            if item.attempts.parked_id.is_some() {
                self.waits_until = Instant::now() + context.options.poll_max;
            }
        }
        let retry_after = policy.retry_after(
            !error.is_transient(),
            attempts,
            item.attempts.failing_for,
            context.options.backoff,
        );
        let own_words = error.own_words();
        let error: &(dyn std::error::Error + 'static) = match error {
            // The broker has not seen this row.
            PublishError::Permanent(reason) if item.content.is_err() => &**reason,
            #[cfg(feature = "cloud-events")]
            PublishError::Permanent(reason) if reason.is::<CloudEventError>() => &**reason,
            error => error,
        };
        let text = error_text::with_causes(error);
        let cause = error_text::cause(&text, &own_words, item.payload().as_slice());
        let reason = error_text::brief(&text, &own_words, item.payload().as_slice());
        self.last_failure = Some(format!("row {} of the outbox: {reason}", item.id));
        let describe = |what| {
            format!(
                "{what}: {reason} (row {} of the outbox, attempt {attempts})",
                item.id
            )
        };
        tracing::debug!(id = item.id, event_type, attempts, %reason, "publishing a message failed");
        match retry_after {
            Some(_) if is_group_absent => {}
            Some(_) => {
                context
                    .health
                    .log(Level::WARN, "parked events", describe("parked a message"));
                let metrics = context.service.metrics();
                metrics.add(&PUBLISH_RETRIES, &[], 1);
            }
            None => {
                let text = describe("a message became a dead letter; it waits for an operator");
                context.health.log(Level::ERROR, "dead events", text);
                context.counters.dead(1);
            }
        }
        // A republished event is for a single consumer. The others must not wait for it.
        let others_continue =
            retry_after.is_none() && (item.is_republished() || !policy.waits_behind_dead());
        let code = match &item.content {
            Err(row) if row.too_large.is_none() => FailureCode::InvalidRow,
            _ => FailureCode::Publish,
        };
        let failure = ParkedFailure {
            retry_after,
            ..ParkedFailure::dead(code, cause)
        };
        (failure, others_continue)
    }
}
