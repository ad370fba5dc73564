//! The producers, which all calls of `publish` share.

use std::collections::HashMap;
use std::fmt;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::producer::future_producer::Delivery;
use rdkafka::producer::{DeliveryFuture, FutureProducer, FutureRecord, Producer as _, PurgeConfig};
use tokio::time::{Instant, timeout_at};

use super::client::BackgroundClient;
use super::config::SOCKET_TIMEOUT;
use super::context::Context;
use super::known_keys::KnownKeys;
use super::record::Record;
use super::settings::Settings;
use crate::lock::lock;

/// How long librdkafka needs until an idempotent producer can send. It requests a producer id after
/// half a second, and again after another half if it was not connected.
const START: Duration = Duration::from_millis(1050);
/// How long to wait before sending again when librdkafka's queue is full.
const QUEUE_FULL_WAIT: Duration = Duration::from_millis(10);
/// Interval of checks for a broken producer while waiting for a confirmation.
const CHECK_EVERY: Duration = Duration::from_millis(100);

/// Whether the broker stored the message.
///
/// librdkafka also reports a message as delivered if the broker accepted a later request. But a broker
/// that does not know the producer yet accepts any request.
pub(super) const fn is_stored(delivery: &Delivery) -> bool {
    delivery.offset >= 0
}

/// Which messages a producer puts into one request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Batching {
    /// All that are queued.
    Many,
    /// One, so that a rejected request shows the invalid message.
    Alone,
}

/// At most one producer of each kind at a time.
#[derive(Default)]
pub(super) struct Producers(Mutex<HashMap<Batching, Arc<Producer>>>);

impl Producers {
    /// Returns the producer, and creates it at the first call.
    pub(super) fn get(
        &self,
        settings: &Settings,
        batching: Batching,
    ) -> Result<Arc<Producer>, String> {
        let mut producers = lock(&self.0);
        if let Some(producer) = producers.get(&batching) {
            return Ok(Arc::clone(producer));
        }
        let producer = Arc::new(Producer::new(settings, batching)?);
        producers.insert(batching, Arc::clone(&producer));
        Ok(producer)
    }

    /// Removes a broken producer, so that the next call creates a new one.
    pub(super) fn replace(&self, broken: &Arc<Producer>) {
        lock(&self.0).retain(|_, producer| !Arc::ptr_eq(producer, broken));
    }

    /// Removes all producers, because they still know deleted topics.
    pub(super) fn replace_all(&self) {
        lock(&self.0).clear();
    }
}

/// An idempotent producer.
pub(super) struct Producer {
    client: BackgroundClient<FutureProducer<Context>>,
    /// When the producer can send. Timeouts of confirmations start then.
    pub(super) starts_at: Instant,
    pub(super) known_keys: KnownKeys,
}

impl Producer {
    fn new(settings: &Settings, batching: Batching) -> Result<Self, String> {
        let confirm_within = settings.options.confirm_within;
        // Reports a missing topic before the call times out.
        let propagation = (confirm_within / 2).as_millis().to_string();
        // At least as long as a confirmation may take.
        let socket_timeout = confirm_within.max(SOCKET_TIMEOUT).as_millis().to_string();
        let client: BackgroundClient<FutureProducer<Context>> = BackgroundClient::new(
            &settings.config,
            &[
                // Collects more messages for each request.
                ("linger.ms", "1"),
                // A topic with a lower limit than the client rejects whole batches.
                ("batch.size", "131072"),
                // Finds a new topic soon after it was created.
                ("topic.metadata.refresh.interval.ms", "10000"),
                ("socket.timeout.ms", socket_timeout.as_str()),
                ("enable.idempotence", "true"),
                ("acks", "all"),
                ("partitioner", "murmur2_random"),
                // A message that expires leaves a gap. Instead, the whole producer is replaced.
                ("message.timeout.ms", "0"),
                ("topic.metadata.propagation.max.ms", propagation.as_str()),
                match batching {
                    Batching::Many => ("enable.gapless.guarantee", "true"),
                    Batching::Alone => ("batch.num.messages", "1"),
                },
            ],
        )?;
        if let Some(producer) = client.get() {
            // The request fails at once, but starts to connect.
            let _ = producer.client().fetch_metadata(None, Duration::ZERO);
        }
        Ok(Self {
            client,
            starts_at: Instant::now() + START,
            known_keys: KnownKeys::default(),
        })
    }

    /// Sends a message and waits for its confirmation. Returns `None` after the deadline.
    ///
    /// # Cancel safety
    /// After a cancelled call, the message may or may not be published.
    pub(super) async fn send(
        &self,
        record: Record<'_>,
        deadline: Instant,
    ) -> Option<Result<Delivery, KafkaError>> {
        let confirmation = match self.enqueue(record, deadline).await {
            Ok(confirmation) => confirmation,
            Err(error) => return Some(Err(error)),
        };
        Some(match self.confirmed(confirmation, deadline).await? {
            Ok(Ok(delivery)) if is_stored(&delivery) => Ok(delivery),
            Ok(Err((error, _))) => Err(error),
            Ok(Ok(_)) | Err(_) => Err(KafkaError::Canceled),
        })
    }

    /// Puts a message into the queue. While the queue is full, waits until the deadline.
    pub(super) async fn enqueue(
        &self,
        record: Record<'_>,
        deadline: Instant,
    ) -> Result<DeliveryFuture, KafkaError> {
        let client = self.client.get().ok_or(KafkaError::Canceled)?;
        let mut sent = FutureRecord::to(record.topic)
            .payload(&*record.body)
            .headers(record.headers);
        (sent.partition, sent.key) = (record.partition, record.key);
        loop {
            match client.send_result(sent) {
                Ok(confirmation) => return Ok(confirmation),
                Err((KafkaError::MessageProduction(RDKafkaErrorCode::QueueFull), returned))
                    if Instant::now() < deadline =>
                {
                    sent = returned;
                    tokio::time::sleep(QUEUE_FULL_WAIT).await;
                }
                Err((error, _)) => return Err(error),
            }
        }
    }

    /// Waits for a confirmation. Returns `None` after the deadline.
    pub(super) async fn confirmed(
        &self,
        mut confirmation: DeliveryFuture,
        deadline: Instant,
    ) -> Option<<DeliveryFuture as Future>::Output> {
        loop {
            let check = deadline.min(Instant::now() + CHECK_EVERY);
            if let Ok(result) = timeout_at(check, &mut confirmation).await {
                return Some(result);
            }
            if Instant::now() >= deadline {
                return None;
            }
            // After a fatal error, librdkafka never reports the results of queued messages.
            if let Some(client) = self.client.get().filter(|_| self.is_broken()) {
                client.purge(PurgeConfig::default().queue());
            }
        }
    }

    /// Whether the producer stopped after a fatal error.
    pub(super) fn is_broken(&self) -> bool {
        let client = self.client.get();
        client.is_none_or(|client| client.client().fatal_error().is_some())
    }

    /// An error's text with the last connection error.
    pub(super) fn explain(&self, error: impl fmt::Display) -> String {
        self.client.context.explain(error)
    }
}
