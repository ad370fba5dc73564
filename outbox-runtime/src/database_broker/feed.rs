//! Passes the events of one partition from a reader to a subscription, and the acknowledgements back. It has no I/O.
//!
//! The inbox subscribes to each of its 16 partitions, but a query for each would read the outbox 16 times. So one reader
//! serves all of them, and puts each row into the queue of its partition. A feed is that queue, with the state that the
//! reader's task and the subscription's task share.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, MutexGuard};

use async_trait::async_trait;
use sha2::{Digest, Sha256};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::earlier_events::EarlierEvents;
use super::separation::room_of_feed;
use crate::broker::audience::{Audience, SubscribingInbox};
use crate::broker::{Acknowledge, BrokerError, Delivery, POSITION_HEADER, StreamOffset};
use crate::domain::{Message, MessageId, Metadata, Shard};
use crate::lock::lock;
use crate::log_reader::Memory;
use crate::service::Service;
use crate::store::{Ahead, Cohort, LogContent, LogRow, PartitionRow, Unreadable};

const LANE_HASHER: BuildHasherDefault<DefaultHasher> = BuildHasherDefault::new();

pub(super) struct Feed {
    pub(super) wanted: Wanted,
    /// Wakes the subscription.
    ready: Arc<Notify>,
    /// Cancelled when it leaves the phase `TakingOver`.
    taken_over: CancellationToken,
    /// Wakes the reader.
    reader: Arc<Notify>,
    state: Mutex<State>,
}

/// What a subscription asks of a reader.
pub(super) struct Wanted {
    pub(super) partition: i16,
    pub(super) event_types: BTreeSet<String>,
    /// Without it, the consumers are unknown, and their own positions are ignored.
    pub(super) inbox: Option<Arc<SubscribingInbox>>,
    /// Maximum number of unacknowledged messages.
    pub(super) prefetch: usize,
    pub(super) role: Role,
    /// Has a token for each open feed of a cohort.
    pub(super) cohort_feeds: TaskTracker,
}

/// For whom a feed is. The others have the feed of their group, with which they must catch up.
pub(super) enum Role {
    Group,
    History(Arc<Feed>),
    /// Consumers with a backlog. The group's reader stores their position.
    Behind(Arc<Feed>, Arc<Cohort>),
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    TakingOver,
    Refused(String),
    /// The history has ended before.
    Joined,
    Open,
    /// Nothing more is delivered. The next subscription continues at the stored position.
    Ended,
}

#[derive(Default)]
pub(super) struct State {
    pub(super) phase: Phase,
    /// Whether the subscription is gone.
    pub(super) is_closed: bool,
    pub(super) problem: Option<String>,
    /// Whether events were missing at the takeover.
    pub(super) has_gap: bool,
    pub(super) earlier: Option<Arc<EarlierEvents>>,
    pub(super) epoch: i64,
    /// All events up to it are acknowledged.
    pub(super) position: i64,
    /// For the group: the positions of all consumers. The readers of those that are behind update theirs.
    pub(super) ahead: Ahead,
    /// The events that the reader has not yet taken as finished.
    pub(super) acknowledged: Vec<(Shard, i64)>,
    queue: VecDeque<Event>,
    /// The event types of the delivered events, by their ids.
    unacknowledged: BTreeMap<i64, String>,
    /// The size of the queued and the unacknowledged events.
    bytes: usize,
    unacknowledged_bytes: usize,
    /// For a cohort: the number of unacknowledged events of each ordering key, by its hash.
    lanes: BTreeMap<u64, usize>,
    /// For a cohort: the subscription is woken when this number of lanes is left. Waking it for each free one would slow
    /// down fast handlers.
    refill_at: usize,
}

struct Event {
    shard: Shard,
    id: i64,
    message: Box<Message>,
    decode_error: Option<String>,
}

impl State {
    pub(super) fn held(&self) -> Memory {
        Memory {
            messages: self.queue.len() + self.unacknowledged.len(),
            bytes: self.bytes,
        }
    }

    /// Whether events wait for an open subscription.
    pub(super) fn has_events(&self) -> bool {
        self.held().messages > 0 && !self.is_closed
    }

    pub(super) fn has_queue(&self) -> bool {
        !self.queue.is_empty()
    }

    /// The types of the unfinished events, the oldest first.
    pub(super) fn waiting_types(&self) -> impl Iterator<Item = &String> {
        let queued = self.queue.iter();
        let queued = queued.map(|event| &event.message.metadata.event_type);
        self.unacknowledged.values().chain(queued)
    }
}

