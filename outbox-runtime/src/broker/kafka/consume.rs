//! A member of a consumer group. One thread makes all calls that change librdkafka's consumer.

use std::mem::DropGuard;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::{FutureExt, StreamExt};
use rdkafka::Offset;
use rdkafka::consumer::{CommitMode, Consumer, StreamConsumer};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::message::{BorrowedMessage, Message as _};
use rdkafka::topic_partition_list::TopicPartitionList;
use tokio::task::{JoinHandle, spawn_blocking};
use tokio::time::{Instant, sleep_until, timeout_at};
use tracing::{debug, info, warn};

use super::assignment::{Assignment, TopicPartition};
use super::checkpoint::{Checkpoint, Position};
use super::context::Context;
use super::problems::Activity;
use super::{lost_ends, record, topology};
use crate::broker::BrokerError;
use crate::broker::adapter::UnreadableTopics;
use crate::broker::cloud_events::Decoder;

/// Maximum number of fetched messages that are received together. The first one is delivered after the
/// last one is decoded.
const BATCH_SIZE: usize = 64;
/// Minimum interval between two commits of offsets.
const COMMIT_EVERY: Duration = Duration::from_millis(100);
/// How long to wait for room before fetching is paused. Pausing discards the fetched messages.
const ROOM_TIMEOUT: Duration = Duration::from_millis(200);
/// How long to wait until there is room for several messages at once, which saves wake-ups.
const MORE_ROOM_TIMEOUT: Duration = Duration::from_millis(5);
/// How long to wait for an unfinished join before the group is left, and how often to check.
const JOIN_TIMEOUT: Duration = Duration::from_secs(2);
const CHECK_JOIN_EVERY: Duration = Duration::from_millis(10);
/// Interval of checks whether a broker responds again, and how long a check may block the thread.
const CHECK_BROKER_EVERY: Duration = Duration::from_secs(1);
const ANSWER_TIMEOUT: Duration = Duration::from_millis(500);
/// Interval of checks for missing topics.
const CHECK_TOPICS_EVERY: Duration = Duration::from_secs(5);
/// Interval of checks for markers of transactions after the last message.
const SKIP_MARKERS_EVERY: Duration = Duration::from_secs(2);
/// librdkafka seeks without the broker.
const SEEK_TIMEOUT: Duration = Duration::from_secs(5);

/// A member of a consumer group.
pub(super) struct Member {
    pub(super) consumer: Arc<StreamConsumer<Context>>,
    pub(super) assignment: Arc<Assignment>,
    pub(super) decoder: Decoder,
    /// The names of our topics.
    pub(super) own: Vec<String>,
    /// The missing ones of our topics.
    pub(super) unreadable: UnreadableTopics,
    pub(super) foreign: Vec<String>,
    /// The largest number of unfinished messages.
    pub(super) prefetch: usize,
    /// The timeout of a fetch, and so of a request behind it. A request that times out closes its connection.
    pub(super) fetch_timeout: Duration,
    /// Tells the next member that the broker has rejected the session timeout.
    pub(super) needs_long_session: Arc<AtomicBool>,
}

