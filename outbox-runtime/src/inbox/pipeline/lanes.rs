//! Keeps the order of each aggregate, while different aggregates are handled at the same time.
//!
//! One task for each message would reorder an aggregate's events, and one task for all would let a slow handler stop
//! everything. So each aggregate has a *lane*: a queue whose messages run one after another.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use time::OffsetDateTime;
use tokio::sync::OwnedSemaphorePermit;
use tokio_util::sync::CancellationToken;
use tokio_util::task::task_tracker::TaskTrackerToken;

use crate::broker::audience::Audience;
use crate::broker::{Acknowledge, BrokerError, Delivery};
use crate::domain::{Message, MessageId};
use crate::inbox::attempt::Item;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::PrefetchSlot;
use crate::lock::lock;
use crate::policy::backlog::EventCounts;

/// The ordering key of a lane, and its consumers if they have a backlog. Those have lanes of their own, because the
/// others would wait in a common one.
type Key = ((String, String), Option<Arc<BTreeSet<String>>>);

/// Identifies a message in a lane. A republished event has the id of the original but other consumers, so it also
/// has its run. For the same reason, it has its audience.
///
/// It also has the token that withdraws it. A delivery of the next subscription must keep its own place in the lane.
/// Otherwise, it would be skipped when the former subscription is withdrawn, and the later messages would overtake it.
#[derive(PartialEq, Eq)]
struct Identity(
    MessageId,
    Option<String>,
    Option<Arc<Audience>>,
    CancellationToken,
);

/// The open lanes. If a message is redelivered while it is in its lane, all its deliveries are acknowledged together.
///
/// A lane uses one prefetch slot, however many messages wait in it. Otherwise a handler that hangs could use up all
/// slots with the later messages of its aggregate, and stop the other lanes. The size of all messages is limited.
#[derive(Default)]
pub(super) struct Lanes {
    open: Mutex<HashMap<Key, Lane>>,
    /// The messages that have left since the last [`count`](Self::count).
    finished: AtomicUsize,
}

struct Lane {
    current: Identity,
    arrival: Option<Arrival>,
    /// Redeliveries of the current message.
    redelivered: Vec<PendingAck>,
    waiting: VecDeque<ReceivedMessage>,
}

/// The event type and the times of a message, from which its delay follows.
#[derive(Clone)]
pub(crate) struct Arrival {
    pub(crate) event_type: String,
    /// `None` for a republished event, which has the time of its original.
    pub(crate) occurred_at: Option<OffsetDateTime>,
    pub(crate) published_at: Option<OffsetDateTime>,
    pub(crate) audience: Option<Arc<Audience>>,
}

/// A message that is not acknowledged yet.
pub(super) struct ReceivedMessage {
    pub(super) message: Message,
    /// When the message was published, if the broker stores it.
    pub(super) published_at: Option<OffsetDateTime>,
    /// Why the message could not be decoded; `None` if it could.
    pub(super) decode_error: Option<String>,
    /// Whether the message is parked without an attempt, because the broker may drop it after a crash.
    pub(super) is_near_delivery_limit: bool,
    /// Which consumers get it; `None` for all.
    pub(super) audience: Option<Arc<Audience>>,
    /// See `subscription/reader.rs`.
    pub(super) withdrawn: CancellationToken,
    /// The number of its handlers that have finished with it, in their order. Only batches finish them separately.
    pub(super) finished_handlers: usize,
    /// The deliveries to acknowledge.
    pub(super) deliveries: Vec<PendingAck>,
}

impl ReceivedMessage {
    fn key(&self) -> Key {
        let behind = self.audience.as_deref().and_then(Audience::behind);
        (self.message.metadata.ordering_key(), behind.cloned())
    }

    fn identity(&self) -> Identity {
        let metadata = &self.message.metadata;
        let run = metadata.republish_run().map(str::to_owned);
        let (audience, withdrawn) = (self.audience.clone(), self.withdrawn.clone());
        Identity(metadata.message_id, run, audience, withdrawn)
    }

    /// Whether the next subscription delivers it again, and all later messages of its lane too.
    pub(super) fn is_withdrawn(&self) -> bool {
        self.withdrawn.is_cancelled()
    }

