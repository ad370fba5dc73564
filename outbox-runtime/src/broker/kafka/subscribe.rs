//! Joining a consumer group.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::try_join_all;
use rdkafka::config::{FromClientConfigAndContext, RDKafkaLogLevel};
use rdkafka::consumer::{Consumer, StreamConsumer};
use rdkafka::error::RDKafkaErrorCode;
use tokio::runtime::{Builder, Handle};
use tokio::sync::Notify;
use tokio::task::spawn_blocking;
use tokio::time::Instant;

use super::assignment::{Assignment, BufferedMessage};
use super::consume::Member;
use super::context::Context;
use super::{KafkaBroker, statistics, topology};
use crate::broker::ack_handle::AckHandle;
use crate::broker::adapter::UnreadableTopics;
use crate::broker::cloud_events::{Binding, Decoder};
use crate::broker::group::InboxLabel;
use crate::broker::{BoxError, BrokerError, Deliveries, Delivery, Gap, Subscription};

/// How long the shutdown of a runtime waits for a member to leave its group. Otherwise the other
/// members would get its partitions only after the session timeout.
const LEAVE_TIMEOUT: Duration = Duration::from_secs(3);
/// Interval of checks whether the brokers know a new topic.
const CHECK_TOPICS_EVERY: Duration = Duration::from_millis(50);
/// Detects a killed member sooner than librdkafka's default.
const SESSION_MILLIS: u32 = 10_000;
/// The default of Kafka's clients, for a broker that rejects ours.
const LONG_SESSION_MILLIS: u32 = 45_000;
/// How long a rebalance waits for a frozen process. Members poll also while handlers run.
const MAX_POLL_MILLIS: u32 = 30_000;

pub(super) async fn subscribe(
    broker: &KafkaBroker,
    subscription: &Subscription,
    label: Option<InboxLabel>,
) -> Result<Box<dyn Deliveries>, BoxError> {
    let options = &broker.settings.options;
    let topics = options.topics.of_all(&subscription.event_types);
    let own: Vec<String> = topics
        .into_iter()
        .map(|topic| options.topics.full_name(topic, '.'))
        .collect();
    let unreadable = prepare(broker, &own).await?;
    broker.inner.retention.start(&broker.settings, &own);
    // No `await` from here on, so a cancelled call leaves no member in the group.
    join(broker, subscription, label, own, unreadable)
}

/// Creates missing topics. If that is disabled, returns those that can't be read.
///
/// # Errors
/// The reason if the broker does not answer, or if no topic can be read.
async fn prepare(broker: &KafkaBroker, own: &[String]) -> Result<UnreadableTopics, BoxError> {
    let unreadable = UnreadableTopics::default();
    let (settings, inner) = (&broker.settings, &broker.inner);
    if settings.declares() {
        let deadline = Instant::now() + 2 * settings.options.confirm_within;
        try_join_all(own.iter().map(|topic| {
            inner.topology.forget(topic);
            broker.ensure(topic, deadline)
        }))
        .await?;
        wait_until_visible(broker, own, deadline).await?;
        return Ok(unreadable);
    }
    let has_admin = settings.has_admin();
    let text = |topic: &str, error| topology::error_text(topic, error, has_admin);
    let (settings, topics) = (Arc::clone(settings), own.to_vec());
    let failed = match spawn_blocking(move || topology::unavailable(&settings, &topics)).await? {
        Ok(failed) => failed,
        Err(error) => return Err(broker.with_connection_error(error).await.into()),
    };
    if let Some((topic, error)) = failed.first().filter(|_| failed.len() == own.len()) {
        return Err(text(topic, *error).into());
    }
    for (topic, error) in &failed {
        unreadable.insert(topic, &text(topic, *error));
    }
    Ok(unreadable)
}

/// Kafka confirms a new topic before its brokers know it. A member that joined then would report the topic as missing.
///
/// After the deadline or an error, the member reports the problem.
async fn wait_until_visible(
    broker: &KafkaBroker,
    own: &[String],
    deadline: Instant,
) -> Result<(), BoxError> {
    while Instant::now() < deadline {
        let (settings, topics) = (Arc::clone(&broker.settings), own.to_vec());
        let failed = spawn_blocking(move || topology::unavailable(&settings, &topics)).await?;
        let mut errors = failed.into_iter().flatten().map(|(_, error)| error);
        if errors.all(|error| error == RDKafkaErrorCode::TopicAuthorizationFailed) {
            break;
        }
        tokio::time::sleep(CHECK_TOPICS_EVERY).await;
    }
    Ok(())
}

