//! All operations of operators behind one trait, whatever the database. Start with [`Operations`].

mod message_ref;
mod outbox;

use std::fmt::Debug;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;

pub use self::message_ref::MessageRef;
use super::dead_letters::{
    AuditEntry, Causes, DeadLetterError, OperatorAction, Page, ParkedDetails, ParkedFilter,
    ParkedId, ParkedMessage, Preview, RunState, Selection, Totals,
};
use super::external_calls::{ExternalCallsError, Settlement, SettlementReport, UnsettledCall};
use super::incidents::{IncidentError, IncidentKind, Resolution, Resolved};
pub use super::inspect::Pause;
use super::inspect::{ActivityPoint, EventCursor, EventDetails, EventFilter, EventPage};
use super::inspect::{DatabaseCheck, Finding, KnownNames, Status};
pub use super::mode::Mode;
pub use super::move_consumer::{MoveError, MoveReport};
use super::note::Note;
pub use super::pause::{PauseError, PauseReport};
pub use super::purge::PurgeError;
use super::republish::{RepublishError, RepublishRequest, Republished};
use super::sagas::{SagaAction, SagaDetails, SagaReport, SagaSummary, SagasError};
use super::schedules::{Schedule, ScheduleError};
#[cfg(feature = "sequences")]
use super::sequences::{SequencesError, StreamChange, StreamFilter, StreamSummary};
use crate::broker::{Publisher, Routing};
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::relay::RelayOptions;
use crate::retention::{Removed, Retention};
use crate::service::Service;
use crate::store::{Backend, Error, Migration, SagaFilter};
use crate::unit_of_work::Outbox;

/// The number of messages that `change_messages` changes in one transaction.
const CHUNK: u32 = 500;

impl<DB: Backend> Outbox<DB> {
    /// Returns a handle to this outbox whose type does not name the database, for tools such as the `outbox` command.
    pub fn operations(&self) -> Arc<dyn Operations> {
        // It is generic, so that only the programs that call it compile the operations.
        Arc::new(self.clone())
    }
}

/// The private part of [`Operations`].
pub(crate) trait HasService {
    fn __service(&self) -> &Service;
}

impl<DB: Backend> HasService for Outbox<DB> {
    fn __service(&self) -> &Service {
        &self.inner.service
    }
}

/// The outbox of a service on any database, from [`Outbox::operations`].
///
/// A tool can keep the services of different databases in one list, and needs no type parameters. A change with a
/// [`Mode`] has a dry run. Each method fails if the database does, or if an argument is out of its range. One that only
/// reads is cancel safe. One that refers to another item has the errors and the cancel safety of that item.
///
/// The trait is sealed, and a release can add methods.
///
/// ```
/// use outbox_runtime::dead_letters::Note;
/// use outbox_runtime::operations::{Mode, Operations};
/// use outbox_runtime::saga::{SagaAction, SagaFilter};
///
/// async fn compensate_overdue(outbox: &dyn Operations) -> Result<(), Box<dyn std::error::Error>> {
///     let (action, note) = (SagaAction::Compensate, Note::new("ada", "the warehouse has closed")?);
///     for saga in outbox.list_sagas(&SagaFilter::new().overdue(), None, 100).await? {
///         let (name, id) = (&saga.saga, &saga.id);
///         let report = outbox.change_saga(name, id, &action, Mode::DryRun).await?;
///         if report.unhandled.is_empty() {
///             outbox.change_saga(name, id, &action, Mode::Apply(note.clone())).await?;
///         }
///     }
///     Ok(())
/// }
/// ```
#[allow(private_bounds, reason = "`HasService` seals the trait")]
#[async_trait]
pub trait Operations: HasService + Debug + Send + Sync {
    /// The service's name.
    fn service(&self) -> &str;

    /// The name in texts for people. For `default`, which a tool uses if it has only a URL, it is the name in the tables.
    async fn shown_name(&self) -> String {
        self.__service().shown_name(self.service()).await
    }

    /// See [`Outbox::status`].
    async fn status(&self) -> Result<Status, Error> {
        self.__service().status().await
    }

    /// Checks the schema, the privileges of the pool's role, the server's settings and its clock. It also works
    /// without the tables, and without privileges.
    ///
    /// Cancel safe: its only write is one transaction, which stores an [incident](crate::incidents) of reused ids.
    async fn check_database(&self) -> Result<DatabaseCheck, Error> {
        self.__service().check_database().await
    }

