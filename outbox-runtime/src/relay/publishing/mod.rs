//! The calls to the publisher, and the events that wait for one.

mod call;
pub(super) mod item;
pub(super) mod lanes;
mod missing_subscriptions;
pub(super) mod rate;

use std::sync::Arc;
use std::time::Duration;

use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::sync::watch;
use tokio::task::{JoinError, JoinSet};
use tokio::time::Instant;

use self::call::{PublishResult, publish, time_limit};
use self::item::{Item, Key};
use self::lanes::{ByteSize, LaneBatch, Lanes, Quota};
use self::missing_subscriptions::MissingSubscriptions;
use self::rate::TokenBucket;
use super::context::Context;
use super::options::RelayOptions;
use super::parking::Parking;
use super::shard_limit::Acceptance;
use crate::broker::{PublishError, Publisher};
use crate::error::error_text;
use crate::log_reader::Shards;
use crate::policy::circuit_breaker::{CallKind, Change, Circuit, CircuitBreaker, Outcome};
use crate::telemetry::metrics::{PUBLISH_FAILURES, PUBLISH_RETRIES};

/// The health key of messages that the broker does not accept.
const BROKER: &str = "the relay's broker";
/// The health key of the circuit breaker.
const CIRCUIT: &str = "the relay's circuit to the broker";

/// Publishes the messages in memory: several calls at a time, but never two for the same lane.
pub(super) struct Publishing {
    publisher: Arc<dyn Publisher>,
    /// The messages in memory.
    pub(super) lanes: Lanes<Key, Item>,
    /// The running calls to the publisher.
    pub(super) calls: JoinSet<(PublishCall, Vec<PublishResult>)>,
    /// The size of the messages in `calls`.
    in_flight_bytes: usize,
    breaker: CircuitBreaker,
    rate: Option<TokenBucket>,
    outage: Outage,
    missing_subscriptions: MissingSubscriptions,
}

/// A running call to the publisher.
#[derive(Debug, Clone, Copy)]
pub(super) struct PublishCall {
    began: Instant,
    kind: CallKind,
    bytes: usize,
}

/// Whether the broker accepts messages.
#[derive(Debug, Default)]
struct Outage {
    /// The first transient failure since the broker last accepted a message.
    since: Option<Instant>,
    /// When the last call began in which the broker accepted a message.
    last_accepted: Option<Instant>,
    is_reported: bool,
}

/// A finished call to the publisher.
pub(super) type PublishCallResult = Result<(PublishCall, Vec<PublishResult>), JoinError>;

impl Publishing {
    pub(super) fn new(publisher: Arc<dyn Publisher>, context: &Context) -> Self {
        let now = Instant::now();
        let options = &context.options;
        let metrics = context.service.metrics();
        Self {
            publisher,
            lanes: Lanes::default(),
            calls: JoinSet::new(),
            in_flight_bytes: 0,
            breaker: CircuitBreaker::new(options.failed_calls, options.backoff),
            rate: options.rate_limit.map(|rate| TokenBucket::new(rate, now)),
            outage: Outage::default(),
            missing_subscriptions: MissingSubscriptions::new(
                context.health.clone(),
                metrics.clone(),
            ),
        }
    }

    /// Starts as many calls as possible. They end when the lease ends.
    pub(super) fn start_calls(
        &mut self,
        context: &Context,
        lease_until: &watch::Receiver<Instant>,
        shards: &mut Shards,
        parking: &Parking,
    ) {
        loop {
            let now = Instant::now();
            if now >= *lease_until.borrow() {
                return;
            }
            let Some(kind) = self.allowed_call(&context.options, now) else {
                return;
            };
            let batch = self.next_batch(&context.options, kind, now, shards, parking);
            if batch.is_empty() {
                return;
            }
            let mut messages = 0;
            let mut bytes = 0;
            for lane in &batch {
                for item in &lane.items {
                    shards.start(lane.key.shard, item.epoch);
                    messages += 1;
                    bytes += item.bytes();
                }
            }
            self.in_flight_bytes += bytes;
            if let Some(rate) = &mut self.rate {
                rate.spend(messages, now);
            }
            self.breaker.began(kind);
            context.counters.circuit(self.breaker.circuit());
            let call = PublishCall {
                began: now,
                kind,
                bytes,
            };
            let limit = time_limit(now + context.options.publish_timeout, lease_until.clone());
            let publisher = Arc::clone(&self.publisher);
            let metrics = context.service.metrics().clone();
            let subscriptions = self.missing_subscriptions.clone();
            let publish = publish(publisher, batch, limit, metrics, subscriptions);
            self.calls.spawn(async move { (call, publish.await) });
        }
    }

