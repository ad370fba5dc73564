use serde_json::json;
use tracing::{error, warn};

use super::lane_order::split_at_deadline;
use super::messages::{DueTimeout, TIMEOUT_EVENT, parked_key};
use super::raised::{cancel_scheduled, find_unhandled, remove_duplicates};
use super::step::{Step, is_stored};
use crate::domain::{AggregateRef, Message, MessageId, Metadata};
use crate::store::{
    Backend, EncodedEvent, Error, MessageToPark, ParkReason, ParkedFailure, SagaRow, SagaStatus,
    TakeResult, from_millis, own_lane, time_of_millis,
};
use crate::telemetry::spans::log_parent;
use crate::unit_of_work::{SagaEffects, UnitOfWork};

const LOCKING: &str = "locking a saga";
const PARKING: &str = "parking a message of a saga";

/// A new timeout within this number of milliseconds wakes the consumers. They find later ones by polling.
const SOON: i64 = 10_000;
/// Milliseconds after which a held timeout is checked again, in case an older release has dropped `is_held`.
const HOLD: i64 = 60_000;
/// Maximum number of messages behind a timeout that are parked again to change their order.
const MAX_REORDERED: i64 = 1_000;

/// A saga whose row is locked in the transaction of a unit of work.
pub(crate) struct LockedSaga<'a, DB: Backend> {
    unit_of_work: &'a mut UnitOfWork<'static, DB>,
    pub(crate) row: SagaRow,
    was_running: bool,
    was_due_at: Option<i64>,
    effects: SagaEffects,
}

/// The lane of a saga's parked messages.
pub(super) fn lane_of(row: &SagaRow) -> String {
    own_lane(&row.key)
}

impl<'a, DB: Backend> LockedSaga<'a, DB> {
    pub(crate) fn new(unit_of_work: &'a mut UnitOfWork<'static, DB>, row: SagaRow) -> Self {
        Self {
            unit_of_work,
            was_running: row.status == SagaStatus::Running,
            was_due_at: row.due_at(),
            row,
            effects: SagaEffects::default(),
        }
    }

    pub(super) async fn lock(
        unit_of_work: &'a mut UnitOfWork<'static, DB>,
        key: &str,
    ) -> Result<Option<Self>, Error> {
        let (connection, store) = unit_of_work.store().await?;
        let row = store
            .lock_saga(connection, key)
            .await
            .map_err(Error::database(LOCKING))?;
        Ok(row.map(|row| Self::new(unit_of_work, row)))
    }

    /// A saga that has not started gets a row, too. Its lock decides the race between an early message and the start.
    pub(super) async fn lock_or_add(
        unit_of_work: &'a mut UnitOfWork<'static, DB>,
        saga: &str,
        id: &str,
    ) -> Result<Self, Error> {
        let key = SagaRow::key_of(saga, id)?;
        let (connection, store) = unit_of_work.store().await?;
        let row = match store.lock_saga(connection, &key).await.transpose() {
            Some(row) => row,
            // PostgreSQL's text types do not support NUL.
            None => {
                store
                    .add_saga(connection, &key, saga, &id.replace('\0', "\u{fffd}"))
                    .await
            }
        };
        Ok(Self::new(
            unit_of_work,
            row.map_err(Error::database(LOCKING))?,
        ))
    }

    /// Whether the saga has started for another tenant than that of the message.
    pub(super) fn is_of_other_tenant(&self) -> bool {
        let tenants = self.unit_of_work.outbox().inner.tenants;
        let own = self
            .tenant_of(&self.row)
            .or_else(|| tenants?.default.as_deref());
        let both = self.unit_of_work.tenant().zip(own);
        self.row.status != SagaStatus::NotStarted
            && both.is_some_and(|(of_message, own)| of_message != own)
    }

