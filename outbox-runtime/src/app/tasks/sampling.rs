//! Samples the metrics that describe the whole service, from its tables and its broker.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::{Instant, timeout};
use tracing::debug;

use crate::broker::{Subscriber, Subscription};
use crate::error::error_text;
use crate::lock::lock;
use crate::operator::inspect::{ParkedCounts, Status};
use crate::service::{Service, store_read};
use crate::store::Error;
use crate::task::{Runner, Task};
use crate::telemetry::metrics::{
    CONSUMER_DELAY, FINDINGS, INBOX_PARKED_ROWS, Metric, OLDEST_DEAD, RATE_QUEUE, READER_DELAY,
    RELAY_PARKED_ROWS, SAMPLE_SUCCESS, UNREAD,
};

/// The default interval.
pub(in crate::app) const INTERVAL: Duration = Duration::from_secs(15);
/// The intervals between two samples of the broker. They cost more: some adapters open a connection for each.
const BROKER_INTERVALS: u32 = 4;
/// The time limit of a sample.
const TIMEOUT: Duration = Duration::from_secs(15);
/// The age from which a backlog is a finding. It is the default of `outbox status`.
const MAX_BACKLOG_AGE: Duration = Duration::from_secs(300);
/// The label of all consumers that this program does not have.
const OTHER: &str = "(other)";

/// Sets the sampled gauges regularly.
#[derive(Clone)]
pub(in crate::app) struct Sampler {
    pub(in crate::app) service: Service,
    pub(in crate::app) interval: Duration,
    /// The consumers of this program, and the empty name for events without a handler, each with its label.
    pub(in crate::app) consumers: BTreeMap<&'static str, &'static str>,
    /// The broker of the consumers, if this instance has it.
    pub(in crate::app) subscriber: Option<Arc<dyn Subscriber>>,
    /// An instance without consumers queries the broker only while no other one runs them.
    pub(in crate::app) runs_consumers: bool,
}

/// What the last samples of the two tasks have found.
#[derive(Default)]
struct Known {
    subscription: Option<Subscription>,
    unread: Option<u64>,
    /// When the broker last had no unread message.
    empty_at: Option<Instant>,
}

struct DatabaseSamples {
    sampler: Sampler,
    known: Arc<Mutex<Known>>,
    findings: BTreeMap<String, u32>,
    readers: BTreeMap<String, Duration>,
    queues: BTreeMap<String, Duration>,
}

struct BrokerSamples {
    sampler: Sampler,
    known: Arc<Mutex<Known>>,
}

#[async_trait]
impl Task for DatabaseSamples {
    fn name(&self) -> &'static str {
        "sampling the database"
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let sampler = &self.sampler;
        if let Some((mut status, oldest_dead)) = sampler.sample("database", sampler.read()).await {
            if let Known {
                unread: Some(messages),
                empty_at,
                ..
            } = *lock(&self.known)
            {
                status
                    .add_unread_since(messages, empty_at.map_or(Duration::MAX, |at| at.elapsed()));
            }
            let metrics = sampler.service.metrics();
            metrics.set(&OLDEST_DEAD, &[], oldest_dead.as_secs_f64());
            sampler.report_findings(&status, &mut self.findings);
            let readers = status.readers.iter().map(|one| (one.name(), one.delay()));
            sampler.report_times((&READER_DELAY, "reader"), readers, &mut self.readers);
            let queues = status.rate_queues.iter().map(|one| (&*one.call, one.wait));
            sampler.report_times((&RATE_QUEUE, "call"), queues, &mut self.queues);
            sampler.report_messages(&status);
            let is_needed = sampler.runs_consumers || !status.has_running_consumers();
            lock(&self.known).subscription = status.subscription().filter(|_| is_needed);
        }
        Ok(sampler.interval)
    }
}

#[async_trait]
impl Task for BrokerSamples {
    fn name(&self) -> &'static str {
        "sampling the broker"
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let (sampler, subscription) = (&self.sampler, lock(&self.known).subscription.clone());
        let unread = match sampler.subscriber.as_ref().zip(subscription.as_ref()) {
            Some((broker, subscription)) if sampler.runs_consumers => sampler
                .sample("broker", broker.unread(subscription))
                .await
                .flatten(),
            // Its user at the broker may only be allowed to publish, so a failure is no outage.
            Some((broker, subscription)) => timeout(TIMEOUT, broker.unread(subscription))
                .await
                .ok()
                .and_then(|unread| unread.ok()?),
            None => None,
        };
        if unread == Some(0) {
            lock(&self.known).empty_at = Some(Instant::now());
        }
        let before = std::mem::replace(&mut lock(&self.known).unread, unread);
        // A gauge can't be removed, and its last value would keep an alert firing.
        if unread.or(before).is_some() {
            let value = unread.map_or(f64::NAN, |messages| messages as f64);
            sampler.service.metrics().set(&UNREAD, &[], value);
        }
        Ok(sampler.interval.saturating_mul(BROKER_INTERVALS))
    }
}