    /// When the next call may start, if nothing else changes.
    pub(super) fn next_call(&self, options: &RelayOptions) -> Option<Instant> {
        let now = Instant::now();
        let next_probe = self.breaker.next_probe().filter(|&probe| probe > now);
        if self.allowed_call(options, now).is_none() {
            return next_probe;
        }
        match &self.rate {
            Some(rate) if rate.available(now) == 0 && self.lanes.held() > 0 => Some(rate.next()),
            // While the circuit is open, retries wait for the probe.
            _ => next_probe.or_else(|| self.lanes.next_retry()),
        }
    }

    /// Whether another call may start.
    fn allowed_call(&self, options: &RelayOptions, now: Instant) -> Option<CallKind> {
        let calls = self.calls.len();
        if calls >= options.max_in_flight {
            return None;
        }
        self.breaker.allowed_call(now, calls)
    }

    fn next_batch(
        &mut self,
        options: &RelayOptions,
        kind: CallKind,
        now: Instant,
        shards: &Shards,
        parking: &Parking,
    ) -> Vec<LaneBatch<Key, Item>> {
        let room = options
            .max_in_flight_bytes
            .saturating_sub(self.in_flight_bytes);
        let rate = self.rate.as_ref();
        let allowed = rate.map_or(usize::MAX, |rate| rate.available(now));
        let quota = Quota {
            items: options.batch_size.min(allowed),
            bytes: options.batch_bytes.min(room),
            first: match self.calls.is_empty() {
                true => usize::MAX,
                false => room,
            },
            calls: match kind {
                CallKind::Ordinary => options.max_in_flight - self.calls.len(),
                CallKind::NewMessages | CallKind::Probe => 1,
            },
        };
        let draining = shards.draining();
        let is_kept = |key: &Key| !draining.contains(key.shard);
        if kind == CallKind::Ordinary {
            self.lanes.wake_due(now);
            return self.lanes.take(quota, is_kept);
        }
        // A parked message may fail although the broker works, so it is not a good probe.
        let is_unparked = |key: &Key| is_kept(key) && !parking.holds(key);
        if kind == CallKind::Probe {
            // Only enough for this call, because new messages would wait behind the others.
            let most = options.batch_size;
            self.lanes.wake_early(most, |key, _| is_unparked(key));
        }
        let batch = self.lanes.take(quota, is_unparked);
        if kind == CallKind::NewMessages || !batch.is_empty() {
            return batch;
        }
        self.lanes.wake_due(now);
        self.lanes.take(quota, is_kept)
    }

    /// Processes the result of a call: marks published messages as done, and retries or parks the others.
    pub(super) fn finish(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        parking: &mut Parking,
        result: PublishCallResult,
    ) {
        let (call, published) = match result {
            Ok(finished) => finished,
            Err(error) => {
                // This happens only when the runtime shuts down. The next run publishes the messages.
                tracing::warn!(%error, "a call to the publisher was cancelled");
                return;
            }
        };
        self.in_flight_bytes = self.in_flight_bytes.saturating_sub(call.bytes);
        let outcome = self.outcome(call.kind, &published, parking);
        let now = Instant::now();
        self.update_breaker(context, call.kind, outcome, now);
        if outcome == Outcome::Accepted {
            self.outage.last_accepted = self.outage.last_accepted.max(Some(call.began));
            if let Some(since) = self.outage.since.take() {
                // They failed for the same reason.
                let is_joint = |_: &Key, first: Instant| first >= since;
                self.lanes.wake_early(usize::MAX, is_joint);
            }
        }
        let mut failure = None;
        for PublishResult {
            key,
            accepted,
            rest,
            error,
        } in published
        {
            context.counters.published(accepted.len());
            for &(id, epoch) in &accepted {
                shards.end(key.shard, epoch, id, true);
            }
            for item in &rest {
                shards.end(key.shard, item.epoch, item.id, false);
            }
            let is_ours = |epoch: i64| shards.epoch(key.shard) == Some(epoch);
            if parking.holds(&key) && accepted.first().is_some_and(|&(_, epoch)| is_ours(epoch)) {
                parking.published(&key, &accepted);
            }
            // If the call ran out of time, the withheld messages did not fail.
            let has_failed = |error: &PublishError| !error.is_withheld() || accepted.is_empty();
            let Some(error) = error.filter(has_failed) else {
                self.lanes.done(key, rest);
                continue;
            };
            let may_be_outage = error.is_transient() && !error.is_group_absent();
            // The health shows one error, and it takes long to remove a payload's texts.
            if may_be_outage && failure.is_none() {
                let payload = rest.first().and_then(Item::payload);
                let text = error_text::with_causes(&error);
                failure = Some(error_text::brief(
                    &text,
                    &error.own_words(),
                    payload.as_slice(),
                ));
            }
            if rest.first().is_some_and(|first| is_ours(first.epoch)) {
                let metrics = context.service.metrics();
                let kind = match error.is_transient() {
                    true => "transient",
                    false => "permanent",
                };
                metrics.add(&PUBLISH_FAILURES, &[("kind", kind)], 1);
                let accepted_some = !accepted.is_empty();
                if !may_be_outage || self.others_succeed(parking, &key, accepted_some) {
                    parking.park(context, &mut self.lanes, key, rest, &error);
                    continue;
                }
                metrics.add(&PUBLISH_RETRIES, &[], 1);
            }
            self.lanes.fail(key, rest, now, &context.options.backoff);
        }
        if failure.is_some() {
            self.outage.since.get_or_insert(now);
        }
        self.report_outage(context, failure);
    }

