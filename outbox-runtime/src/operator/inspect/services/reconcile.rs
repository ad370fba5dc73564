use std::collections::BTreeMap;

use serde::Serialize;
use time::OffsetDateTime;

use super::database::{Database, read};
use super::delivery::{DeliveryState, EventDelivery, Inbox, PublishState};
use super::{Services, UnreachableService};
use crate::domain::MessageId;
use crate::operator::operations::OperationError;
use crate::store::{FlowEvent, Positions};

/// The number of log ids that one statement searches.
const MAX_SEARCHED: i64 = 50_000;
const MAX_NAMED: usize = 5;

/// What became of the events of a time range, from [`Services::reconcile`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Reconciliation {
    /// The totals of each service and event type.
    pub events: Vec<EventTotals>,
    /// The services that were left out.
    pub unreachable: Vec<UnreachableService>,
}

/// The events of one type in one outbox. Republished copies are not counted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventTotals {
    /// The service that raised them.
    pub service: String,
    /// The event type.
    pub event_type: String,
    /// All events.
    pub committed: u64,
    /// Those that the broker has confirmed.
    pub published: u64,
    /// Those that are not published after the grace period, and were not discarded.
    pub late: u64,
    /// Their consumers in all services.
    pub consumers: Vec<ConsumerTotals>,
}

/// The number of events in each [`DeliveryState`] at one consumer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ConsumerTotals {
    /// The consumer's service.
    pub service: String,
    /// The consumer group of that service.
    pub group: String,
    /// The consumer's name.
    pub consumer: String,
    /// Handled events and known duplicates.
    pub handled: u64,
    /// Dead, retrying and waiting events.
    pub parked: u64,
    /// Discarded events, and cancelled jobs.
    pub discarded: u64,
    /// Events within the grace period.
    pub in_flight: u64,
    /// Events from before the consumer was registered.
    pub registered_later: u64,
    /// Events whose keys retention may have removed.
    pub key_removed: u64,
    /// The other published events.
    pub missing: u64,
    /// Whether a missing event [may be a duplicate](EventDelivery::may_be_duplicate).
    pub may_be_duplicate: bool,
    /// The first five missing events.
    pub first_missing: Vec<MissingEvent>,
    /// The log id of the last missing event.
    pub last_missing_position: Option<i64>,
}

/// A published event that a consumer has not received.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct MissingEvent {
    /// Its id in `outbox_message`.
    pub position: i64,
    /// The message id.
    pub message_id: MessageId,
    /// The correlation id.
    pub correlation_id: Option<String>,
    /// When it occurred.
    #[serde(with = "time::serde::rfc3339")]
    pub occurred_at: OffsetDateTime,
}

impl Services {
    /// Compares the events that occurred in a time range with the inboxes of all services.
    ///
    /// It searches the log ids from the first to the last event of the range, in chunks. After each chunk,
    /// `progress` receives the number of searched log ids and their total.
    ///
    /// # Errors
    /// [`OperationError`] if a database fails.
    pub async fn reconcile(
        &self,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
        mut progress: impl FnMut(u64, u64) + Send,
    ) -> Result<Reconciliation, OperationError> {
        let mut ranges = Vec::new();
        let mut searched = 0;
        let mut total = 0;
        for producer in &self.databases {
            let range = read!(producer, ids_in_range(since, before));
            let (first, last) = range.await?;
            let after = first.saturating_sub(1).max(0).min(last);
            total += last.abs_diff(after);
            ranges.push((producer, after, last));
        }
        let mut events = Vec::new();
        for (producer, mut after, last) in ranges {
            let mut by_type = BTreeMap::new();
            while after < last {
                let up_to = after.saturating_add(MAX_SEARCHED).min(last);
                let positions = read!(producer, all_positions()).await?;
                let mut chunk =
                    read!(producer, events_in_range((after, up_to), since, before)).await?;
                let end = chunk.last().map_or(up_to, |event| event.position);
                chunk.retain(|event| event.republished_for.is_none());
                if !chunk.is_empty() {
                    self.count_chunk(producer, &positions, &chunk, &mut by_type)
                        .await?;
                }
                searched += end.abs_diff(after);
                after = end;
                progress(searched, total);
            }
            events.extend(by_type.into_values());
        }
        Ok(Reconciliation {
            events,
            unreachable: self.unreachable.clone(),
        })
    }

    async fn count_chunk(
        &self,
        producer: &Database,
        positions: &Positions,
        chunk: &[FlowEvent],
        by_type: &mut BTreeMap<String, EventTotals>,
    ) -> Result<(), OperationError> {
        let ids: Vec<_> = chunk.iter().map(|one| one.message_id.as_uuid()).collect();
        let mut inboxes = Vec::new();
        for database in &self.databases {
            inboxes.push(Inbox::read(database, &ids).await?);
        }
        for event in chunk {
            let totals = by_type.entry(event.event_type.clone()).or_default();
            totals.service.clone_from(&producer.name);
            totals.event_type.clone_from(&event.event_type);
            let state = PublishState::of(event, positions);
            totals.committed += 1;
            match state {
                PublishState::Published => totals.published += 1,
                PublishState::Discarded => {}
                _ => totals.late += u64::from(event.age >= self.grace),
            }
            for inbox in &inboxes {
                let mut deliveries = inbox.received(event.message_id);
                if state == PublishState::Published {
                    deliveries.extend(inbox.not_received(producer, event, self.grace).await?);
                }
                for delivery in &deliveries {
                    totals.count(event, delivery);
                }
            }
        }
        Ok(())
    }
}

impl EventTotals {
    fn count(&mut self, event: &FlowEvent, delivery: &EventDelivery) {
        let mut all = self.consumers.iter_mut();
        let known =
            all.find(|it| it.service == delivery.service && it.consumer == delivery.consumer);
        if let Some(totals) = known {
            return totals.count(event, delivery);
        }
        let mut totals = ConsumerTotals {
            service: delivery.service.clone(),
            group: delivery.group.clone(),
            consumer: delivery.consumer.clone(),
            ..ConsumerTotals::default()
        };
        totals.count(event, delivery);
        self.consumers.push(totals);
    }
}

impl ConsumerTotals {
    fn count(&mut self, event: &FlowEvent, delivery: &EventDelivery) {
        match delivery.state {
            DeliveryState::Handled | DeliveryState::Duplicate => self.handled += 1,
            DeliveryState::Parked => self.parked += 1,
            DeliveryState::Discarded | DeliveryState::Cancelled => self.discarded += 1,
            DeliveryState::InFlight => self.in_flight += 1,
            DeliveryState::RegisteredLater => self.registered_later += 1,
            DeliveryState::KeyRemoved => self.key_removed += 1,
            DeliveryState::Missing => {
                self.missing += 1;
                self.may_be_duplicate |= delivery.may_be_duplicate;
                self.last_missing_position = Some(event.position);
                if self.first_missing.len() < MAX_NAMED {
                    self.first_missing.push(MissingEvent {
                        position: event.position,
                        message_id: event.message_id,
                        correlation_id: event.correlation_id.clone(),
                        occurred_at: event.occurred_at,
                    });
                }
            }
        }
    }
}
