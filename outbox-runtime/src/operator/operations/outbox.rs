//! Passes each operation on to the outbox.

use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;

use super::{MessageRef, Operations};
use crate::broker::{Publisher, Routing};
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::operator::dead_letters::{
    AuditEntry, Causes, DeadLetterError, OperatorAction, Page, ParkedDetails, ParkedFilter,
    ParkedId, ParkedMessage, Preview, RunState, Selection, Totals,
};
use crate::operator::external_calls::{
    ExternalCallsError, Settlement, SettlementReport, UnsettledCall,
};
use crate::operator::incidents::{IncidentError, IncidentKind, Resolution, Resolved};
use crate::operator::inspect::{ActivityPoint, EventCursor, EventDetails, EventFilter, EventPage};
use crate::operator::inspect::{DatabaseCheck, Finding, KnownNames, Status, supports_operators};
use crate::operator::mode::Mode;
use crate::operator::note::Note;
use crate::operator::pause::{PauseError, PauseReport};
use crate::operator::purge::PurgeError;
use crate::operator::republish::{RepublishError, RepublishRequest, Republished};
use crate::operator::sagas::{SagaAction, SagaDetails, SagaReport, SagaSummary, SagasError};
use crate::operator::schedules::{Schedule, ScheduleError};
#[cfg(feature = "sequences")]
use crate::operator::sequences::{SequencesError, StreamChange, StreamFilter, StreamSummary};
use crate::relay::RelayOptions;
use crate::retention::{Cleaner, Removed, Retention};
use crate::store::{Backend, Error, Migration, SagaFilter};
use crate::unit_of_work::Outbox;

/// The number of messages that `change_messages` changes in one transaction.
const CHUNK: u32 = 500;

#[async_trait]
impl<DB: Backend> Operations for Outbox<DB> {
    fn service(&self) -> &str {
        Outbox::service(self)
    }

    async fn shown_name(&self) -> String {
        self.inner.shown_name(Outbox::service(self)).await
    }

    async fn status(&self) -> Result<Status, Error> {
        Outbox::status(self).await
    }

    async fn check_database(&self) -> Result<DatabaseCheck, Error> {
        Outbox::check_database(self).await
    }

    async fn list_events(
        &self,
        filter: &EventFilter,
        after: Option<&EventCursor>,
        limit: u32,
    ) -> Result<EventPage, Error> {
        Outbox::list_events(self, filter, after, limit).await
    }

    async fn show_event(&self, id: MessageRef) -> Result<Option<EventDetails>, Error> {
        self.inner.show_event(id).await
    }

    async fn activity(&self, window: Duration, points: u32) -> Result<Vec<ActivityPoint>, Error> {
        Outbox::activity(self, window, points).await
    }

    async fn known_names(&self) -> Result<KnownNames, Error> {
        Outbox::known_names(self).await
    }

    async fn audit(
        &self,
        since: OffsetDateTime,
        operator: Option<&str>,
        limit: u32,
    ) -> Result<Vec<AuditEntry>, DeadLetterError> {
        Outbox::audit(self, since, operator, limit).await
    }

    async fn message_causes(&self, limit: u32) -> Result<Causes, DeadLetterError> {
        self.dead_letters().causes(limit).await
    }

    async fn list_messages(
        &self,
        filter: &ParkedFilter,
        after: Option<ParkedId>,
        limit: u32,
    ) -> Result<Page, DeadLetterError> {
        self.dead_letters().list(filter, after, limit).await
    }

    async fn show_message(&self, id: ParkedId) -> Result<Option<ParkedDetails>, DeadLetterError> {
        self.dead_letters().show(id).await
    }

