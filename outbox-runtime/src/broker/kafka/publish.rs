//! Publishing messages.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::mem;
use std::sync::Arc;

use futures_util::future::join_all;
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, timeout_at};

use super::KafkaBroker;
use super::producer::{Batching, Producer, is_stored};
use super::record::{self, Record};
use super::topology;
use crate::broker::error::Reason;
use crate::broker::lanes::{LaneKey, publish_in_lanes};
use crate::broker::{BrokerOptions, PublishError};
use crate::domain::Message;

/// Sends all messages together.
///
/// librdkafka keeps the order of a partition with several requests in flight. After the broker rejects
/// one, it stores none of the following: the producer stops with a fatal error
/// (`enable.gapless.guarantee`). That needs a broker that already knows the producer in the partition.
/// Otherwise the first message of an aggregate is sent alone, and the others wait until it is stored.
/// After a rejection, the unconfirmed messages are sent one by one, to find the invalid one.
///
/// All steps share one deadline. If the relay cancelled the call, it would lose the results and publish
/// all messages again.
pub(super) async fn publish(
    broker: &KafkaBroker,
    messages: &[Message],
) -> Vec<Result<(), PublishError>> {
    let options = &broker.settings.options;
    let deadline = Instant::now() + 2 * options.confirm_within;
    let topics = Topics::prepare(broker, messages, deadline).await;
    let producer = match broker.inner.producers.get(&broker.settings, Batching::Many) {
        Ok(producer) => producer,
        Err(error) => {
            let failed = |_| Err(PublishError::transient(error.clone()));
            return messages.iter().map(failed).collect();
        }
    };
    let ready_at = producer.starts_at.max(Instant::now());
    let send_until = deadline.min(ready_at + options.start_within());
    let mut call = PublishCall {
        broker,
        producer,
        topics: &topics,
        deadline,
        unpublished: HashMap::new(),
    };
    let mut waiting: Vec<_> = messages.iter().enumerate().collect();
    while !waiting.is_empty() && Instant::now() < send_until {
        waiting = call.send(waiting).await;
    }
    for (index, message) in waiting {
        call.fail(index, message, Some(PublishError::Withheld));
    }
    let results: Vec<_> = messages
        .iter()
        .enumerate()
        .map(|(index, message)| call.result(index, message))
        .collect();
    let rest: Vec<Message> = messages
        .iter()
        .zip(&results)
        .filter(|(_, result)| result.is_none())
        .map(|(message, _)| message.clone())
        .collect();
    let start_within = send_until.saturating_duration_since(Instant::now());
    let send = |message| send_alone(broker, message, &topics, deadline);
    let mut sent = publish_in_lanes(&rest, start_within, send)
        .await
        .into_iter();
    broker.inner.lost_ends.mark(&call.producer, deadline).await;
    let results = results.into_iter();
    results
        .map(|result| result.or_else(|| sent.next()))
        .map(|result| result.unwrap_or(Err(PublishError::Withheld)))
        .collect()
}

/// The messages that one call sends together.
struct PublishCall<'a> {
    broker: &'a KafkaBroker,
    producer: Arc<Producer>,
    topics: &'a Topics,
    deadline: Instant,
    /// The first unpublished message of each aggregate.
    unpublished: HashMap<LaneKey<'a>, Unpublished>,
}

/// A message that was not published. The later ones of its aggregate are not published either.
struct Unpublished {
    index: usize,
    /// `None`: this message and the later ones are sent one by one.
    error: Option<PublishError>,
}

