use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::database::{Database, read};
use crate::domain::{Content, MessageId};
use crate::handler::HandlerRegistration;
use crate::operator::operations::OperationError;
use crate::store::{
    CallState, FlowEvent, JobCondition, OperatorNote, ParkedMessage, Positions, Receipt,
    Subscription,
};

/// Whether an event has left the outbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PublishState {
    /// It waits for its due time.
    Scheduled,
    /// It waits for the relay, or for a reader of the outbox.
    Pending,
    /// The relay could not publish it.
    Parked,
    /// An operator discarded it before it was published.
    Discarded,
    /// The broker has confirmed it, or all readers of a [`DatabaseBroker`](crate::broker::DatabaseBroker) have passed it.
    Published,
}

/// What became of an event at a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DeliveryState {
    /// The handler has committed.
    Handled,
    /// The consumer has handled another message with the same idempotency key.
    Duplicate,
    /// It is dead, retrying or waiting.
    Parked,
    /// An operator discarded it.
    Discarded,
    /// It was not received, and is younger than the [grace period](super::Services::grace), or has a
    /// [`progress`](EventDelivery::progress).
    InFlight,
    /// It was not received, and occurred before the consumer first had a handler for it.
    RegisteredLater,
    /// It may have been handled: retention has removed inbox keys since it occurred.
    KeyRemoved,
    /// The broker has lost it, or the consumer is behind. See also [`EventDelivery::may_be_duplicate`].
    Missing,
    /// The service has [cancelled](crate::jobs) it.
    Cancelled,
}

/// An event at one consumer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventDelivery {
    /// The consumer's service.
    pub service: String,
    #[serde(skip)]
    pub(super) shown_service: Option<String>,
    /// The consumer group of that service.
    pub group: String,
    /// The consumer's name. Empty for a parked event without a handler.
    pub consumer: String,
    /// What became of the event.
    pub state: DeliveryState,
    /// What its job does, and why.
    pub condition: JobCondition,
    /// The condition, if it [is in progress](JobCondition::is_in_progress).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub progress: Option<JobCondition>,
    /// When it was handled, parked or discarded.
    #[serde(with = "time::serde::rfc3339::option")]
    pub at: Option<OffsetDateTime>,
    /// Whether the consumer may have skipped it as a duplicate. Only a program with the handler can compute its key.
    pub may_be_duplicate: bool,
    /// Whether it is parked, and an operator has paused the consumer.
    #[serde(skip)]
    pub(super) is_paused: bool,
    /// The parked or discarded message.
    pub parked: Option<ParkedMessage>,
    /// The external calls for the event.
    pub calls: Vec<TracedCall>,
    /// The requeues and discards of operators, the oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<OperatorNote>,
}

/// An external call, without its answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TracedCall {
    /// The id for settling it.
    pub id: i64,
    /// The name in `#[external_call]`.
    pub name: String,
    /// `not_sent`, `running`, `unknown`, `answered` or `settled`.
    pub state: &'static str,
}

impl TracedCall {
    /// The state in texts for people. `not_sent` is "no effect", because it includes a call that the provider rejected.
    pub fn shown_state(&self) -> &'static str {
        match self.state == CallState::NotSent.as_str() {
            true => "no effect",
            false => self.state,
        }
    }
}

impl PublishState {
    /// The name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Scheduled => "scheduled",
            Self::Pending => "pending",
            Self::Parked => "parked",
            Self::Discarded => "discarded",
            Self::Published => "published",
        }
    }

    /// Read the positions before the event. Otherwise, one that is parked in between counts as published.
    pub(crate) fn of(event: &FlowEvent, positions: &Positions) -> Self {
        let (passed, behind) = positions.readers_of(event);
        match event.is_discarded {
            Some(true) => Self::Discarded,
            Some(false) => Self::Parked,
            None if event.due_at.is_some() => Self::Scheduled,
            None if positions.has_relay_passed(event) => Self::Published,
            // The relay only follows the readers, a moment later.
            None if behind.is_empty() && !passed.is_empty() => Self::Published,
            None => Self::Pending,
        }
    }
}

/// What the consumers of one service know about some messages.
pub(super) struct Inbox<'a> {
    pub(super) database: &'a Database,
    pub(super) subscriptions: Vec<Subscription>,
    pub(super) receipts: BTreeMap<MessageId, Vec<Receipt>>,
    cancelled: Vec<(String, Uuid)>,
}

impl<'a> Inbox<'a> {
    pub(super) async fn read(database: &'a Database, ids: &[Uuid]) -> Result<Self, OperationError> {
        let mut rows = read!(database, receipts(ids)).await?;
        // A message that arrived twice can have several rows. Handled takes precedence, then parked.
        rows.sort_by_key(|row| (row.message_id, row.consumer.clone(), row.is_discarded));
        rows.dedup_by(|a, b| a.message_id == b.message_id && a.consumer == b.consumer);
        let mut receipts = BTreeMap::<_, Vec<_>>::new();
        for row in rows {
            receipts.entry(row.message_id).or_default().push(row);
        }
        Ok(Self {
            database,
            subscriptions: read!(database, subscriptions()).await?,
            receipts,
            cancelled: read!(database, cancelled_jobs(ids)).await?,
        })
    }