    /// Lists events without their payloads, the last written first. `limit` is their maximum number, 1 to 1,000.
    ///
    /// A page reads at most 100,000 events for a condition without an index. It can then be short or empty although it
    /// has a [`next`](EventPage::next) one.
    async fn list_events(
        &self,
        filter: &EventFilter,
        after: Option<&EventCursor>,
        limit: u32,
    ) -> Result<EventPage, Error> {
        self.__service().list_events(filter, after, limit).await
    }

    /// Reads an event of the outbox with its payload. Returns `None` if it is not found.
    ///
    /// Without an index on message ids, it searches the newest 100,000 events, and 100,000 around the id's time. It only
    /// reads, and fails if the database does.
    async fn show_event(&self, id: MessageRef) -> Result<Option<EventDetails>, Error> {
        self.__service().show_event(id).await
    }

    /// Estimates backlog, delay and throughput at `points` times, 1 to 1,000, in the last `window`, 1 second to 366 days.
    /// The oldest point is first, and the last one is the present. [`ActivityPoint`] has the limits of the estimate.
    async fn activity(&self, window: Duration, points: u32) -> Result<Vec<ActivityPoint>, Error> {
        self.__service().activity(window, points).await
    }

    /// Reads the names of all handlers, and those in the newest 1,000 events, parked messages and notes, and in 1,000
    /// sagas.
    async fn known_names(&self) -> Result<KnownNames, Error> {
        self.__service().known_names().await
    }

    /// Lists what all operators or one have done, newest first. `limit` is the maximum number of runs, 1 to 10,000.
    async fn audit(
        &self,
        since: OffsetDateTime,
        operator: Option<&str>,
        limit: u32,
    ) -> Result<Vec<AuditEntry>, DeadLetterError> {
        self.__service().audit(since, operator, limit).await
    }

    /// Whether the audit has a change with this [id](Note::with_run).
    async fn has_run(&self, run: uuid::Uuid) -> Result<bool, Error> {
        let notes = crate::service::store_read!(
            self.__service(),
            "reading the notes of operators",
            audit_subjects(run, 1)
        )?;
        Ok(!notes.is_empty())
    }

    /// Groups dead and retrying messages by cause and consumer. `limit` is the maximum number of groups, 1 to 10,000.
    /// The result also has the recent [final failures](crate::dead_letters::FinalCause).
    async fn message_causes(&self, limit: u32) -> Result<Causes, DeadLetterError> {
        self.__service().message_causes(limit).await
    }

    /// See [`DeadLetters::list`](crate::dead_letters::DeadLetters::list).
    async fn list_messages(
        &self,
        filter: &ParkedFilter,
        after: Option<ParkedId>,
        limit: u32,
    ) -> Result<Page, DeadLetterError> {
        self.__service().list_messages(filter, after, limit).await
    }

    /// See [`DeadLetters::show`](crate::dead_letters::DeadLetters::show).
    async fn show_message(&self, id: ParkedId) -> Result<Option<ParkedDetails>, DeadLetterError>;