    /// Returns `None` for an event of the history, which is expected to be old.
    fn arrival(&self) -> Option<Arrival> {
        let metadata = &self.message.metadata;
        let is_history = self.audience.as_deref().is_some_and(Audience::is_history);
        (!is_history).then(|| Arrival {
            event_type: metadata.event_type.clone(),
            occurred_at: metadata
                .republished_for()
                .is_none()
                .then_some(metadata.occurred_at),
            published_at: self.published_at,
            audience: self.audience.clone(),
        })
    }

    /// Its handlers in this program, each of another consumer.
    pub(super) fn handlers<'a>(&'a self, context: &'a Context) -> impl Iterator<Item = Handler> {
        let all = context.handlers.accepting(&self.message.metadata);
        all.filter(|one| {
            (self.audience.as_ref()).is_none_or(|to| to.includes(one.registration.consumer, false))
        })
    }

    /// Its consumers for which only another program can read it.
    pub(super) fn consumers_elsewhere(&self, context: &Context) -> Vec<String> {
        let mut all = context.consumers_elsewhere(&self.message.metadata);
        if let Some(audience) = &self.audience {
            all.retain(|one| {
                audience.includes(one, context.consumers().histories.contains_key(one))
            });
        }
        all
    }

    pub(super) const fn item<'a>(
        &'a self,
        handler: Handler,
        key: Option<&'a str>,
        is_in_doubt: bool,
    ) -> Item<'a> {
        Item {
            key,
            published_at: self.published_at,
            is_in_doubt,
            ..Item::delivered(handler, &self.message)
        }
    }
}

/// A delivery to acknowledge. Dropping it requests redelivery.
///
/// Each delivery counts towards the size limit, so that a broker that redelivers a slow message again and again can't
/// fill the memory.
pub(super) struct PendingAck {
    /// Never locked. The mutex makes the type `Sync`, so that tasks can borrow a message with its deliveries.
    acknowledge: Mutex<Box<dyn Acknowledge>>,
    _size: OwnedSemaphorePermit,
    _in_progress: TaskTrackerToken,
}

impl PendingAck {
    pub(super) async fn ack(self) -> Result<(), BrokerError> {
        let acknowledge = self.acknowledge.into_inner();
        let acknowledge = acknowledge.unwrap_or_else(PoisonError::into_inner);
        acknowledge.ack().await
    }
}

/// The result of [`Lanes::receive`].
pub(super) enum Received {
    /// It opened a lane. The caller handles this message and the next ones of the lane.
    First(OpenLane),
    /// It waits behind another message of its lane.
    Waiting,
    /// Its message is in the lane already.
    Redelivered(Message),
}

impl Lanes {
    /// Adds a delivery to its lane. `in_progress` is dropped when the delivery is acknowledged or redelivered.
    /// Cancelling `withdrawn` leaves the message to the next subscription, unless it has finished.
    pub(super) fn receive(
        self: &Arc<Self>,
        delivery: Delivery,
        slot: PrefetchSlot,
        in_progress: TaskTrackerToken,
        withdrawn: &CancellationToken,
    ) -> Received {
        let (slot, size) = slot;
        let mut received = ReceivedMessage {
            message: delivery.message,
            published_at: delivery.published_at,
            decode_error: delivery.decode_error,
            is_near_delivery_limit: delivery.answer.is_near_delivery_limit(),
            audience: delivery.answer.__audience().cloned(),
            withdrawn: withdrawn.clone(),
            finished_handlers: 0,
            deliveries: vec![PendingAck {
                acknowledge: Mutex::new(delivery.answer),
                _size: size,
                _in_progress: in_progress,
            }],
        };
        let (key, id) = (received.key(), received.identity());
        let mut open = lock(&self.open);
        if let Some(lane) = open.get_mut(&key) {
            let Some(deliveries) = lane.redeliver(&id, received.is_near_delivery_limit) else {
                lane.waiting.push_back(received);
                return Received::Waiting;
            };
            deliveries.append(&mut received.deliveries);
            return Received::Redelivered(received.message);
        }
        let lane = Lane {
            current: id,
            arrival: received.arrival(),
            redelivered: Vec::new(),
            waiting: VecDeque::new(),
        };
        open.insert(key.clone(), lane);
        Received::First(OpenLane {
            current: received,
            lanes: Arc::clone(self),
            key,
            is_closed: false,
            _slot: slot,
        })
    }