impl Member {
    /// Receives until the subscription has ended, and then leaves the group.
    ///
    /// It polls even while there is no room, because the group would otherwise consider it dead. It
    /// needs its own thread, because calls of librdkafka may block.
    pub(super) async fn run(self) {
        // Ends the subscription when the thread ends, even after a panic.
        let _guard = DropGuard::new(&self.assignment, |assignment| {
            if !assignment.has_ended() {
                let error = BrokerError::new("receiving", "the thread of the consumer ended");
                assignment.fail(error);
            }
        });
        let (mut is_paused, mut waking) = (false, None);
        let mut committed_at = Instant::now();
        let (mut broker_checked_at, mut topics_checked_at) = (committed_at, committed_at);
        let mut skipped_at = committed_at;
        while !self.assignment.has_ended() {
            let is_disconnected = self.assignment.connection_error().is_some();
            if is_disconnected && broker_checked_at.elapsed() >= CHECK_BROKER_EVERY {
                self.check_broker();
                broker_checked_at = Instant::now();
            }
            let is_topic_missing = self.unreadable.problem().is_some();
            if is_topic_missing && topics_checked_at.elapsed() >= CHECK_TOPICS_EVERY {
                self.check_topics();
                topics_checked_at = Instant::now();
            }
            if skipped_at.elapsed() >= SKIP_MARKERS_EVERY {
                self.skip_markers();
                skipped_at = Instant::now();
            }
            if committed_at.elapsed() >= COMMIT_EVERY {
                self.commit(CommitMode::Async);
                committed_at = Instant::now();
            }
            if is_paused {
                is_paused = !self.has_room(self.prefetch / 4) || !self.pause(false);
                if !is_paused && waking.as_ref().is_none_or(JoinHandle::is_finished) {
                    waking = Some(self.wake_fetchers());
                }
            } else if !self.wait_for_room().await {
                is_paused = self.pause(true);
            }
            self.seek();
            tokio::select! {
                biased;
                received = self.consumer.recv() => {
                    if is_paused && received.is_ok() {
                        // Partitions that were assigned after the pause are not paused. Resuming the others
                        // lets the next pause include all.
                        is_paused = !self.pause(false);
                    }
                    self.receive_fetched(received);
                }
                () = self.assignment.changed() => {}
                () = sleep_until(committed_at + COMMIT_EVERY), if self.assignment.has_uncommitted() => {}
                () = sleep_until(broker_checked_at + CHECK_BROKER_EVERY), if is_disconnected => {}
                () = sleep_until(topics_checked_at + CHECK_TOPICS_EVERY), if is_topic_missing => {}
                () = sleep_until(skipped_at + SKIP_MARKERS_EVERY) => {}
            }
        }
        // After that, other members start at the committed offsets.
        if !self.consumer.assignment_lost() {
            self.commit(CommitMode::Sync);
        }
        self.finish_joining().await;
        if let Some(waking) = waking.filter(|waking| !waking.is_finished()) {
            // Dropping the consumer would leave the group, but the request still holds it.
            self.consumer.unsubscribe();
            // Polling revokes the partitions. Received messages are discarded.
            self.consumer.stream().take_until(waking).count().await;
        }
    }

    /// Waits until the member has joined. librdkafka can't leave a group that it is still joining, and
    /// the other members would wait for the session timeout.
    async fn finish_joining(&self) {
        let deadline = Instant::now() + JOIN_TIMEOUT;
        while !self.assignment.is_settled() && Instant::now() < deadline {
            // Received messages are discarded. Others will read them.
            let check = deadline.min(Instant::now() + CHECK_JOIN_EVERY);
            let _ = timeout_at(check, self.consumer.recv()).await;
        }
    }

    /// librdkafka reports that all brokers are unreachable, but not that one is reachable again.
    fn check_broker(&self) {
        let topic = self.own.first().or(self.foreign.first());
        let topic = topic.map(String::as_str);
        if self.consumer.fetch_metadata(topic, ANSWER_TIMEOUT).is_ok() {
            info!("a Kafka broker answers again");
            self.assignment.set_connection_error(None);
        }
    }

    /// Checks whether missing topics exist now. librdkafka then starts to read them.
    fn check_topics(&self) {
        for topic in self.unreadable.topics() {
            match self.consumer.fetch_metadata(Some(&topic), ANSWER_TIMEOUT) {
                Ok(metadata) => match topology::error_of(&metadata, &topic) {
                    None => self.unreadable.remove(&topic),
                    Some(error) => {
                        let has_admin = !self.consumer.context().has_tokens();
                        self.unreadable
                            .insert(&topic, &topology::error_text(&topic, error, has_admin));
                    }
                },
                // The broker does not answer, so more requests would fail too.
                Err(_) => return,
            }
        }
    }

    /// Without this, a marker after the last message would count as unread.
    fn skip_markers(&self) {
        let Ok(positions) = self.consumer.position() else {
            return;
        };
        for (key, position) in positions.to_topic_map() {
            if let Offset::Offset(position) = position {
                self.assignment.skip_to(&key, position);
            }
        }
    }

    /// Whether there is room for more than this number of messages.
    fn has_room(&self, messages: usize) -> bool {
        self.assignment.has_room(self.prefetch - messages)
    }

