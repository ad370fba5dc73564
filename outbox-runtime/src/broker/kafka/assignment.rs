//! The partitions that are assigned to a member, with their unfinished messages.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};

use tokio::sync::Notify;

use super::checkpoint::{Checkpoint, FirstMessage, Position};
use super::offsets::OffsetTracker;
use super::problems::Problems;
use crate::broker::adapter::Gaps;
use crate::broker::cloud_events::Decoded;
use crate::broker::{BrokerError, Gap};
use crate::lock::lock;

/// A topic and one of its partitions.
pub(super) type TopicPartition = (String, i32);

/// Identifies a delivery. It is valid until its partition is revoked or read again from an earlier
/// message, which starts another epoch.
#[derive(Debug, Clone)]
pub(super) struct DeliveryTag {
    pub(super) key: TopicPartition,
    pub(super) message: Checkpoint,
    epoch: u64,
}

/// A message that [`Assignment::next`] will return.
pub(super) struct BufferedMessage {
    pub(super) tag: DeliveryTag,
    pub(super) decoded: Decoded,
}

/// The state that the member's thread, the subscription and the acknowledgements share.
#[derive(Default)]
pub(super) struct Assignment {
    state: Mutex<State>,
    /// Notifies the subscription of new messages and of the end.
    arrived: Notify,
    /// Notifies the member's thread if it has something to do.
    changed: Notify,
    /// Notified at the end of each rebalance, even if this member gets no partition.
    pub(super) rebalances: Arc<Notify>,
    pub(super) gaps: Gaps,
    pub(super) problems: Problems,
}

#[derive(Default)]
struct State {
    partitions: HashMap<TopicPartition, Partition>,
    buffer: VecDeque<BufferedMessage>,
    /// The member's thread waits until fewer messages than this are unfinished. `None`: it does not wait.
    awaited_limit: Option<usize>,
    last_epoch: u64,
    /// Whether the member has its partitions, and no rebalance is running.
    is_settled: bool,
    has_ended: bool,
    /// The error that ended the subscription. It is returned once.
    error: Option<BrokerError>,
    /// Why no broker responds.
    connection_error: Option<String>,
}

#[derive(Default)]
struct Partition {
    epoch: u64,
    offsets: OffsetTracker,
    /// Whether the client has to seek back to a message that was not acknowledged.
    must_seek: bool,
    /// The position of the last commit, which may have failed.
    committed: Option<Position>,
    /// The offset that the broker had confirmed at the last check, if it was not the position.
    lagging_at: Option<i64>,
    /// The committed position at whose checkpoint the client has started, until the first message arrives.
    unverified: Option<Position>,
    /// The offset at which the client wanted to read, although the broker did not have it.
    missing: Option<i64>,
}

/// The methods for the subscription.
impl Assignment {
    /// The next message, or `None` after the end.
    ///
    /// # Cancel safety
    /// A cancelled call loses no message.
    pub(super) async fn next(&self) -> Result<Option<BufferedMessage>, BrokerError> {
        loop {
            let arrived = self.arrived.notified();
            {
                let mut state = self.lock();
                if state.has_ended {
                    return state.error.take().map_or(Ok(None), Err);
                }
                if let Some(buffered) = state.buffer.pop_front() {
                    return Ok(Some(buffered));
                }
            }
            arrived.await;
        }
    }

    /// Finishes a message. Returns whether its delivery is still valid.
    pub(super) fn finish(&self, tag: &DeliveryTag) -> bool {
        let mut state = self.lock();
        let Some(partition) = state.partition(tag) else {
            return false;
        };
        let had_uncommitted = partition.uncommitted().is_some();
        let is_finished = partition.offsets.finish(tag.message.offset);
        let must_commit = !had_uncommitted && partition.uncommitted().is_some();
        let limit = state.awaited_limit;
        let has_room = limit.is_some_and(|limit| state.unfinished() < limit);
        drop(state);
        // A notification can wake the thread.
        if must_commit || has_room {
            self.changed.notify_one();
        }
        is_finished
    }

    /// Requests redelivery of a message, and of all later ones in its partition.
    pub(super) fn redeliver(&self, tag: &DeliveryTag) {
        let mut state = self.lock();
        let epoch = state.new_epoch();
        let Some(partition) = state.partition(tag) else {
            return;
        };
        if !partition.offsets.rewind(tag.message.offset) {
            return;
        }
        partition.epoch = epoch;
        partition.must_seek = true;
        state.clear_buffer(&tag.key);
        drop(state);
        self.changed.notify_one();
    }

    /// Why no broker responds.
    pub(super) fn connection_error(&self) -> Option<String> {
        self.lock().connection_error.clone()
    }
}

/// The methods for the member's thread.
impl Assignment {
    /// Ends the subscription with an error, unless it has ended.
    pub(super) fn fail(&self, error: BrokerError) {
        self.end(Some(error));
    }

    pub(super) fn set_connection_error(&self, error: Option<String>) {
        self.lock().connection_error = error;
    }