    async fn preview_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
    ) -> Result<Preview, DeadLetterError> {
        self.dead_letters().preview(action, selection).await
    }

    async fn change_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
        mode: Mode,
        progress: &mut (dyn FnMut(Totals) + Send),
    ) -> Result<Totals, DeadLetterError> {
        let mut run = RunState::new(&self.inner, action, selection, mode);
        run.chunk = CHUNK;
        while let Some(chunk) = run.next_chunk().await? {
            progress(chunk.so_far);
        }
        Ok(run.into_totals())
    }

    async fn list_calls(
        &self,
        after: Option<i64>,
        limit: u32,
    ) -> Result<Vec<UnsettledCall>, ExternalCallsError> {
        self.external_calls().list(after, limit).await
    }

    async fn settle_call(
        &self,
        id: i64,
        settlement: &Settlement,
        mode: Mode,
    ) -> Result<SettlementReport, ExternalCallsError> {
        self.inner.settle_call(id, settlement, mode).await
    }

    async fn list_sagas(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, SagasError> {
        self.sagas().list(filter, after, limit).await
    }

    async fn show_saga(&self, saga: &str, id: &str) -> Result<SagaDetails, SagasError> {
        self.sagas().show(saga, id).await
    }

    async fn parked_saga_events(
        &self,
        saga: &str,
        id: &str,
    ) -> Result<Vec<ParkedMessage>, SagasError> {
        self.sagas().parked_events(saga, id).await
    }

    async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        mode: Mode,
    ) -> Result<SagaReport, SagasError> {
        self.sagas().change(saga, id, action, mode).await
    }

    #[cfg(feature = "sequences")]
    async fn list_sequences(
        &self,
        filter: &StreamFilter,
        limit: u32,
    ) -> Result<Vec<StreamSummary>, SequencesError> {
        self.sequences().list(filter, limit).await
    }

    #[cfg(feature = "sequences")]
    async fn set_sequence(
        &self,
        consumer: &str,
        stream: &str,
        number: i64,
        mode: Mode,
    ) -> Result<StreamChange, SequencesError> {
        self.inner
            .set_sequence(consumer, stream, number, mode)
            .await
    }

    async fn list_schedules(&self, from: &str, limit: u32) -> Result<Vec<Schedule>, Error> {
        Outbox::list_schedules(self, from, limit).await
    }

    async fn raise_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, ScheduleError> {
        Outbox::raise_schedule(self, name, mode).await
    }

    async fn end_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, ScheduleError> {
        Outbox::end_schedule(self, name, mode).await
    }

    async fn end_tenant_schedules(
        &self,
        tenant: &str,
        mode: Mode,
    ) -> Result<Vec<String>, ScheduleError> {
        Outbox::end_tenant_schedules(self, tenant, mode).await
    }

    async fn resolve_incident(
        &self,
        kind: IncidentKind,
        resolution: Resolution,
        mode: Mode,
    ) -> Result<Resolved, IncidentError> {
        self.inner.resolve_incident(kind, resolution, mode).await
    }

    async fn forget_consumer(&self, consumer: &str, note: Note) -> Result<bool, Error> {
        Outbox::forget_consumer(self, consumer, note).await
    }

    async fn pause_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError> {
        Outbox::pause_consumer(self, consumer, mode).await
    }

    async fn resume_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError> {
        Outbox::resume_consumer(self, consumer, mode).await
    }

    async fn republish(
        &self,
        request: &mut RepublishRequest,
        others: &[Arc<dyn Operations>],
        mode: Mode,
        progress: &mut (dyn FnMut(Republished) + Send),
    ) -> Result<Republished, RepublishError> {
        let inboxes = others.iter().map(|other| other.__service()).collect();
        request.change(self, inboxes, mode, progress).await
    }

    async fn purge(
        &self,
        retention: Retention,
        mode: Mode,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Removed, PurgeError> {
        let cleaner = Cleaner::new(self.clone(), retention)?;
        Ok(cleaner.part.change(mode, progress).await?)
    }

    async fn stored_retention(&self) -> Result<Option<Retention>, Error> {
        self.inner.stored_retention().await
    }

    async fn check_tables(&self) -> Result<(), Error> {
        match Outbox::check_migrations(self).await {
            Err(Error::NotMigrated { found, .. }) if supports_operators(found) => Ok(()),
            checked => checked,
        }
    }

    async fn check_migrations(&self) -> Result<(), Error> {
        Outbox::check_migrations(self).await
    }

    async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        Outbox::missing_migrations(self).await
    }

    async fn migrate(&self) -> Result<(), Error> {
        Outbox::migrate(self).await
    }

    async fn try_migrate(&self) -> Result<bool, Error> {
        self.inner.store.check_version().await?;
        self.inner.store.migrate(Duration::ZERO).await
    }

    async fn other_outboxes(&self) -> Result<Vec<Finding>, Error> {
        self.inner.other_outboxes().await
    }

    async fn stored_routing(&self) -> Result<Option<Routing>, Error> {
        Outbox::stored_routing(self).await
    }

    async fn store_relay_routing(&self, routing: &Routing) -> Result<(), Error> {
        Outbox::store_relay_routing(self, routing).await
    }

    async fn run_relay(
        &self,
        publisher: Arc<dyn Publisher>,
        options: RelayOptions,
        health: HealthHandle,
        shutdown: Pin<Box<dyn Future<Output = ()> + Send>>,
    ) -> Result<(), OptionsError> {
        self.inner
            .run_relay_alone(publisher, options, health, shutdown)
            .await
    }
}