impl Feed {
    pub(super) fn new(wanted: Wanted, ready: Arc<Notify>, reader: Arc<Notify>) -> Self {
        Self {
            wanted,
            ready,
            taken_over: CancellationToken::new(),
            reader,
            state: Mutex::default(),
        }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    pub(super) fn enter(&self, phase: Phase) {
        self.state().phase = phase;
        self.taken_over.cancel();
        self.ready.notify_one();
    }

    /// Waits until the reader has answered. The error is the reason of a refusal.
    pub(super) async fn taken_over(&self) -> Result<(), String> {
        self.taken_over.cancelled().await;
        match &self.state().phase {
            Phase::Refused(reason) => Err(reason.clone()),
            _ => Ok(()),
        }
    }

    /// Queues a row of the outbox of `service`. Returns `false` if the subscription does not want it.
    pub(super) fn push(&self, row: LogRow, service: &Service) -> bool {
        let wants = |name: &String| self.wanted.event_types.contains(name) && self.is_for_it(name);
        let is_behind = matches!(self.wanted.role, Role::Behind(..));
        let (message, decode_error) = match row.content {
            LogContent::Message(message) if wants(&message.metadata.event_type) => (message, None),
            // The front may not even fetch the types of a backlog, so its cohort must report an invalid row.
            LogContent::Unreadable(unreadable)
                if unreadable.event_type.as_ref().map_or(!is_behind, wants) =>
            {
                let reason = format!(
                    "row {} of the outbox of `{}`: {}",
                    row.id,
                    service.name(),
                    unreadable.reason
                );
                (
                    Box::new(placeholder(service, row.id, *unreadable)),
                    Some(reason),
                )
            }
            _ => return false,
        };
        let mut state = self.state();
        if state.queue.is_empty() {
            self.ready.notify_one();
        }
        state.bytes += message.bytes();
        state.queue.push_back(Event {
            shard: row.shard,
            id: row.id,
            message,
            decode_error,
        });
        true
    }

    /// Whether an event type has a consumer here. A consumer can be newer than the subscription, so the list is asked each time.
    pub(super) fn is_for_it(&self, event_type: &str) -> bool {
        let (Some(inbox), state) = (&self.wanted.inbox, self.state()) else {
            return true;
        };
        let any = |condition: &dyn Fn(&str) -> bool| inbox.consumers.any_of(event_type, condition);
        match &self.wanted.role {
            Role::Group if state.ahead.is_apart() => {
                any(&|one| !state.ahead.behind.contains_key(one))
            }
            Role::Behind(_, cohort) => any(&|one| cohort.contains(one)),
            _ => true,
        }
    }

    /// For a cohort: copies what its group has found at the takeover.
    pub(super) fn row_behind(&self) -> Option<PartitionRow> {
        let Role::Behind(group, cohort) = &self.wanted.role else {
            return None;
        };
        let (ahead, earlier) = {
            let group = group.state();
            (group.ahead.clone(), group.earlier.clone())
        };
        self.state().earlier = earlier;
        let position = cohort.iter().map(|one| ahead.position_of(one)).min()?;
        let mut own = Ahead::together(ahead.epoch, position);
        own.raise_anchor(ahead.anchor());
        Some(PartitionRow {
            partition: self.wanted.partition,
            epoch: ahead.epoch,
            position,
            ahead: own,
            ..PartitionRow::default()
        })
    }

    /// The position up to which the timeouts of sagas have no event to wait for, if consumers are apart. Timeouts read
    /// the position of their saga only in the own outbox.
    pub(super) fn position_for_timeouts(&self, is_foreign: bool) -> Option<i64> {
        let (consumers, ahead) = (&self.wanted.inbox.as_ref()?.consumers, &self.state().ahead);
        let sagas = ahead
            .behind
            .iter()
            .filter(|one| is_foreign && consumers.is_saga(one.0));
        (ahead.is_apart()).then(|| sagas.map(|one| *one.1).fold(ahead.front, i64::min))
    }

    /// Takes the next event, unless too many are unacknowledged.
    pub(super) fn pop(self: &Arc<Self>, audience: &Arc<Audience>) -> Option<Delivery> {
        let mut state = self.state();
        if state.phase != Phase::Open || state.unacknowledged.len() >= self.wanted.prefetch {
            return None;
        }
        // A cohort delivers only what fits into its part of the inbox's prefetch. Otherwise, the subscription would wait for
        // room with this event in hand, and the events of the front would wait behind it.
        let mut lane = None;
        if let (Role::Behind(..), Some(inbox)) = (&self.wanted.role, &self.wanted.inbox) {
            let event = &state.queue.front()?.message.metadata;
            let aggregate = event.aggregate.as_ref();
            let key = aggregate.map(|one| (&one.aggregate_type, &one.aggregate_id));
            let key = LANE_HASHER.hash_one(key.ok_or(event.message_id));
            let room = room_of_feed(inbox.prefetch, self.wanted.cohort_feeds.len());
            state.refill_at = room.messages / 2;
            let has_lane = state.lanes.len() < room.messages || state.lanes.contains_key(&key);
            if !has_lane || state.unacknowledged_bytes >= room.bytes {
                return None;
            }
            *state.lanes.entry(*lane.insert(key)).or_default() += 1;
        }
        let event = state.queue.pop_front()?;
        let bytes = event.message.bytes();
        let event_type = event.message.metadata.event_type.clone();
        state.unacknowledged.insert(event.id, event_type);
        state.unacknowledged_bytes += bytes;
        let earlier = state.earlier.as_ref();
        let fewer =
            earlier.and_then(|one| one.audience(event.id, &event.message.metadata, audience));
        let answer = Answer {
            feed: Arc::clone(self),
            row: Some((event.shard, event.id)),
            bytes,
            lane,
            audience: fewer.map_or_else(|| Arc::clone(audience), Arc::new),
        };
        let mut delivery = Delivery::new(*event.message, answer);
        // The commit publishes an event. Old events that are read on purpose would count as delayed.
        let metadata = &delivery.message.metadata;
        let is_old = audience.is_history() || metadata.republished_for().is_some();
        delivery.published_at =
            (!is_old && event.decode_error.is_none()).then_some(metadata.occurred_at);
        delivery.decode_error = event.decode_error;
        Some(delivery)
    }
}

/// The subscription's end of a feed. Dropping it makes the reader store the position and leave the partition.
pub(super) struct OpenFeed(pub(super) Arc<Feed>);

impl Drop for OpenFeed {
    fn drop(&mut self) {
        self.0.state().is_closed = true;
        self.0.reader.notify_one();
    }
}

struct Answer {
    feed: Arc<Feed>,
    /// `None` once it is acknowledged.
    row: Option<(Shard, i64)>,
    bytes: usize,
    /// Its key in [`State::lanes`].
    lane: Option<u64>,
    audience: Arc<Audience>,
}

#[async_trait]
impl Acknowledge for Answer {
    async fn ack(mut self: Box<Self>) -> Result<(), BrokerError> {
        let (row, feed) = (self.row.take(), &self.feed);
        let mut state = feed.state();
        if state.acknowledged.is_empty() {
            feed.reader.notify_one();
        }
        if let Some(key) = &self.lane
            && let Some(events) = state.lanes.get_mut(key)
        {
            *events -= 1;
            if *events == 0 {
                state.lanes.remove(key);
            }
        }
        let can_refill = self.lane.is_some() && state.lanes.len() <= state.refill_at;
        if can_refill || state.unacknowledged.len() >= feed.wanted.prefetch {
            feed.ready.notify_one();
        }
        state.unacknowledged_bytes -= self.bytes;
        state.acknowledged.extend(row);
        row.and_then(|(_, id)| state.unacknowledged.remove(&id));
        state.bytes -= self.bytes;
        Ok(())
    }