    pub(super) fn has_ended(&self) -> bool {
        self.lock().has_ended
    }

    /// Whether the member has its partitions, and no rebalance is running.
    pub(super) fn is_settled(&self) -> bool {
        self.lock().is_settled
    }

    pub(super) fn assign(&self, keys: impl IntoIterator<Item = TopicPartition>) {
        let mut state = self.lock();
        state.is_settled = true;
        self.rebalances.notify_one();
        for key in keys {
            state.start(key, None);
        }
    }

    /// Records that the client starts to read an assigned partition at the checkpoint of this position.
    pub(super) fn verify(&self, key: &TopicPartition, committed: Position) {
        if let Some(partition) = self.lock().partitions.get_mut(key) {
            partition.offsets = OffsetTracker::starting_at(committed);
            (partition.committed, partition.unverified) = (Some(committed), Some(committed));
        }
    }

    /// Reads the partitions of a topic from the start, because it was deleted and created again.
    pub(super) fn restart(&self, topic: &str) {
        let mut state = self.lock();
        let all = state.partitions.keys();
        let of_topic: Vec<_> = all.filter(|key| key.0 == topic).cloned().collect();
        for key in of_topic {
            state.start(key, Some(Position::START));
        }
        drop(state);
        self.changed.notify_one();
    }

    /// Records that the broker does not have the next message of a partition. Either it has removed it, and the client
    /// continues at a later one, or the topic was created again. The next message shows which.
    pub(super) fn out_of_range(&self, key: &TopicPartition, offset: i64) {
        if let Some(partition) = self.lock().partitions.get_mut(key)
            // Reading again from offset 0 is no gap, even if retention has removed the first messages.
            && partition.offsets.position() != Some(Position::START)
        {
            // The checkpoint was handled, so a gap can only begin after it.
            let committed = partition.unverified.map(|position| position.offset);
            partition.missing = Some(committed.unwrap_or(offset));
        }
    }

    /// Removes the partitions of a deleted topic. If it is created again, the old offsets must not be
    /// committed.
    pub(super) fn forget(&self, topic: &str) {
        let mut state = self.lock();
        state.partitions.retain(|(name, _), _| name != topic);
        state.buffer.retain(|buffered| buffered.tag.key.0 != topic);
    }

    /// Removes revoked partitions. Returns the offsets to commit.
    pub(super) fn revoke(
        &self,
        keys: impl IntoIterator<Item = TopicPartition>,
    ) -> Vec<(TopicPartition, Position)> {
        let mut state = self.lock();
        state.is_settled = false;
        let mut positions = Vec::new();
        for key in keys {
            state.clear_buffer(&key);
            let partition = state.partitions.remove(&key);
            if let Some(position) = partition.and_then(|partition| partition.offsets.position()) {
                positions.push((key, position));
            }
        }
        positions
    }

    /// Starts the delivery of a received message. Returns `None` if it is finished, or if its partition was revoked or
    /// will be read again from an earlier message.
    pub(super) fn start_delivery(
        &self,
        key: TopicPartition,
        message: Checkpoint,
    ) -> Option<DeliveryTag> {
        let (mut state, offset) = (self.lock(), message.offset);
        let partition = state.partitions.get_mut(&key)?;
        if partition.must_seek {
            return None;
        }
        match partition.unverified.take().map(|it| it.judge(message)) {
            Some(FirstMessage::Finished) => return None,
            Some(FirstMessage::AfterLoss) => {
                self.report_gap(&key, None);
                // Nothing shows where the new messages begin.
                state.start(key, Some(Position::START));
                return None;
            }
            Some(FirstMessage::New) | None => {}
        }
        if partition.offsets.is_behind(offset) {
            // The partition has lost its end, or the topic was deleted and created again.
            state.start(key.clone(), None);
        } else if let Some(missing) = partition.missing.take_if(|missing| offset >= *missing)
            && offset > missing + 1
        {
            // A single missing offset may be the marker at the end of a transaction, which is never delivered.
            self.report_gap(&key, u64::try_from(offset - missing).ok());
        }
        let epoch = state.partitions.get(&key)?.epoch;
        Some(DeliveryTag {
            key,
            message,
            epoch,
        })
    }

    pub(super) fn report_gap(&self, (topic, partition): &TopicPartition, messages: Option<u64>) {
        self.gaps.insert(Gap {
            topic: topic.clone(),
            partition: u32::try_from(*partition).ok(),
            messages,
        });
    }

    /// Delivers a message. `None`: the subscription does not want it. Call
    /// [`notify_subscription`](Self::notify_subscription) afterwards.
    pub(super) fn deliver(&self, tag: DeliveryTag, decoded: Option<Decoded>) {
        let mut state = self.lock();
        let Some(partition) = state.partition(&tag) else {
            return;
        };
        match decoded {
            None => partition.offsets.skip(tag.message),
            Some(decoded) => {
                partition.offsets.start(tag.message);
                state.buffer.push_back(BufferedMessage { tag, decoded });
            }
        }
    }