impl<'a> PublishCall<'a> {
    /// Sends messages and waits for their confirmations. Returns those that wait for the first message of
    /// their aggregate.
    async fn send(&mut self, messages: Vec<(usize, &'a Message)>) -> Vec<(usize, &'a Message)> {
        let options = &self.broker.settings.options;
        let rejected_sizes = &self.broker.inner.rejected_sizes;
        let lost_ends = &self.broker.inner.lost_ends;
        let topics = self.topics;
        let producer = Arc::clone(&self.producer);
        let known_keys = &producer.known_keys;
        let sent_at = Instant::now();
        let mut sent = Vec::with_capacity(messages.len());
        let mut went_first = HashSet::new();
        let mut waiting = Vec::new();
        for (index, message) in messages {
            let lane = LaneKey::of(message, index);
            if self.unpublished.contains_key(&lane) {
                continue;
            }
            if went_first.contains(&lane) {
                waiting.push((index, message));
                continue;
            }
            let error = match topics.record(message, options) {
                Err(error) => Some(error),
                Ok(record) if rejected_sizes.contains(&record) => None,
                Ok(record) => {
                    let topic = record.topic;
                    let key = known_keys.hash(&record);
                    if key.is_some_and(|key| !known_keys.contains(key)) {
                        went_first.insert(lane);
                    }
                    match producer.enqueue(record, self.deadline).await {
                        Ok(confirmation) => {
                            sent.push((index, message, topic, key, confirmation));
                            continue;
                        }
                        Err(error) => self.failed(&error),
                    }
                }
            };
            self.fail(index, message, error);
        }
        let deadline = self.deadline.min(self.broker.confirm_by(&producer));
        let mut stored = Vec::new();
        for (index, message, topic, key, confirmation) in sent {
            let error = match producer.confirmed(confirmation, deadline).await {
                Some(Ok(Ok(delivery))) if is_stored(&delivery) => {
                    lost_ends.confirm(topic, &delivery, sent_at);
                    stored.extend(key);
                    continue;
                }
                Some(Ok(Err((error, _)))) => self.failed(&error),
                Some(_) => None,
                None => Some(self.broker.unconfirmed(&producer)),
            };
            self.fail(index, message, error);
        }
        known_keys.extend(stored, sent_at);
        if producer.is_broken() {
            self.broker.inner.producers.replace(&producer);
        }
        waiting
    }

    /// The error of a failed message. `None` if it has to be sent alone, to find the cause.
    fn failed(&self, error: &KafkaError) -> Option<PublishError> {
        let is_clear = matches!(Failure::of(error), Failure::Other) && !self.producer.is_broken();
        is_clear.then(|| PublishError::transient(self.producer.explain(error)))
    }

    fn fail(&mut self, index: usize, message: &'a Message, error: Option<PublishError>) {
        let lane = LaneKey::of(message, index);
        let first = self.unpublished.get(&lane);
        if first.is_none_or(|first| index < first.index) {
            self.unpublished.insert(lane, Unpublished { index, error });
        }
    }

    /// The result of a message. `None` if it has to be sent alone.
    fn result(&mut self, index: usize, message: &'a Message) -> Option<Result<(), PublishError>> {
        match self.unpublished.get_mut(&LaneKey::of(message, index)) {
            Some(first) if first.index <= index => {
                let error = first.error.as_mut()?;
                Some(Err(mem::replace(error, PublishError::Withheld)))
            }
            _ => Some(Ok(())),
        }
    }
}

/// Sends a message while no other one of its aggregate is in flight. Creates a missing topic, unless
/// that is disabled.
async fn send_alone(
    broker: &KafkaBroker,
    message: &Message,
    topics: &Topics,
    deadline: Instant,
) -> Result<(), PublishError> {
    let settings = &broker.settings;
    let inner = &broker.inner;
    let mut may_declare = settings.declares();
    loop {
        if Instant::now() >= deadline {
            return Err(PublishError::Withheld);
        }
        let record = topics.record(message, &settings.options)?;
        let topic = record.topic;
        let size = record.body.len();
        let producer = inner.producers.get(settings, Batching::Alone);
        let producer = producer.map_err(PublishError::transient)?;
        let confirm_by = deadline.min(broker.confirm_by(&producer));
        let sent_at = Instant::now();
        let error = match producer.send(record, confirm_by).await {
            Some(Ok(delivery)) => {
                inner.lost_ends.confirm(topic, &delivery, sent_at);
                inner.rejected_sizes.remove(topic, size);
                return Ok(());
            }
            Some(Err(error)) => error,
            None => return Err(broker.unconfirmed(&producer)),
        };
        let failure = Failure::of(&error);
        if matches!(failure, Failure::NoTopic) {
            inner.lost_ends.forget(topic);
        }
        // A producer rarely checks for a missing topic, so creating the topic needs a new producer. In
        // all other cases a new producer would only delay the other topics.
        let creates_topic = matches!(failure, Failure::NoTopic) && settings.declares();
        if producer.is_broken() || creates_topic {
            inner.producers.replace(&producer);
        }
        match failure {
            Failure::NoTopic if may_declare => {
                may_declare = false;
                inner.topology.forget(topic);
                let ensured = broker.ensure(topic, deadline).await;
                ensured.map_err(PublishError::transient)?;
            }
            Failure::NoTopic => {
                let text = topology::missing_text(topic, settings.has_admin());
                return Err(PublishError::destination_missing(Reason(text)));
            }
            Failure::Rejected => {
                inner.rejected_sizes.insert(topic, size);
                return Err(PublishError::permanent(Reason(format!(
                    "{error}, for a message of {size} bytes to {topic}; if it is too large, make it \
                     smaller, or raise `message.max.bytes` here and `max.message.bytes` of the topic"
                ))));
            }
            Failure::Forbidden => {
                inner.rejected_sizes.insert(topic, 0);
                return Err(PublishError::transient(Reason(format!(
                    "{error}: the user may not write to {topic}; grant the permission"
                ))));
            }
            Failure::Reconnecting => {}
            Failure::Other => return Err(PublishError::transient(producer.explain(&error))),
        }
    }
}

/// The topics of one call's messages.
struct Topics {
    /// By name in the namespace: the full name, or the reason why the topic is unavailable.
    known: BTreeMap<String, Result<String, String>>,
}

impl Topics {
    /// Creates missing topics, unless that is disabled.
    async fn prepare(broker: &KafkaBroker, messages: &[Message], deadline: Instant) -> Self {
        let options = &broker.settings.options;
        let types = messages.iter().map(|message| &message.metadata.event_type);
        let topics: BTreeSet<&str> = types.map(|name| options.topics.of(name)).collect();
        let known = topics.into_iter().map(|topic| async move {
            let full_name = options.topics.full_name(topic, '.');
            let ensured = broker.ensure(&full_name, deadline).await;
            (topic.to_owned(), ensured.map(|()| full_name))
        });
        Self {
            known: join_all(known).await.into_iter().collect(),
        }
    }