impl Sampler {
    /// Starts two tasks, so that a broker that hangs does not delay the samples of the database.
    pub(in crate::app) fn start(self, runner: &Runner) {
        let known = Arc::default();
        runner.start(BrokerSamples {
            sampler: self.clone(),
            known: Arc::clone(&known),
        });
        runner.start(DatabaseSamples {
            sampler: self,
            known,
            findings: BTreeMap::new(),
            readers: BTreeMap::new(),
            queues: BTreeMap::new(),
        });
    }

    /// Runs a query with a time limit, and reports whether it has succeeded.
    async fn sample<T, E: std::error::Error + 'static>(
        &self,
        source: &str,
        query: impl Future<Output = Result<T, E>>,
    ) -> Option<T> {
        let result = match timeout(TIMEOUT, query).await {
            Ok(result) => result.map_err(|error| error_text::of_error(&error)),
            Err(_) => Err(format!("no answer within {TIMEOUT:?}")),
        };
        let success = f64::from(u8::from(result.is_ok()));
        let metrics = self.service.metrics();
        metrics.set(&SAMPLE_SUCCESS, &[("source", source)], success);
        result
            .inspect_err(
                |reason| debug!(source, %reason, "can't sample metrics; skipping this sample"),
            )
            .ok()
    }

    /// Reads the status, and the age of the oldest dead letter.
    async fn read(&self) -> Result<(Status, Duration), Error> {
        let status = Box::pin(self.service.short_status()).await?;
        let oldest = store_read!(
            self.service,
            "finding the oldest dead letter",
            oldest_dead_letter()
        )?;
        Ok((status, oldest.unwrap_or_default()))
    }

    /// `counts` keeps the codes of earlier samples, so that their gauges return to 0.
    fn report_findings(&self, status: &Status, counts: &mut BTreeMap<String, u32>) {
        counts.values_mut().for_each(|count| *count = 0);
        for finding in status.findings(MAX_BACKLOG_AGE) {
            *counts.entry(finding.code).or_default() += 1;
        }
        let metrics = self.service.metrics();
        for (code, count) in counts.iter() {
            metrics.set(&FINDINGS, &[("code", code.as_str())], f64::from(*count));
        }
    }

    /// Sets a gauge to the longest time of each name. `known` keeps the names of earlier samples, so that they return to 0.
    fn report_times<'a>(
        &self,
        (gauge, label): (&'static Metric, &'static str),
        times: impl Iterator<Item = (&'a str, Duration)>,
        known: &mut BTreeMap<String, Duration>,
    ) {
        known.values_mut().for_each(|time| *time = Duration::ZERO);
        for (name, time) in times {
            let longest = known.entry(name.to_owned()).or_default();
            *longest = time.max(*longest);
        }
        for (name, time) in known.iter() {
            let labels = [(label, name.as_str())];
            self.service
                .metrics()
                .set(gauge, &labels, time.as_secs_f64());
        }
    }

    /// Sets all gauges, so that those without messages return to 0.
    fn report_messages(&self, status: &Status) {
        let metrics = self.service.metrics();
        for (state, messages) in by_state(&[&status.relay.parked]) {
            metrics.set(&RELAY_PARKED_ROWS, &[("state", state)], messages as f64);
        }
        for label in self.consumers.values().copied().chain([OTHER]) {
            let consumers = status.consumers.iter();
            let own = consumers
                .filter(|one| self.label(one.stored_name.as_ref().unwrap_or(&one.name)) == label);
            let delay = own.clone().map(|one| one.delay).max().unwrap_or_default();
            metrics.set(&CONSUMER_DELAY, &[("consumer", label)], delay.as_secs_f64());
            for (state, messages) in by_state(&Vec::from_iter(own.map(|one| &one.parked))) {
                let labels = [("consumer", label), ("state", state)];
                metrics.set(&INBOX_PARKED_ROWS, &labels, messages as f64);
            }
        }
    }

    fn label(&self, consumer: &str) -> &'static str {
        self.consumers.get(consumer).copied().unwrap_or(OTHER)
    }
}

/// The number of messages in each state.
fn by_state(all: &[&ParkedCounts]) -> [(&'static str, u64); 3] {
    let sum = |messages: fn(&ParkedCounts) -> u64| all.iter().copied().map(messages).sum::<u64>();
    let waiting =
        |parked: &ParkedCounts| parked.total.saturating_sub(parked.dead + parked.retrying);
    [
        ("retrying", sum(|parked| parked.retrying)),
        ("waiting", sum(waiting)),
        ("dead", sum(|parked| parked.dead)),
    ]
}