    /// The consumers that have a row for the message.
    pub(super) fn received(&self, id: MessageId) -> Vec<EventDelivery> {
        let deliveries = self.receipts_of(id).map(|receipt| {
            let job = (receipt.consumer.clone(), id.as_uuid());
            let state = match receipt.is_discarded {
                None if self.cancelled.contains(&job) => DeliveryState::Cancelled,
                None => DeliveryState::Handled,
                Some(false) => DeliveryState::Parked,
                Some(true) => DeliveryState::Discarded,
            };
            EventDelivery {
                at: Some(receipt.at),
                ..self.delivery(&receipt.consumer, state)
            }
        });
        deliveries.collect()
    }

    /// The consumers that handle the type of a published event, and have no row for it.
    pub(super) async fn not_received(
        &self,
        producer: &Database,
        event: &FlowEvent,
        grace: Duration,
    ) -> Result<Vec<EventDelivery>, OperationError> {
        let mut deliveries = Vec::new();
        for subscription in &self.subscriptions {
            let consumer = &subscription.consumer;
            let mut rows = self.receipts_of(event.message_id);
            let is_received = rows.any(|row| row.consumer == *consumer);
            if is_received || subscription.event_type != event.event_type {
                continue;
            }
            let has_key = self.has_key(consumer, producer, event).await?;
            let state = if has_key == Some(true) {
                DeliveryState::Duplicate
            } else if event.age < grace {
                DeliveryState::InFlight
            } else if event.occurred_at < subscription.registered_at {
                DeliveryState::RegisteredLater
            } else if Some(event.occurred_at) <= subscription.keys_removed_until {
                DeliveryState::KeyRemoved
            } else {
                DeliveryState::Missing
            };
            deliveries.push(EventDelivery {
                may_be_duplicate: has_key.is_none(),
                ..self.delivery(consumer, state)
            });
        }
        Ok(deliveries)
    }

    /// Whether the inbox has the key of the event or of its duplicate; `None` if this program can't compute it.
    async fn has_key(
        &self,
        consumer: &str,
        producer: &Database,
        event: &FlowEvent,
    ) -> Result<Option<bool>, OperationError> {
        let handlers: Vec<_> = HandlerRegistration::all()
            .filter(|one| one.consumer == consumer || one.renamed_from.contains(&consumer))
            .filter(|one| one.event_type == event.event_type)
            .collect();
        if handlers.is_empty() {
            return Ok(None);
        }
        let message = producer.message(event.position);
        let Some(message) = message.await? else {
            return Ok(None);
        };
        let metadata = &message.metadata;
        let version = metadata.schema_version;
        let tenants = self.database.operations.service.tenants;
        let handler = handlers.iter().find(|handler| handler.accepts(version));
        let key_of = AssertUnwindSafe(|| handler?.key_of(&message, tenants).ok());
        let key = catch_unwind(key_of).ok().flatten();
        let (Some(handler), Some(key)) = (handler, key) else {
            return Ok(None);
        };
        let keys = [key];
        let owner = read!(self.database, key_owners(consumer, &keys))
            .await?
            .pop();
        let own = handler.deciding_content(&message);
        Ok(Some(owner.is_some_and(|owner| {
            Content::are_equal(owner.content.as_ref(), own.as_ref())
        })))
    }

    fn receipts_of(&self, id: MessageId) -> impl Iterator<Item = &Receipt> {
        self.receipts.get(&id).into_iter().flatten()
    }

    pub(super) fn group(&self) -> &str {
        let any = self.subscriptions.first();
        (any.and_then(|any| any.group.as_deref())).unwrap_or(&self.database.name)
    }

    fn delivery(&self, consumer: &str, state: DeliveryState) -> EventDelivery {
        EventDelivery {
            service: self.database.name.clone(),
            shown_service: None,
            group: self.group().to_owned(),
            consumer: consumer.to_owned(),
            state,
            // The tracer reads the facts of the others.
            condition: match state {
                DeliveryState::Handled => JobCondition::Handled,
                DeliveryState::Duplicate => JobCondition::Duplicate,
                DeliveryState::Cancelled => JobCondition::Cancelled,
                DeliveryState::InFlight | DeliveryState::Missing => JobCondition::Sent,
                _ => JobCondition::Unknown,
            },
            progress: None,
            notes: Vec::new(),
            at: None,
            may_be_duplicate: false,
            is_paused: false,
            parked: None,
            calls: Vec::new(),
        }
    }
}