    fn record<'a>(
        &'a self,
        message: &'a Message,
        options: &BrokerOptions,
    ) -> Result<Record<'a>, PublishError> {
        let topic = options.topics.of(&message.metadata.event_type);
        match self.known.get(topic) {
            Some(Ok(topic)) => {
                record::write(message, topic, options).map_err(PublishError::permanent)
            }
            Some(Err(error)) => Err(PublishError::transient(error.clone())),
            None => Err(PublishError::Withheld),
        }
    }
}

impl KafkaBroker {
    /// Creates the topic if it is missing, unless that is disabled. Fails at the deadline.
    pub(super) async fn ensure(&self, topic: &str, deadline: Instant) -> Result<(), String> {
        let settings = &self.settings;
        let inner = &self.inner;
        let limit = settings.options.confirm_within;
        let answer_by = deadline.min(Instant::now() + limit);
        match timeout_at(answer_by, inner.topology.ensure(topic, settings)).await {
            Ok(is_created) => {
                if is_created? {
                    inner.producers.replace_all();
                }
                Ok(())
            }
            Err(_) if inner.topology.is_missing(topic) => Err(format!(
                "Kafka has no topic {topic}; it will be created within a second"
            )),
            Err(_) => {
                let error = format!(
                    "Kafka did not answer for the topic {topic} in time (`confirm_within`: {limit:?})"
                );
                let explained = self.with_connection_error(error.clone());
                Err(timeout_at(deadline, explained).await.unwrap_or(error))
            }
        }
    }

    /// Adds the reason why no broker answers to an error.
    pub(super) async fn with_connection_error(&self, error: String) -> String {
        let settings = Arc::clone(&self.settings);
        let cause = spawn_blocking(move || topology::connection_error(&settings)).await;
        match cause {
            Ok(cause) => format!("{error}: {cause}"),
            Err(_) => error,
        }
    }

    /// When a message that is sent now must be confirmed. The start of a new producer does not count.
    fn confirm_by(&self, producer: &Producer) -> Instant {
        producer.starts_at.max(Instant::now()) + self.settings.options.confirm_within
    }

    /// The error of a message without a confirmation. Replaces the producer, unless the call ended while
    /// it was starting.
    ///
    /// The producer may still publish duplicates. They start with the first unconfirmed message of each
    /// aggregate, as the messages of the next call do.
    fn unconfirmed(&self, producer: &Arc<Producer>) -> PublishError {
        let limit = self.settings.options.confirm_within;
        if Instant::now() >= producer.starts_at + limit {
            self.inner.producers.replace(producer);
        }
        let text =
            format!("Kafka did not confirm the message in time (`confirm_within`: {limit:?})");
        PublishError::transient(producer.explain(text))
    }
}

/// The kind of an error.
enum Failure {
    NoTopic,
    /// This message was rejected, or another one in its request.
    Rejected,
    Forbidden,
    /// The client closed the connection because the brokers or their addresses changed.
    Reconnecting,
    /// A failure that may pass.
    Other,
}

impl Failure {
    fn of(error: &KafkaError) -> Self {
        match error.rdkafka_error_code() {
            Some(
                RDKafkaErrorCode::UnknownTopic
                | RDKafkaErrorCode::UnknownTopicOrPartition
                | RDKafkaErrorCode::UnknownPartition,
            ) => Self::NoTopic,
            Some(
                RDKafkaErrorCode::MessageSizeTooLarge
                | RDKafkaErrorCode::MessageBatchTooLarge
                | RDKafkaErrorCode::InvalidRecord,
            ) => Self::Rejected,
            Some(
                RDKafkaErrorCode::TopicAuthorizationFailed
                | RDKafkaErrorCode::ClusterAuthorizationFailed,
            ) => Self::Forbidden,
            Some(RDKafkaErrorCode::BrokerDestroy) => Self::Reconnecting,
            _ => Self::Other,
        }
    }
}

#[cfg(test)]
mod tests;