fn join(
    broker: &KafkaBroker,
    subscription: &Subscription,
    label: Option<InboxLabel>,
    own: Vec<String>,
    unreadable: UnreadableTopics,
) -> Result<Box<dyn Deliveries>, BoxError> {
    let options = &broker.settings.options;
    // A service has another group in another namespace.
    let group = options.topics.full_name(&subscription.group, '.');
    let needs_long_session = Arc::clone(&broker.inner.needs_long_session);
    let chosen = broker.settings.config.settings.get("session.timeout.ms");
    let session = match chosen.and_then(|millis| millis.parse().ok()) {
        Some(millis) => millis,
        None if needs_long_session.load(Ordering::Relaxed) => LONG_SESSION_MILLIS,
        None => SESSION_MILLIS,
    };
    let mut config = broker.settings.config.client(&[
        ("session.timeout.ms", &session.to_string()),
        // Detects a silently lost connection to the group's coordinator before the session ends.
        ("heartbeat.interval.ms", "1000"),
        // Keeps an answer small enough to arrive within `socket.timeout.ms` over a slow network.
        ("max.partition.fetch.bytes", "262144"),
        (
            "max.poll.interval.ms",
            &session.max(MAX_POLL_MILLIS).to_string(),
        ),
        // A rebalance revokes only the partitions that move.
        ("partition.assignment.strategy", "cooperative-sticky"),
        // Detects new partitions and topics.
        ("topic.metadata.refresh.interval.ms", "30000"),
        ("queued.max.messages.kbytes", "16384"),
        // When that queue is full, the default waits for a second, which limits a consumer to one queue per second.
        ("fetch.queue.backoff.ms", "20"),
        ("group.id", group.as_str()),
        ("enable.auto.commit", "false"),
        ("enable.auto.offset.store", "false"),
        ("auto.offset.reset", "earliest"),
        ("isolation.level", "read_committed"),
        ("statistics.interval.ms", statistics::INTERVAL_MILLIS),
        // Detects a deleted topic soon.
        ("topic.metadata.propagation.max.ms", "1000"),
    ]);
    // Quotas can depend on an id that the user has set.
    if let Some(label) = label.filter(|_| config.get("client.id").is_none()) {
        config.set("client.id", label.append_to("outbox"));
    }
    // `Context::log` needs the entries about topics.
    let debug = config.get("debug").map(|debug| format!("{debug},topic"));
    config.set("debug", debug.as_deref().unwrap_or("topic"));
    config.set_log_level(RDKafkaLogLevel::Debug);
    let context = Context::new(&broker.settings.config);
    let assignment = Arc::clone(&context.assignment);
    let explain = |error| context.explain(error);
    let consumer: StreamConsumer<Context> =
        StreamConsumer::from_config_and_context(&config, context.clone()).map_err(explain)?;
    let foreign: Vec<String> = options.foreign.iter().map(|it| it.name.clone()).collect();
    let topics: Vec<&str> = own.iter().chain(&foreign).map(String::as_str).collect();
    consumer.subscribe(&topics).map_err(explain)?;
    let native = config.create_native_config().map_err(explain)?;
    let millis = |name| Ok::<u64, BoxError>(native.get(name)?.parse()?);
    let fetch_millis = millis("fetch.wait.max.ms")? + millis("socket.timeout.ms")?;
    let member = Member {
        consumer: Arc::new(consumer),
        assignment: Arc::clone(&assignment),
        decoder: Decoder::new(Binding::KAFKA, subscription, &options.foreign),
        own,
        unreadable: unreadable.clone(),
        foreign,
        prefetch: options.prefetch,
        fetch_timeout: Duration::from_millis(fetch_millis),
        needs_long_session,
    };
    let (running, left) = channel::<()>();
    thread::Builder::new()
        .name("kafka-consumer".to_owned())
        .spawn(move || {
            let _running = running;
            match Builder::new_current_thread().enable_time().build() {
                Ok(runtime) => runtime.block_on(member.run()),
                Err(error) => {
                    let error = BrokerError::new("subscribing", error);
                    member.assignment.fail(error);
                }
            }
        })?;
    Ok(Box::new(Reader {
        assignment,
        unreadable,
        left: Some(left),
    }))
}

/// A subscription. Dropping it stops the member's thread.
struct Reader {
    assignment: Arc<Assignment>,
    unreadable: UnreadableTopics,
    /// Disconnected after the member has left its group.
    left: Option<Receiver<()>>,
}

#[async_trait]
impl Deliveries for Reader {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        let next = self.assignment.next().await?;
        Ok(next.map(|buffered| {
            let BufferedMessage { tag, decoded } = buffered;
            let (assignment, finished) = (Arc::clone(&self.assignment), tag.clone());
            // The offset is committed within 100 ms, and before the partition is revoked.
            let acknowledge = async move {
                let moved = "the partition was revoked, or is read again from an earlier message";
                let is_finished = assignment.finish(&finished);
                is_finished.then_some(()).ok_or_else(|| moved.into())
            };
            let assignment = Arc::clone(&self.assignment);
            let (topic, partition) = &tag.key;
            let (stream, offset) = (
                format!("{topic}/{partition}"),
                tag.message.offset.try_into().ok(),
            );
            let redeliver = move || assignment.redeliver(&tag);
            decoded.deliver(AckHandle::new(acknowledge, redeliver).at(stream, offset))
        }))
    }

    fn problem(&self) -> Option<String> {
        self.assignment
            .connection_error()
            .or_else(|| self.unreadable.problem())
            .or_else(|| self.assignment.problems.lasting())
    }

    fn __rebalances(&self) -> Option<Arc<Notify>> {
        Some(Arc::clone(&self.assignment.rebalances))
    }

    fn take_gaps(&mut self) -> Vec<Gap> {
        self.assignment.gaps.take()
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        self.assignment.end(None);
        // The shutdown of a runtime waits for its blocking tasks.
        if let (Ok(runtime), Some(left)) = (Handle::try_current(), self.left.take()) {
            runtime.spawn_blocking(move || left.recv_timeout(LEAVE_TIMEOUT));
        }
    }
}
