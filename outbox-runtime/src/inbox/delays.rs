//! Stores how long messages wait for their consumers, so that operators see it without access to the broker. While
//! nothing waits, it writes nothing. See `docs/decisions/consumer-delay.md`.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;
use tokio::time::{Instant, sleep};
use tracing::debug;

use super::context::Context;
use super::pipeline::Pipeline;
use super::running::Running;
use super::source::Source;
use super::subscription::SubscriptionLag;
use crate::clock::Clock;
use crate::error::error_text;
use crate::handler::HandlerRegistration;
use crate::service::{LONG_RUN, store_write};
use crate::store::Error;
use crate::task::Task;

const STORING: &str = "storing the delays of consumers";
/// The health key of a delay that can't be stored.
const UNSTORED: &str = "the delay of consumers";
/// The interval between two samples. Shorter delays are not stored.
const INTERVAL: Duration = Duration::from_secs(2);
/// The interval for parked messages. Only charts need these samples, and each minute must have one.
const PARKED_INTERVAL: Duration = Duration::from_secs(45);
/// A longer delay degrades the health if it can't be stored. It is the default of `outbox status --max-age`.
const MAX_UNSTORED: Duration = Duration::from_mins(5);

/// The delay at the broker and that of the parked messages, by the consumer's stored name.
type Samples = BTreeMap<String, (Duration, Duration)>;

pub(super) struct DelayTask {
    context: Arc<Context>,
    pipeline: Arc<Pipeline>,
    lag: SubscriptionLag,
    /// Whether the backlog of a slow consumer waits in the outbox.
    has_backlog_in_outbox: bool,
    /// The consumers whose stored delay at the broker may be above 0.
    late: Vec<String>,
    parked_sampled_at: Instant,
    running: Running,
}

impl DelayTask {
    pub(super) fn new(
        context: &Arc<Context>,
        pipeline: &Arc<Pipeline>,
        lag: &SubscriptionLag,
        source: &Source,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            pipeline: Arc::clone(pipeline),
            lag: lag.clone(),
            has_backlog_in_outbox: source.has_backlog_in_outbox(),
            late: Vec::new(),
            parked_sampled_at: Instant::now(),
            running: Running::default(),
        }
    }

    /// Brokers deliver the oldest messages first, so those in memory show the age of the backlog.
    fn sample_broker(&self) -> Samples {
        let mut samples = Samples::new();
        let mut add = |consumer: &str, delay: Duration| {
            if delay >= INTERVAL {
                let (longest, _) = samples.entry(consumer.to_owned()).or_default();
                *longest = delay.max(*longest);
            }
        };
        let now = OffsetDateTime::from(Clock::system().now());
        let consumers = self.context.consumers();
        let job_of = |id| {
            let mut jobs = self.running.all.iter();
            jobs.find(|one| one.message_id == id && one.is_on_time && one.call.is_none())
        };
        for (arrival, behind) in self.pipeline.arrivals(job_of) {
            let published_at = arrival.published_at.filter(|_| !self.has_backlog_in_outbox);
            let since = published_at.or(arrival.occurred_at).unwrap_or(now);
            for consumer in consumers.of(&arrival.event_type) {
                // A job may delay the next ones of its own consumer.
                if behind.is_none_or(|job| job.consumer != *consumer)
                    && (arrival.audience.as_ref()).is_none_or(|to| to.includes(consumer, false))
                {
                    add(consumer, (now - since).try_into().unwrap_or_default());
                }
            }
        }
        let without_progress = self.lag.failing_for();
        for handler in self.context.handlers.registrations() {
            add(handler.consumer, without_progress);
        }
        samples
    }

    async fn sample_parked(&self, samples: &mut Samples) -> Result<(), Error> {
        let (mut connection, store) = (
            self.context.service.connection().await?,
            self.context.store(),
        );
        let sample = async {
            let mut parked = store.parked_summary(&mut *connection, 1).await?;
            parked.retain(|one| one.consumer.is_some());
            if parked.is_empty() {
                return Ok(());
            }
            let list = store.consumer_list(&mut *connection).await?;
            let running = store.running_messages(&mut *connection).await?;
            for consumer in parked.into_iter().filter_map(|one| one.consumer) {
                let may_have_rate = HandlerRegistration::may_have_rate_limit(&list, &consumer);
                let delay = store
                    .parked_delay(&mut *connection, &list, &consumer, may_have_rate, &running)
                    .await?;
                if delay >= INTERVAL {
                    samples.entry(consumer).or_default().1 = delay;
                }
            }
            Ok(())
        };
        sample.await.map_err(Error::database(STORING))
    }

    async fn store(&mut self, mut samples: Samples) -> Result<(), Error> {
        let late = Vec::from_iter(samples.keys().cloned());
        for consumer in std::mem::take(&mut self.late) {
            samples.entry(consumer).or_default();
        }
        self.late = samples.keys().cloned().collect();
        if self.parked_sampled_at.elapsed() >= PARKED_INTERVAL {
            self.parked_sampled_at = Instant::now();
            self.sample_parked(&mut samples).await?;
        }
        let Some(instance) = self.lag.owner().filter(|_| !samples.is_empty()) else {
            return Ok(());
        };
        let service = &self.context.service;
        store_write!(service, STORING, store_delays(instance, &samples))?;
        self.late = late;
        Ok(())
    }
}

#[async_trait]
impl Task for DelayTask {
    fn name(&self) -> &'static str {
        STORING
    }

    async fn begin(&mut self) {
        sleep(INTERVAL).await;
    }

    /// Handlers don't need the samples, so a failure matters only if it hides a long delay.
    async fn tick(&mut self) -> Result<Duration, Error> {
        self.running.all.clear();
        // After a handover, this instance waits for a job of another one.
        let is_late = self
            .sample_broker()
            .values()
            .any(|delays| delays.0 >= LONG_RUN);
        if let Some(instance) = self.lag.owner()
            && let Err(error) = self.running.update(&self.context, instance, is_late).await
        {
            debug!(
                reason = error_text::of_error(&error),
                "can't store the running messages"
            );
        }
        let samples = self.sample_broker();
        let very_late = samples.iter().find(|(_, delays)| delays.0 > MAX_UNSTORED);
        let very_late = very_late.map(|(consumer, _)| consumer.clone());
        let failure = self
            .store(samples)
            .await
            .err()
            .map(|error| error_text::of_error(&error));
        let failure =
            failure.inspect(|reason| debug!(reason, "can't store the delays of consumers"));
        match very_late.zip(failure) {
            Some((consumer, reason)) => {
                let problem = format!(
                    "consumer {consumer} is more than 5 minutes late, and can't store its delay: {reason}"
                );
                self.context.health.degrade(UNSTORED, problem);
            }
            None => self.context.health.recover(UNSTORED),
        }
        Ok(INTERVAL)
    }
}