    fn tenant_of<'r>(&self, row: &'r SagaRow) -> Option<&'r str> {
        let header = &self.unit_of_work.outbox().inner.tenants?.header;
        let (_, tenant) = row
            .progress
            .headers
            .iter()
            .find(|(name, _)| name == header)?;
        Some(tenant.as_str()).filter(|tenant| !tenant.trim().is_empty())
    }

    /// Whether the saga's lane has messages.
    pub(super) async fn has_parked(&mut self) -> Result<bool, Error> {
        if self.row.progress.has_parked {
            let (connection, store) = self.unit_of_work.store().await?;
            let found = store
                .has_parked(connection, &self.row.saga, &lane_of(&self.row))
                .await;
            self.row.progress.has_parked = found.map_err(Error::database(PARKING))?;
        }
        Ok(self.row.progress.has_parked)
    }

    /// Makes the saga's parked messages due.
    pub(crate) async fn wake(&mut self) -> Result<(), Error> {
        if self.row.progress.has_parked {
            let (connection, store) = self.unit_of_work.store().await?;
            store
                .wake_lane(connection, &self.row.saga, &lane_of(&self.row))
                .await
                .map_err(Error::database("continuing the parked messages of a saga"))?;
            self.effects.has_work = true;
        }
        Ok(())
    }

    /// Lets the timeouts run whose deadline is not after `until`. Returns whether there was one.
    pub(crate) async fn fire_timeouts(&mut self, until: i64) -> Result<bool, Error> {
        let has_released = self.row.release_timeouts(until);
        if has_released {
            self.hold_lane(0).await?;
            self.effects.has_work = true;
        }
        Ok(self.park_timeouts(until, false).await? || has_released)
    }

    /// Parks the timeouts that must precede an event from this time. They still wait for the backlog.
    pub(super) async fn hold_timeouts(&mut self, occurred_at: i64) -> Result<(), Error> {
        self.park_timeouts(occurred_at, true).await.map(drop)
    }

    /// Parks the message of a timeout again if it is held, or if events from before its deadline wait behind it. Returns
    /// whether it did. The transaction must have taken the message from the saga's lane.
    pub(super) async fn defer_timeout(&mut self, message: &Message) -> Result<bool, Error> {
        let (id, mut timeouts) = (
            message.metadata.message_id,
            self.row.progress.timeouts.iter(),
        );
        let Some(timeout) = timeouts.find(|timeout| timeout.message == Some(id)) else {
            return Ok(false);
        };
        let is_held = timeout.is_held;
        let deadline = self.row.started_at.saturating_add(timeout.after);
        let (saga, lane) = (&self.row.saga, lane_of(&self.row));
        let (connection, store) = self.unit_of_work.store().await?;
        let counted = store.count_lane(connection, saga, &lane, deadline, MAX_REORDERED + 1);
        let (all, in_time) = counted.await.map_err(Error::database(PARKING))?;
        if all > MAX_REORDERED || (in_time == 0 && !is_held) {
            return Ok(false);
        }
        let mut behind = Vec::new();
        for _ in 0..all {
            let taken = store.take_message(connection, saga, &lane).await;
            if let TakeResult::Message(taken) = taken.map_err(Error::database(PARKING))? {
                behind.push(taken.message);
            }
        }
        let (before, after) = split_at_deadline(behind, deadline);
        let is_deferred = is_held || !before.is_empty();
        if is_deferred {
            self.release_key(&parked_key(&self.row.key, message))
                .await?;
        }
        let timeout = is_deferred.then_some(message);
        for message in before.iter().chain(timeout).chain(&after) {
            let key = parked_key(&self.row.key, message);
            self.add_to_lane(message, &key, None).await?;
        }
        if is_held && before.is_empty() {
            self.hold_lane(HOLD).await?;
        }
        self.effects.is_parked = is_deferred;
        Ok(is_deferred)
    }

    /// Stages the result of a step.
    ///
    /// A delivered message that raises no compensation does not query business keys. If one exists, its commit fails,
    /// and the retry queries them.
    pub(super) async fn save_step(mut self, step: Step, was_parked: bool) -> Result<(), Error> {
        let (mut row, mut events) = step;
        let context = self.unit_of_work.context();
        row.progress.keep_headers(&context.headers);
        if let Some(tenants) = self.unit_of_work.outbox().inner.tenants {
            let scope = tenants.scope(self.tenant_of(&row));
            let all = events.iter_mut().chain(&mut row.progress.undos);
            all.filter(|event| !is_stored(event))
                .for_each(|event| event.add_scope(&scope));
        }
        let (saga, id) = (&row.saga, &row.id);
        let (connection, store) = self.unit_of_work.store().await?;
        if was_parked || row.progress.is_compensated {
            for event_type in remove_duplicates(connection, store, &mut events).await? {
                warn!(
                    parent: log_parent(),
                    saga,
                    id, event_type, "skipped an event of a saga, because its business key exists"
                );
            }
            cancel_scheduled(connection, store, &events).await?;
        }
        if events.iter().any(is_stored) {
            for event_type in find_unhandled(connection, store, &events).await? {
                error!(
                    parent: log_parent(),
                    saga,
                    id,
                    event_type,
                    "a saga compensates with an event whose handlers in this service have ended; if no other \
                     service handles it, deploy a handler and republish it"
                );
            }
        }
        self.row = row;
        self.save(events)
    }

    /// Parks the message whose key the transaction has reserved, instead of handling it.
    pub(super) async fn park(
        mut self,
        message: &Message,
        inbox_key: &str,
        wait: Option<&ParkedFailure>,
    ) -> Result<(), Error> {
        self.release_key(inbox_key).await?;
        self.add_to_lane(message, inbox_key, wait).await?;
        self.effects.is_parked = true;
        self.save(Vec::new())
    }

    pub(super) async fn release_key(&mut self, inbox_key: &str) -> Result<(), Error> {
        let (connection, store) = self.unit_of_work.store().await?;
        store
            .release_key(connection, &self.row.saga, inbox_key)
            .await
            .map_err(Error::database(PARKING))
    }

    /// Stages the row and the events for the commit.
    pub(crate) fn save(mut self, events: Vec<EncodedEvent>) -> Result<(), Error> {
        let (row, due_at) = (&self.row, self.row.due_at());
        self.effects.has_work |=
            due_at != self.was_due_at && due_at.is_some_and(|at| at < row.now + SOON);
        if self.was_running && row.status.has_ended() {
            self.effects.ended = Some((row.saga.clone(), row.status, from_millis(row.age())));
        }
        self.unit_of_work.save_saga(self.row, events, self.effects)
    }

    async fn park_timeouts(&mut self, until: i64, is_held: bool) -> Result<bool, Error> {
        let clock = self.unit_of_work.outbox().inner.clock.clone();
        let new_id = || MessageId::from_uuid(clock.new_id());
        let mut has_fired = false;
        while let Some((timeout, id)) = self.row.fire_next(until, new_id) {
            timeout.is_held = is_held;
            let due = DueTimeout {
                timeout: timeout.name.clone(),
                saga: self.row.key.clone(),
            };
            let message = self.timeout_message(&due, id);
            self.add_to_lane(&message, &due.inbox_key(id), None).await?;
            has_fired = true;
        }
        Ok(has_fired)
    }

    async fn hold_lane(&mut self, millis: i64) -> Result<(), Error> {
        let (connection, store) = self.unit_of_work.store().await?;
        store
            .hold_lane(connection, &self.row.saga, &lane_of(&self.row), millis)
            .await
            .map_err(Error::database(PARKING))
    }

    async fn add_to_lane(
        &mut self,
        message: &Message,
        inbox_key: &str,
        wait: Option<&ParkedFailure>,
    ) -> Result<(), Error> {
        let lane = lane_of(&self.row);
        let reason = wait.map_or(ParkReason::Saga, |wait| wait.code.park_reason());
        let to_park = MessageToPark {
            lane: Some(&lane),
            failure: wait,
            ..MessageToPark::untried(&self.row.saga, Some(inbox_key), message, reason)
        };
        let (connection, store) = self.unit_of_work.store().await?;
        store
            .park_message(connection, to_park)
            .await
            .map_err(Error::database(PARKING))?;
        self.row.progress.has_parked = true;
        self.effects.has_work |= wait.is_none();
        Ok(())
    }

    fn timeout_message(&self, due: &DueTimeout, message_id: MessageId) -> Message {
        let row = &self.row;
        let metadata = Metadata {
            message_id,
            event_type: TIMEOUT_EVENT.to_owned(),
            schema_version: 1,
            aggregate: Some(AggregateRef {
                aggregate_type: row.saga.clone(),
                aggregate_id: row.id.clone(),
                sequence: row.progress.sequence,
            }),
            correlation_id: row.progress.correlation_id.clone(),
            causation_id: Some(row.progress.run.to_string()),
            producer: self.unit_of_work.outbox().service().to_owned(),
            occurred_at: time_of_millis(row.now),
            traceparent: None,
            tracestate: None,
            headers: row.progress.headers.iter().cloned().collect(),
        };
        Message {
            metadata,
            payload: json!(due).to_string(),
        }
    }
}