    /// The first message of each lane. If that is a job, the messages behind it instead, each with the job.
    pub(super) fn arrivals<J: Copy>(
        &self,
        job_of: impl Fn(MessageId) -> Option<J>,
    ) -> Vec<(Arrival, Option<J>)> {
        let mut all = Vec::new();
        for lane in lock(&self.open).values() {
            match job_of(lane.current.0) {
                None => all.extend(lane.arrival.clone().map(|first| (first, None))),
                job => {
                    all.extend((lane.waiting.iter()).filter_map(|one| Some((one.arrival()?, job))))
                }
            }
        }
        all
    }

    /// The number of lanes with messages.
    pub(super) fn len(&self) -> usize {
        lock(&self.open).len()
    }

    /// The messages in all lanes, and the number of those that were finished since the last call.
    pub(super) fn count(&self) -> (EventCounts, usize) {
        let mut held = EventCounts::new();
        for lane in lock(&self.open).values() {
            let current = lane.arrival.iter().map(|one| &one.event_type);
            let waiting = lane.waiting.iter();
            for event_type in current.chain(waiting.map(|one| &one.message.metadata.event_type)) {
                *held.entry(event_type.clone()).or_default() += 1;
            }
        }
        (held, self.finished.swap(0, Ordering::Relaxed))
    }

    /// Returns a function that reports whether another message waits behind this one.
    pub(super) fn has_follower(
        self: &Arc<Self>,
        received: &ReceivedMessage,
    ) -> impl Fn() -> bool + use<> {
        let (lanes, key) = (Arc::clone(self), received.key());
        move || {
            lock(&lanes.open)
                .get(&key)
                .is_some_and(|lane| !lane.waiting.is_empty())
        }
    }

    /// Removes the current message of a lane. Returns its redeliveries and the next message. Without a next message,
    /// the lane is closed.
    fn advance(&self, key: &Key) -> (Vec<PendingAck>, Option<ReceivedMessage>) {
        let mut open = lock(&self.open);
        let Some(lane) = open.get_mut(key) else {
            return (Vec::new(), None);
        };
        self.finished.fetch_add(1, Ordering::Relaxed);
        let redelivered = std::mem::take(&mut lane.redelivered);
        let next = lane.waiting.pop_front();
        match &next {
            Some(next) => (lane.current, lane.arrival) = (next.identity(), next.arrival()),
            None => drop(open.remove(key)),
        }
        (redelivered, next)
    }
}

impl Lane {
    /// Records a redelivery if the message is in this lane, and returns its deliveries.
    fn redeliver(&mut self, id: &Identity, is_near_limit: bool) -> Option<&mut Vec<PendingAck>> {
        if self.current == *id {
            return Some(&mut self.redelivered);
        }
        let mut all = self.waiting.iter_mut();
        let waiting =
            all.find(|one| one.message.metadata.message_id == id.0 && one.identity() == *id)?;
        waiting.is_near_delivery_limit |= is_near_limit;
        Some(&mut waiting.deliveries)
    }
}

/// A lane and its current message. Dropping it closes the lane and requests redelivery of all its
/// messages.
pub(super) struct OpenLane {
    pub(super) current: ReceivedMessage,
    lanes: Arc<Lanes>,
    key: Key,
    is_closed: bool,
    _slot: OwnedSemaphorePermit,
}

impl OpenLane {
    /// Finishes the current message. Returns its redeliveries, and the lane with the next message if there is one.
    pub(super) fn advance(mut self) -> (Vec<PendingAck>, Option<Self>) {
        let (mut redelivered, next) = self.lanes.advance(&self.key);
        // A withdrawn message may not be handled, so none of its deliveries must be acknowledged.
        redelivered.retain(|_| !self.current.is_withdrawn());
        // Another lane with this key can open from now on.
        self.is_closed = next.is_none();
        let lane = next.map(|next| {
            self.current = next;
            self
        });
        (redelivered, lane)
    }
}

impl Drop for OpenLane {
    fn drop(&mut self) {
        if !self.is_closed {
            // Redelivery is requested in the order of the lane.
            self.current.deliveries.clear();
            let closed = lock(&self.lanes.open).remove(&self.key);
            // The lock ends before the deliveries are dropped.
            drop(closed);
        }
    }
}

#[cfg(test)]
mod tests;