    /// Skips the offsets before the client's position that it has not returned: markers of transactions, and aborted
    /// messages.
    pub(super) fn skip_to(&self, key: &TopicPartition, position: i64) {
        if let Some(partition) = self.lock().partitions.get_mut(key)
            && !partition.must_seek
            && partition.missing.is_none()
            && partition.unverified.is_none()
        {
            partition.offsets.skip_to(position);
        }
    }

    /// Notifies the subscription if it has messages.
    pub(super) fn notify_subscription(&self) {
        let has_messages = !self.lock().buffer.is_empty();
        if has_messages {
            self.arrived.notify_one();
        }
    }

    /// The partitions that the client has to seek, with the offsets.
    pub(super) fn pending_seeks(&self) -> Vec<(TopicPartition, i64)> {
        let state = self.lock();
        let seeks = state.partitions.iter().filter(|(_, it)| it.must_seek);
        seeks
            .filter_map(|(key, it)| Some((key.clone(), it.offsets.position()?.offset)))
            .collect()
    }

    /// Records that the client has finished a seek.
    pub(super) fn finish_seek(&self, key: &TopicPartition) {
        if let Some(partition) = self.lock().partitions.get_mut(key) {
            partition.must_seek = false;
        }
    }

    /// The offsets to commit.
    pub(super) fn uncommitted(&self) -> Vec<(TopicPartition, Position)> {
        let mut state = self.lock();
        let mut positions = Vec::new();
        for (key, partition) in &mut state.partitions {
            if let Some(position) = partition.uncommitted() {
                partition.committed = Some(position);
                positions.push((key.clone(), position));
            }
        }
        positions
    }

    /// Whether there are offsets to commit.
    pub(super) fn has_uncommitted(&self) -> bool {
        let state = self.lock();
        let mut partitions = state.partitions.values();
        partitions.any(|partition| partition.uncommitted().is_some())
    }

    /// Requests another commit for each partition whose position is not the offset that the broker has `confirmed`.
    /// Returns whether such a partition has made no progress since the last check.
    pub(super) fn check_commits(&self, confirmed: impl Fn(&TopicPartition) -> Option<i64>) -> bool {
        let mut is_stuck = false;
        for (key, partition) in &mut self.lock().partitions {
            let position = partition.offsets.position();
            let lagging_at = position.and_then(|it| confirmed(key).filter(|at| *at != it.offset));
            if lagging_at.is_some() {
                partition.committed = None;
                // A commit may be in flight, so one check shows no failure.
                is_stuck |= lagging_at == partition.lagging_at;
            }
            partition.lagging_at = lagging_at;
        }
        self.changed.notify_one();
        is_stuck
    }

    /// Whether fewer messages than the limit are unfinished. If not, [`changed`](Self::changed) returns
    /// when that is the case.
    pub(super) fn has_room(&self, limit: usize) -> bool {
        let mut state = self.lock();
        let has_room = state.unfinished() < limit;
        state.awaited_limit = (!has_room).then_some(limit);
        has_room
    }

    /// Waits until there is room, an offset to commit or a partition to seek, or the subscription has
    /// ended.
    ///
    /// # Cancel safety
    /// A cancelled call misses no change.
    pub(super) async fn changed(&self) {
        self.changed.notified().await;
    }

    /// Ends the subscription, unless it has ended.
    pub(super) fn end(&self, error: Option<BrokerError>) {
        let mut state = self.lock();
        if !state.has_ended {
            state.has_ended = true;
            state.error = error;
        }
        state.buffer.clear();
        drop(state);
        self.arrived.notify_one();
        self.changed.notify_one();
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }
}

impl Partition {
    /// The offset to commit, if it differs from the last one.
    fn uncommitted(&self) -> Option<Position> {
        let position = self.offsets.position();
        position.filter(|_| position != self.committed)
    }
}

impl State {
    /// Starts to read a partition in a new epoch. With a position, the client has to seek there first.
    fn start(&mut self, key: TopicPartition, position: Option<Position>) {
        let partition = Partition {
            epoch: self.new_epoch(),
            offsets: position.map_or_else(OffsetTracker::default, OffsetTracker::starting_at),
            must_seek: position.is_some(),
            ..Partition::default()
        };
        self.clear_buffer(&key);
        self.partitions.insert(key, partition);
    }

    /// The number of unfinished messages.
    fn unfinished(&self) -> usize {
        let partitions = self.partitions.values();
        partitions.map(|partition| partition.offsets.len()).sum()
    }

    fn new_epoch(&mut self) -> u64 {
        self.last_epoch += 1;
        self.last_epoch
    }

    /// The partition of a delivery that is still valid.
    fn partition(&mut self, tag: &DeliveryTag) -> Option<&mut Partition> {
        let partition = self.partitions.get_mut(&tag.key);
        partition.filter(|partition| partition.epoch == tag.epoch)
    }

    fn clear_buffer(&mut self, key: &TopicPartition) {
        self.buffer.retain(|buffered| buffered.tag.key != *key);
    }
}

#[cfg(test)]
mod tests;