    /// A filled gap has a lower id than acknowledged rows, so ids don't show a replay.
    fn stream_offset(&self) -> Option<&StreamOffset> {
        Some(const { &StreamOffset::NOT_STORED })
    }

    fn __audience(&self) -> Option<&Arc<Audience>> {
        Some(&self.audience)
    }
}

impl Drop for Answer {
    fn drop(&mut self) {
        if self.row.is_some() {
            self.feed.enter(Phase::Ended);
        }
    }
}

/// Stands for an invalid row in its dead letter. Each delivery has the same id.
fn placeholder(service: &Service, id: i64, row: Unreadable) -> Message {
    let (now, service) = (service.clock.now(), service.name());
    let hash = Sha256::digest(format!("{service} {id} {}", row.reason));
    let bytes = hash.first_chunk().copied().unwrap_or_default();
    let message_id = MessageId::from_uuid(uuid::Builder::from_custom_bytes(bytes).into_uuid());
    Message {
        metadata: Metadata {
            message_id,
            event_type: row.event_type.unwrap_or_else(|| "malformed".to_owned()),
            schema_version: 1,
            aggregate: row.aggregate,
            correlation_id: message_id.to_string(),
            causation_id: None,
            producer: service.to_owned(),
            occurred_at: now.into(),
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::from([(POSITION_HEADER.to_owned(), id.to_string())]),
        },
        payload: String::new(),
    }
}