    /// Waits for room until a timeout. Returns whether there is room.
    ///
    /// If each finished message made room for the next one, the thread would wake up for each.
    async fn wait_for_room(&self) -> bool {
        self.has_room(0)
            || self.room_within(MORE_ROOM_TIMEOUT, self.prefetch / 4).await
            || self.room_within(ROOM_TIMEOUT, 0).await
    }

    /// Waits until there is room for more than this number of messages, or the subscription has ended.
    /// Returns `false` after the timeout.
    async fn room_within(&self, timeout: Duration, messages: usize) -> bool {
        let deadline = Instant::now() + timeout;
        while !self.has_room(messages) && !self.assignment.has_ended() {
            let changed = timeout_at(deadline, self.assignment.changed());
            if changed.await.is_err() {
                return false;
            }
        }
        true
    }

    /// Receives a message, and others that are fetched already.
    ///
    /// The subscription is notified once for all of them, because a notification can wake a thread.
    fn receive_fetched<'a>(&'a self, first: KafkaResult<BorrowedMessage<'a>>) {
        let mut next = Some(first);
        let mut count = 0;
        while let Some(received) = next {
            match received {
                Ok(message) => self.receive(&message),
                Err(error) => {
                    self.handle_error(&error);
                    break;
                }
            }
            count += 1;
            next = match count < BATCH_SIZE && self.has_room(0) {
                true => self.consumer.recv().now_or_never(),
                false => None,
            };
        }
        self.assignment.notify_subscription();
    }

    fn receive(&self, message: &BorrowedMessage<'_>) {
        let key = (message.topic().to_owned(), message.partition());
        let checkpoint = Checkpoint {
            offset: message.offset(),
            time: message.timestamp().to_millis().unwrap_or_default(),
        };
        let Some(tag) = self.assignment.start_delivery(key, checkpoint) else {
            return;
        };
        let raw = record::read(message);
        let decoded = if lost_ends::is_marker(&raw) {
            self.assignment.report_gap(&tag.key, None);
            None
        } else {
            // No lock is held, because a mapping is user code.
            let position = || format!("{}/{}", message.partition(), message.offset());
            self.decoder.decode_view(raw, position)
        };
        self.assignment.deliver(tag, decoded);
    }

    /// Seeks back to messages that were not acknowledged.
    fn seek(&self) {
        for (key, offset) in self.assignment.pending_seeks() {
            let (topic, partition) = &key;
            let offset = Offset::Offset(offset);
            match self.consumer.seek(topic, *partition, offset, SEEK_TIMEOUT) {
                Ok(()) => self.assignment.finish_seek(&key),
                // The next subscription starts there.
                Err(error) => self.assignment.fail(BrokerError::new("seeking", error)),
            }
        }
    }

    /// If the commit fails, [`Assignment::check_commits`] requests another one.
    fn commit(&self, mode: CommitMode) {
        let positions = self.assignment.uncommitted();
        if positions.is_empty() {
            return;
        }
        let committed = self.consumer.commit(&list_of(&positions), mode);
        if let Err(error) = committed {
            debug!(%error, "can't commit offsets");
        }
    }

    /// Pauses or resumes all partitions. Returns whether that succeeded.
    fn pause(&self, is_to_pause: bool) -> bool {
        let done = self
            .consumer
            .assignment()
            .and_then(|all| match is_to_pause {
                true => self.consumer.pause(&all),
                false => self.consumer.resume(&all),
            });
        if let Err(error) = &done {
            debug!(%error, is_to_pause, "can't pause or resume partitions");
        }
        done.is_ok()
    }

    /// Wakes librdkafka's broker threads with a request to each leader. After resuming, they would sleep for up to a
    /// second. It runs in another thread, so that a silent leader does not block the member.
    fn wake_fetchers(&self) -> JoinHandle<KafkaResult<()>> {
        let (consumer, timeout) = (Arc::clone(&self.consumer), self.fetch_timeout);
        spawn_blocking(move || {
            let mut all = consumer.assignment()?;
            all.set_all_offsets(Offset::End)?;
            consumer.offsets_for_times(all, timeout).map(drop)
        })
    }

    /// Ends the subscription for errors that librdkafka does not recover from, and records the others.
    fn handle_error(&self, error: &KafkaError) {
        let context = self.consumer.context();
        let fail = |text: String| {
            let error = BrokerError::new("receiving", text);
            self.assignment.fail(error);
        };
        let reason = || {
            context
                .connection_error()
                .unwrap_or_else(|| error.to_string())
        };
        let code = match error {
            KafkaError::MessageConsumptionFatal(_) => return fail(context.explain(error)),
            other => other.rdkafka_error_code(),
        };
        match code {
            Some(RDKafkaErrorCode::UnknownTopic | RDKafkaErrorCode::UnknownTopicOrPartition) => {
                // Only the text names the topic.
                let text = context.connection_error().unwrap_or_default();
                let is_named = |topic: &&String| {
                    let topic = context.without_password(topic);
                    // A partition follows in brackets, if the error is about one.
                    let mut parts = text.split(": ").filter_map(|part| part.split(' ').next());
                    parts.any(|part| part == topic)
                };
                if let Some(topic) = self.foreign.iter().find(is_named) {
                    warn!(
                        topic,
                        "a foreign topic is missing; it will be read when it exists"
                    );
                } else if self.unreadable.topics().iter().any(|it| is_named(&it)) {
                    debug!(text, "a topic is still missing");
                } else if let Some(topic) = self.own.iter().find(is_named) {
                    self.assignment.forget(topic);
                    fail(topology::missing_text(topic, !context.has_tokens()));
                } else {
                    fail(context.explain(error));
                }
            }
            Some(
                RDKafkaErrorCode::TopicAuthorizationFailed
                | RDKafkaErrorCode::GroupAuthorizationFailed
                | RDKafkaErrorCode::ClusterAuthorizationFailed
                | RDKafkaErrorCode::InconsistentGroupProtocol
                | RDKafkaErrorCode::InvalidGroupId,
            ) => fail(context.explain(error)),
            Some(RDKafkaErrorCode::InvalidSessionTimeout) => {
                self.needs_long_session.store(true, Ordering::Relaxed);
                fail(format!(
                    "{error}; `session.timeout.ms` must be between the broker's `group.min.session.timeout.ms` \
                     and `group.max.session.timeout.ms`"
                ));
            }
            // librdkafka would continue after these messages.
            Some(RDKafkaErrorCode::BadMessage | RDKafkaErrorCode::NotImplemented)
                if is_corrupt(&reason()) =>
            {
                fail(format!("{}; repair the partition at the broker", reason()));
            }
            Some(RDKafkaErrorCode::AllBrokersDown) => {
                let cause = reason();
                warn!(cause, "no Kafka broker answers; reconnecting");
                let text = format!("no Kafka broker answers: {cause}");
                self.assignment.set_connection_error(Some(text));
            }
            // A cluster works without one broker. The statistics show whether the member needs this one.
            Some(
                RDKafkaErrorCode::BrokerTransportFailure
                | RDKafkaErrorCode::Resolve
                | RDKafkaErrorCode::OperationTimedOut
                | RDKafkaErrorCode::SSL
                | RDKafkaErrorCode::Authentication,
            ) => debug!(%error, "librdkafka reconnects"),
            _ => {
                let problem = format!("can't receive from Kafka: {}", reason());
                self.assignment
                    .problems
                    .observe(Activity::Receiving, Some(problem));
            }
        }
    }
}

/// Whether the text of an error says that stored messages are corrupt.
fn is_corrupt(reason: &str) -> bool {
    reason.contains("failed CRC32") || reason.contains("MagicByte")
}

/// Converts positions for librdkafka.
pub(super) fn list_of(positions: &[(TopicPartition, Position)]) -> TopicPartitionList {
    let mut list = TopicPartitionList::with_capacity(positions.len());
    for ((topic, partition), position) in positions {
        let mut element = list.add_partition(topic, *partition);
        // Only a negative offset is invalid, and librdkafka commits none for such a partition.
        let _ = element.set_offset(Offset::Offset(position.offset));
        if let Some(checkpoint) = position.checkpoint {
            element.set_metadata(checkpoint.metadata());
        }
    }
    list
}