    /// Counts the selected messages, lists their errors and external calls, and makes a
    /// [dry run](crate::dead_letters::DeadLetters::dry_run) of the first ones.
    async fn preview_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
    ) -> Result<Preview, DeadLetterError> {
        self.__service().preview_messages(action, selection).await
    }

    /// Requeues or discards messages, see [`Run`](crate::dead_letters::Run). `progress` receives the totals after each
    /// chunk of up to 500 messages.
    async fn change_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
        mode: Mode,
        progress: &mut (dyn FnMut(Totals) + Send),
    ) -> Result<Totals, DeadLetterError> {
        let mut run = RunState::new(self.__service(), action, selection, mode);
        run.chunk = CHUNK;
        while let Some(chunk) = run.next_chunk().await? {
            progress(chunk.so_far);
        }
        Ok(run.into_totals())
    }

    /// See [`ExternalCalls::list`](crate::external_calls::ExternalCalls::list).
    async fn list_calls(
        &self,
        after: Option<i64>,
        limit: u32,
    ) -> Result<Vec<UnsettledCall>, ExternalCallsError> {
        self.__service().list_calls(after, limit).await
    }

    /// See [`ExternalCalls::settle`](crate::external_calls::ExternalCalls::settle).
    async fn settle_call(
        &self,
        id: i64,
        settlement: &Settlement,
        mode: Mode,
    ) -> Result<SettlementReport, ExternalCallsError> {
        self.__service().settle_call(id, settlement, mode).await
    }

    /// See [`Sagas::list`](crate::saga::Sagas::list).
    async fn list_sagas(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, SagasError> {
        self.__service().list_sagas(filter, after, limit).await
    }

    /// See [`Sagas::show`](crate::saga::Sagas::show).
    async fn show_saga(&self, saga: &str, id: &str) -> Result<SagaDetails, SagasError> {
        self.__service().show_saga(saga, id).await
    }

    /// Returns up to 1,000 events and timeouts of a saga that are parked in this database, or were discarded there.
    ///
    /// The saga can belong to another service. A compensation among them has not had its effect, whatever the saga's
    /// status.
    async fn parked_saga_events(
        &self,
        saga: &str,
        id: &str,
    ) -> Result<Vec<ParkedMessage>, SagasError> {
        self.__service().parked_saga_events(saga, id).await
    }

    /// See [`Sagas::apply`](crate::saga::Sagas::apply).
    async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        mode: Mode,
    ) -> Result<SagaReport, SagasError>;

    /// Lists up to `limit` streams of handlers with `sequence`, 1 to 1,000, by consumer and name.
    #[cfg(feature = "sequences")]
    async fn list_sequences(
        &self,
        filter: &StreamFilter,
        limit: u32,
    ) -> Result<Vec<StreamSummary>, SequencesError> {
        self.__service().list_sequences(filter, limit).await
    }

    /// Sets the last number of a stream, and wakes the messages that are then no longer early. It waits for a running
    /// handler of the stream, and fails if the stream is unknown. A cancelled call has its whole effect or none.
    ///
    /// Messages up to `number` are late afterwards. The next message can come from any aggregate.
    #[cfg(feature = "sequences")]
    async fn set_sequence(
        &self,
        consumer: &str,
        stream: &str,
        number: i64,
        mode: Mode,
    ) -> Result<StreamChange, SequencesError> {
        let service = self.__service();
        service.set_sequence(consumer, stream, number, mode).await
    }

    /// Lists up to `limit` schedules, 1 to 1,000, in the order of their names, beginning with `from`.
    async fn list_schedules(&self, from: &str, limit: u32) -> Result<Vec<Schedule>, Error> {
        self.__service().list_schedules(from, limit).await
    }

    /// See [`Outbox::raise_schedule`].
    async fn raise_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, ScheduleError> {
        self.__service().raise_schedule(name, mode).await
    }

    /// Deletes a schedule, and returns it. Its due ticks are not raised; those that were raised are still handled.
    ///
    /// Fails if the schedule is unknown, or a running instance declares it. A cancelled call has its whole effect or none.
    async fn end_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, ScheduleError> {
        self.__service().end_schedule(name, mode).await
    }

    /// Deletes all schedules of `raise_every` whose headers name this [tenant](crate::Tenants), and returns their names.
    /// Fails if the service has no tenants.
    ///
    /// Each transaction ends up to 200 schedules. After an error or a cancellation, another call ends the rest.
    async fn end_tenant_schedules(
        &self,
        tenant: &str,
        mode: Mode,
    ) -> Result<Vec<String>, ScheduleError> {
        self.__service().end_tenant_schedules(tenant, mode).await
    }

    /// Ends an [incident](crate::incidents) in one transaction. Fails if no such incident is open, or if its cause is
    /// still there.
    ///
    /// After reused ids, a backfill publishes the outbox from its start, in the order of its ids. After a replaced
    /// slot, it copies the unconfirmed events to the end of the outbox, so they arrive after newer ones. After a
    /// replay, the consumers apply the decision to its messages, in their order.
    async fn resolve_incident(
        &self,
        kind: IncidentKind,
        resolution: Resolution,
        mode: Mode,
    ) -> Result<Resolved, IncidentError> {
        let service = self.__service();
        service.resolve_incident(kind, resolution, mode).await
    }

    /// See [`Outbox::forget_consumer`].
    async fn forget_consumer(&self, consumer: &str, note: Note) -> Result<bool, Error> {
        self.__service().forget_consumer(consumer, note).await
    }

    /// See [`Outbox::move_consumer`].
    async fn move_consumer(
        &self,
        consumer: &str,
        to: &dyn Operations,
        mode: Mode,
    ) -> Result<MoveReport, MoveError> {
        let (from, to) = (self.__service(), to.__service());
        from.move_consumer(consumer, to, mode).await
    }

    /// See [`Outbox::pause_consumer`].
    async fn pause_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError>;

    /// See [`Outbox::resume_consumer`].
    async fn resume_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError>;

    /// Publishes events again, see [`Outbox::republish`]. `progress` receives the totals after each chunk.
    ///
    /// `others` are the services among which to find the [inbox](crate::republish::Republish::with_inbox_of) of another
    /// group. A dry run limits `request.positions` to the existing events, so that the real run leaves out later ones.
    async fn republish(
        &self,
        request: &mut RepublishRequest,
        others: &[Arc<dyn Operations>],
        mode: Mode,
        progress: &mut (dyn FnMut(Republished) + Send),
    ) -> Result<Republished, RepublishError> {
        let inboxes = others.iter().map(|other| other.__service().clone());
        request
            .change(self.__service(), inboxes.collect(), mode, progress)
            .await
    }

    /// Like [`Cleaner::clean_once`](crate::retention::Cleaner::clean_once), with a note for the audit. `progress` gets
    /// the rows of each step. The note is written first. If the disk is too full for it, it is written last.
    ///
    /// A dry run is an estimate from the oldest 10,000 finished rows of each table. It also counts old rows that stay
    /// because others need them, or because of [`at_least`](crate::retention::Keep::at_least).
    async fn purge(
        &self,
        retention: Retention,
        mode: Mode,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Removed, PurgeError>;

    /// The longest retention that the apps of the service have declared. `None` if all have the default.
    async fn stored_retention(&self) -> Result<Option<Retention>, Error> {
        self.__service().stored_retention().await
    }

    /// See [`Outbox::check_migrations`].
    async fn check_migrations(&self) -> Result<(), Error> {
        self.__service().store.check_migrations().await
    }

    /// See [`Outbox::missing_migrations`].
    async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        self.__service().store.missing_migrations().await
    }

    /// See [`Outbox::migrate`].
    async fn migrate(&self) -> Result<(), Error>;

    /// Finds outbox tables with another schema or prefix, which a tool with a wrong URL was meant to use. The result is
    /// empty if a service has ever used this outbox. It also works without the tables.
    ///
    /// | `code` of the finding | the other tables |
    /// |---|---|
    /// | `other_schema` | belong to this service. The name `default` matches each service, if the URL only lacks the schema or the prefix, or only has a schema too many |
    /// | `unknown_outbox` | differ in the same way, but their service is unknown |
    /// | `other_service` | are any others |
    ///
    /// It examines up to 50 outboxes. On MySQL, these are in the database of the connection or of the schema. It only
    /// reads, and fails if the database does.
    async fn other_outboxes(&self) -> Result<Vec<Finding>, Error> {
        self.__service().other_outboxes().await
    }

    /// The routing with which an [`App`](crate::App) last started. If none has, it is the last one of
    /// [`store_relay_routing`](Self::store_relay_routing).
    async fn stored_routing(&self) -> Result<Option<Routing>, Error>;

    /// Stores the routing of a [`Relay`](crate::relay::Relay) that runs without an [`App`](crate::App). After a cancelled
    /// call, it may or may not be stored.
    async fn store_relay_routing(&self, routing: &Routing) -> Result<(), Error>;

    /// Runs a relay until `shutdown` resolves, see [`Relay::run_until`](crate::relay::Relay::run_until).
    ///
    /// Like an [`App`](crate::App), it restarts the relay after a panic, checks the database and the broker's settings
    /// for `health`, and samples metrics.
    async fn run_relay(
        &self,
        publisher: Arc<dyn Publisher>,
        options: RelayOptions,
        health: HealthHandle,
        shutdown: Pin<Box<dyn Future<Output = ()> + Send>>,
    ) -> Result<(), OptionsError> {
        self.__service()
            .run_relay_alone(publisher, options, health, shutdown)
            .await
    }
}