    /// Whether the broker accepts messages of other lanes, so that the failure belongs to this lane. `accepted_some`:
    /// it accepted earlier messages of this lane in the same call.
    fn others_succeed(&self, parking: &Parking, key: &Key, accepted_some: bool) -> bool {
        if parking.holds(key) {
            return self.outage.since.is_none();
        }
        let since = self.lanes.failing_since(key).filter(|_| !accepted_some);
        let last_accepted = self.outage.last_accepted;
        since.is_some_and(|since| last_accepted.is_some_and(|last| last > since))
    }

    /// Whether the broker accepts messages. Failures of parked messages count only if `with_parked` is set, because the
    /// broker may accept others.
    pub(super) fn acceptance(&self, parking: &Parking, with_parked: bool) -> Acceptance {
        let mut failing = self.lanes.failing();
        let has_failed = failing.any(|key| with_parked || !parking.holds(key));
        Acceptance {
            last: self.outage.last_accepted,
            failing_since: self.outage.since.filter(|_| has_failed),
        }
    }

    /// Reports the lanes that wait for the broker to the health.
    pub(super) fn report_outage(&mut self, context: &Context, failure: Option<String>) {
        if failure.is_none() && !self.outage.is_reported {
            return;
        }
        let failing = self.lanes.failing().count();
        self.outage.is_reported = failing > 0;
        if failing == 0 {
            context.health.recover(BROKER);
        } else if let Some(reason) = failure {
            context.health.degrade(
                BROKER,
                format!("{failing} aggregate(s) wait for the broker: {reason}"),
            );
        }
    }

    /// Decides what the result of a call shows about the broker.
    fn outcome(&self, kind: CallKind, published: &[PublishResult], parking: &Parking) -> Outcome {
        if published.iter().any(|one| !one.accepted.is_empty()) {
            return Outcome::Accepted;
        }
        let mut errors = published.iter().filter_map(|one| one.error.as_ref());
        if errors.any(PublishError::is_destination_missing) {
            return Outcome::Answered;
        }
        // A message that fails while the broker accepts others shows nothing about the broker. A probe counts in any
        // case, because there was no other message.
        let counts = |one: &&PublishResult| {
            let is_at_fault =
                parking.holds(&one.key) || self.others_succeed(parking, &one.key, false);
            kind == CallKind::Probe || !is_at_fault
        };
        let failed =
            |one: &PublishResult| one.error.as_ref().is_some_and(PublishError::is_transient);
        if !published.iter().filter(counts).any(failed) {
            return Outcome::Unclear;
        }
        let in_call = published.iter().map(|one| &one.key);
        let failing = self.lanes.failing().chain(in_call);
        let mut failing = failing.filter(|key| !parking.holds(key));
        let first: Option<&Key> = failing.next();
        Outcome::Failed {
            alone: failing.all(|other| Some(other) == first),
        }
    }

    fn update_breaker(
        &mut self,
        context: &Context,
        kind: CallKind,
        outcome: Outcome,
        now: Instant,
    ) {
        match self.breaker.ended(kind, outcome, now) {
            Some(Change::Opened) => {
                context.counters.circuit_opened();
                self.report_open(context, now);
            }
            Some(Change::StaysOpen) => {
                tracing::debug!(?outcome, "a probe of the broker failed");
                self.report_open(context, now);
            }
            Some(Change::Closed) => {
                context.health.recover(CIRCUIT);
            }
            None => {}
        }
        context.counters.circuit(self.breaker.circuit());
    }

    fn report_open(&self, context: &Context, now: Instant) {
        let Circuit::Open { since, next_probe } = self.breaker.circuit() else {
            return;
        };
        let now = now.into_std();
        let time = OffsetDateTime::from(context.service.clock.now());
        let text = format!(
            "the circuit breaker opened at {} after repeated failures of the broker; the next probe is due at {}",
            as_text(time.checked_sub(as_signed(now - since))),
            as_text(time.checked_add(as_signed(next_probe - now))),
        );
        context.health.degrade(CIRCUIT, text);
    }
}

fn as_signed(duration: Duration) -> time::Duration {
    duration.try_into().unwrap_or(time::Duration::MAX)
}

/// Formats a time in UTC, without fractions of a second.
fn as_text(time: Option<OffsetDateTime>) -> String {
    time.and_then(|time| time.replace_nanosecond(0).ok())
        .and_then(|time| time.format(&Rfc3339).ok())
        .unwrap_or_else(|| "an unknown time".to_owned())
}
