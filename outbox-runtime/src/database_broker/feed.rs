//! Passes the events of one partition from a reader to a subscription, and the acknowledgements back. It has no I/O.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};

use async_trait::async_trait;
use sha2::{Digest, Sha256};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use super::earlier_events::EarlierEvents;
use crate::broker::group::Audience;
use crate::broker::{Acknowledge, BrokerError, Delivery, POSITION_HEADER, StreamOffset};
use crate::domain::{Message, MessageId, Metadata, Shard};
use crate::lock::lock;
use crate::log_reader::Memory;
use crate::service::Service;
use crate::store::{LogContent, LogRow, Unreadable};

pub(super) struct Feed {
    pub(super) wanted: Wanted,
    /// Wakes the subscription.
    ready: Arc<Notify>,
    /// Cancelled when it leaves the phase `Claiming`.
    claimed: CancellationToken,
    /// Wakes the reader.
    reader: Arc<Notify>,
    state: Mutex<State>,
}

/// What a subscription asks of a reader.
pub(super) struct Wanted {
    pub(super) partition: i16,
    pub(super) event_types: BTreeSet<String>,
    /// Identifies the database of the group.
    pub(super) inbox: Option<i64>,
    /// Maximum number of unacknowledged messages.
    pub(super) prefetch: usize,
    /// For a history: the feed of its group, with which it must catch up.
    pub(super) group: Option<Arc<Feed>>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    Claiming,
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
    /// Whether events were missing at the claim.
    pub(super) has_gap: bool,
    pub(super) earlier: Option<Arc<EarlierEvents>>,
    pub(super) epoch: i64,
    /// All events up to it are acknowledged.
    pub(super) position: i64,
    /// The events that the reader has not yet taken as finished.
    pub(super) acknowledged: Vec<(Shard, i64)>,
    queue: VecDeque<Event>,
    unacknowledged: usize,
    /// The size of the queued and the unacknowledged events.
    bytes: usize,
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
            messages: self.queue.len() + self.unacknowledged,
            bytes: self.bytes,
        }
    }
}

impl Feed {
    pub(super) fn new(wanted: Wanted, ready: Arc<Notify>, reader: Arc<Notify>) -> Self {
        Self {
            wanted,
            ready,
            claimed: CancellationToken::new(),
            reader,
            state: Mutex::default(),
        }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    pub(super) fn enter(&self, phase: Phase) {
        self.state().phase = phase;
        self.claimed.cancel();
        self.ready.notify_one();
    }

    /// Waits until the reader has answered. The error is the reason of a refusal.
    pub(super) async fn claimed(&self) -> Result<(), String> {
        self.claimed.cancelled().await;
        match &self.state().phase {
            Phase::Refused(reason) => Err(reason.clone()),
            _ => Ok(()),
        }
    }

    /// Queues a row of the outbox of `service`. Returns `false` if the subscription does not want it.
    pub(super) fn push(&self, row: LogRow, service: &Service) -> bool {
        let wants = |event_type: &String| self.wanted.event_types.contains(event_type);
        let (message, decode_error) = match row.content {
            LogContent::Message(message) if wants(&message.metadata.event_type) => (message, None),
            LogContent::Unreadable(unreadable)
                if unreadable.event_type.as_ref().is_none_or(wants) =>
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

    /// Takes the next event, unless too many are unacknowledged.
    pub(super) fn pop(self: &Arc<Self>, audience: &Arc<Audience>) -> Option<Delivery> {
        let mut state = self.state();
        if state.phase != Phase::Open || state.unacknowledged >= self.wanted.prefetch {
            return None;
        }
        let event = state.queue.pop_front()?;
        state.unacknowledged += 1;
        let earlier = state.earlier.as_ref();
        let fewer =
            earlier.and_then(|one| one.audience(event.id, &event.message.metadata, audience));
        let answer = Answer {
            feed: Arc::clone(self),
            row: Some((event.shard, event.id)),
            bytes: event.message.bytes(),
            audience: fewer.map_or_else(|| Arc::clone(audience), Arc::new),
        };
        let mut delivery = Delivery::new(*event.message, answer);
        // The commit publishes an event. Old events that are read on purpose would count as delayed.
        let metadata = &delivery.message.metadata;
        let is_old =
            matches!(**audience, Audience::History(_)) || metadata.republished_for().is_some();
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
        if state.unacknowledged >= feed.wanted.prefetch {
            feed.ready.notify_one();
        }
        state.acknowledged.extend(row);
        state.unacknowledged -= 1;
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
