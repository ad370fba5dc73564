//! Reports handlers that are triggered by their own events again and again.
//!
//! A header counts the runs of each handler in the chain of causes, across instances and services. Ordinary events
//! don't have it: a handler adds it after it has seen one correlation id many times, each time with another cause.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::Instant;

use crate::domain::{Chain, Metadata};
use crate::health::{HealthHandle, HealthReason};
use crate::lock::lock;
use crate::telemetry::metrics::{LOOP_MESSAGES, Metrics};

/// The number of counters for recent correlation ids.
const RECENT: usize = 4_096;
/// The number of messages of one correlation id after which a handler starts a chain.
const SUSPICIOUS: u32 = 16;
/// A loop that raises several events in each round needs few rounds for many messages. It is reported after this number
/// of rounds, if each round of the threshold has had `MESSAGES_PER_ROUND`.
const MIN_ROUNDS: u32 = 4;
const MESSAGES_PER_ROUND: u32 = 20;
/// The time without a message after which a loop has ended.
const ENDED_AFTER: Duration = Duration::from_secs(60);

/// Finds loops, and reports them to the health. Dropping it removes the reports.
pub(crate) struct Loops {
    threshold: u32,
    health: HealthHandle,
    metrics: Metrics,
    hasher: RandomState,
    recent: Mutex<Vec<Repeats>>,
    /// When each loop was last seen, by its health key.
    reported: Mutex<BTreeMap<String, Instant>>,
}

/// How many messages of one correlation id a handler has received. Another pair with a similar hash replaces it.
#[derive(Clone, Copy, Default)]
struct Repeats {
    hash: u64,
    last_cause: u64,
    count: u32,
}

impl Loops {
    pub(crate) fn new(threshold: u32, health: HealthHandle, metrics: Metrics) -> Self {
        Self {
            threshold,
            health,
            metrics,
            hasher: RandomState::new(),
            recent: Mutex::new(vec![Repeats::default(); RECENT]),
            reported: Mutex::default(),
        }
    }

    /// Counts a run of a handler. Returns the header for the events that it raises, if they need one.
    pub(crate) fn extend(&self, consumer: &str, metadata: &Metadata) -> Option<String> {
        let repeats = self.count_repeats(consumer, metadata)?;
        let started = || (repeats >= SUSPICIOUS).then(Chain::default);
        let mut chain = Chain::of(metadata).or_else(started)?;
        let rounds = chain.add(&format!("{} -> {consumer}", metadata.event_type));
        let is_wide = rounds >= MIN_ROUNDS && repeats / MESSAGES_PER_ROUND >= self.threshold;
        if rounds >= self.threshold || is_wide {
            self.report(consumer, metadata, &chain);
        }
        Some(chain.into_header())
    }

    /// Returns `None` for a message without a cause. Events of one commit and retries count once.
    fn count_repeats(&self, consumer: &str, metadata: &Metadata) -> Option<u32> {
        let cause = self.hasher.hash_one(metadata.causation_id.as_ref()?);
        let process = (consumer, &metadata.event_type, &metadata.correlation_id);
        let hash = self.hasher.hash_one(process);
        let mut recent = lock(&self.recent);
        let repeats = recent.get_mut(hash as usize % RECENT)?;
        if repeats.hash != hash {
            *repeats = Repeats {
                hash,
                ..Repeats::default()
            };
        }
        if std::mem::replace(&mut repeats.last_cause, cause) != cause {
            repeats.count = repeats.count.saturating_add(1);
        }
        Some(repeats.count)
    }

    fn report(&self, consumer: &str, metadata: &Metadata, chain: &Chain) {
        let event_type = metadata.event_type.as_str();
        let labels = [("consumer", consumer), ("event_type", event_type)];
        self.metrics.add(&LOOP_MESSAGES, &labels, 1);
        let steps = chain.repeated();
        // All handlers of a loop share one report.
        let part = format!("loop with {}", steps.iter().min().unwrap_or(&consumer));
        let mut reported = lock(&self.reported);
        if reported.insert(part.clone(), Instant::now()).is_none() {
            let reason = format!(
                "handlers trigger themselves in a loop: {} -> {}; for example message {}",
                steps.join(" -> "),
                steps
                    .first()
                    .and_then(|step| step.split(" -> ").next())
                    .unwrap_or(event_type),
                metadata.message_id
            );
            let remedy = "fix the handler, or increase `loop_threshold` if you mean it";
            self.health
                .degrade(&part, HealthReason::new(reason, remedy));
        }
    }

    /// Removes the reports of loops that have ended.
    pub(crate) fn forget_ended(&self) {
        let mut reported = lock(&self.reported);
        for (part, _) in reported.extract_if(.., |_, seen_at| seen_at.elapsed() >= ENDED_AFTER) {
            self.health.recover(&part);
        }
    }
}

impl Drop for Loops {
    fn drop(&mut self) {
        for part in lock(&self.reported).keys() {
            self.health.withdraw(part);
        }
    }
}

#[cfg(test)]
mod tests;
