use async_trait::async_trait;

use super::read::{Sagas, not_found};
use super::report::{SagaReport, SagaSummary};
use crate::domain::MessageContext;
use crate::operator::mode::Mode;
use crate::operator::note::Note;
use crate::operator::operations::{OperationError, Operations};
use crate::saga::locked::LockedSaga;
use crate::saga::raised::{cancel_scheduled, find_unhandled, remove_duplicates};
use crate::store::{Backend, Driver, EncodedEvent, Error, SagaRow, SagaStatus, Session, Signal};
use crate::unit_of_work::Outbox;

const CHANGING: &str = "changing a saga";

/// What an operator does with a running saga.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum SagaAction {
    /// Ends it without an event.
    Complete,
    /// Raises its stored compensations, the last one first, and ends it. No method of the saga is called. It is
    /// refused after the [pivot](crate::saga::SagaContext::pivot).
    Compensate,
    /// Makes the scheduled timeout with this name due. A running instance then calls its method.
    FireTimeout(String),
}

impl Sagas {
    /// Reports what [`apply`](Self::apply) would do now. It only reads.
    ///
    /// # Errors
    /// The errors of [`apply`](Self::apply).
    pub async fn dry_run(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
    ) -> Result<SagaReport, OperationError> {
        self.operations
            .change_saga(saga, id, action, Mode::DryRun)
            .await
    }

    /// Changes a running saga, requeues the messages that wait for it, and stores the note.
    ///
    /// # Errors
    /// [`OperationError`] if the saga is not running, if it has not scheduled the timeout, if a compensation would follow
    /// its pivot, or if the database fails.
    pub async fn apply(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        note: Note,
    ) -> Result<SagaReport, OperationError> {
        self.operations
            .change_saga(saga, id, action, Mode::Apply(note))
            .await
    }
}

impl Operations {
    /// See [`Sagas::apply`].
    pub async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        mode: Mode,
    ) -> Result<SagaReport, OperationError> {
        if let Mode::Apply(note) = mode {
            return self.outbox.change_saga(saga, id, action, note).await;
        }
        let mut row = self.find_saga(saga, id).await?;
        let mut connection = self.service.connection().await?;
        let (report, _) = action
            .plan(&mut *connection, &*self.service.store, &mut row)
            .await?;
        Ok(report)
    }
}

/// The only operation that needs the type of the database, because it raises events in a unit of work.
#[async_trait]
pub(in crate::operator) trait ChangeSaga:
    std::fmt::Debug + Send + Sync
{
    async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        note: Note,
    ) -> Result<SagaReport, OperationError>;
}

#[async_trait]
impl<DB: Backend> ChangeSaga for Outbox<DB> {
    async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        note: Note,
    ) -> Result<SagaReport, OperationError> {
        let store = &*self.inner.store;
        let mut transaction = self.inner.begin_write().await?;
        let connection = transaction.connection();
        let row = store
            .lock_saga(connection, &SagaRow::key_of(saga, id)?)
            .await
            .map_err(Error::database(CHANGING))?;
        let row = row.ok_or_else(|| not_found(saga, id))?;
        let run = note.row(self.inner.clock.new_id()).run;
        store
            .note_saga(connection, &row, action.name(), note.row(run))
            .await
            .map_err(Error::database(CHANGING))?;

        let context = MessageContext::new()
            .correlation_id(&row.progress.correlation_id)
            .causation_id(run.to_string());
        let mut changed = row.clone();
        let (report, events) = action.plan(connection, store, &mut changed).await?;
        cancel_scheduled(connection, store, &events).await?;
        let mut unit_of_work = self.begin_within(transaction, context);
        let mut locked = LockedSaga::new(&mut unit_of_work, row);
        locked.row = changed;
        // A dead letter may be obsolete now, and must not block the later messages.
        locked.wake().await?;
        locked.fire_timeouts(locked.row.now).await?;
        locked.save(events)?;
        unit_of_work.commit().await?;
        // The commit signals in the background, and this process may end before.
        self.inner.signal_now(Signal::Events).await;
        self.inner.signal_now(Signal::Parked).await;
        tracing::info!(
            target: "outbox_runtime::saga::operations",
            saga,
            id,
            operator = note.operator(),
            action = action.name(),
            "an operator changed a saga"
        );
        Ok(report)
    }
}

impl SagaAction {
    const fn name(&self) -> &'static str {
        match self {
            Self::Complete => "complete",
            Self::Compensate => "compensate",
            Self::FireTimeout(_) => "fire_timeout",
        }
    }

    /// Changes the row in memory. Returns the report, and the events to raise.
    async fn plan(
        &self,
        connection: &mut dyn Session,
        store: &dyn Driver,
        row: &mut SagaRow,
    ) -> Result<(SagaReport, Vec<EncodedEvent>), OperationError> {
        if row.status != SagaStatus::Running {
            return Err(OperationError::Refused(format!(
                "the saga has the status {}; only a running saga can be changed",
                row.status.as_str()
            )));
        }
        let mut events = Vec::new();
        match self {
            Self::Complete => row.end(),
            Self::Compensate if row.progress.is_past_pivot => {
                return Err(OperationError::PastPivot);
            }
            Self::Compensate => {
                events = row.compensate();
                row.end();
            }
            Self::FireTimeout(name) => make_due(row, name)?,
        }
        let skipped = remove_duplicates(connection, store, &mut events).await?;
        let unhandled = find_unhandled(connection, store, &events).await?;
        let raised = events.iter().map(|event| event.event_type.to_string());
        let report = SagaReport {
            saga: SagaSummary::new(row),
            raised: raised.collect(),
            skipped,
            unhandled,
        };
        Ok((report, events))
    }
}

fn make_due(row: &mut SagaRow, name: &str) -> Result<(), OperationError> {
    let age = row.age();
    let timeouts = &mut row.progress.timeouts;
    let Some(timeout) = timeouts.iter_mut().find(|timeout| timeout.name == name) else {
        let scheduled = Vec::from_iter(timeouts.iter().map(|timeout| &timeout.name));
        return Err(OperationError::NotFound(format!(
            "the timeout `{name}` is not scheduled; the saga has {scheduled:?}"
        )));
    };
    // An earlier message of the timeout may have been discarded. If not, it has no effect any more. A held message keeps
    // its place ahead of the late events.
    timeout.message = timeout.message.filter(|_| timeout.is_held);
    timeout.after = timeout.after.min(age);
    Ok(())
}
