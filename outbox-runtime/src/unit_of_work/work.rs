use std::fmt;
use std::sync::Arc;

use time::OffsetDateTime;
use uuid::Uuid;

use super::forgotten::{Changes, Tracker, note_begin, note_error};
use super::group::PendingCommits;
use super::outbox::Outbox;
use super::retry_lock::RetryLock;
use super::saga_effects::SagaEffects;
use super::stage::Stage;
use super::transaction::access::{Access, Link};
use super::transaction::step::Step;
use crate::domain::{CommitFlag, EventSet, HandledMessage, MessageContext};
use crate::service::{WriteTransaction, dead_connection};
use crate::store::{self, Backend, Error, Table, WriteBatch};
use crate::telemetry::trace_context;

/// A business transaction. It loads aggregates, stages their changes and events, and commits them together.
///
/// Loading needs no database transaction, because a version check detects concurrent changes. The commit
/// writes all staged changes and events, on PostgreSQL in one statement. Some operations open a transaction
/// earlier: [`connection`](Self::connection), row locks, savepoints, `CustomPersistence`, and saving more
/// than 200 aggregates.
///
/// If you drop the unit of work without a commit, everything is rolled back. If it has changes, a handler or
/// [`retry`](Outbox::retry) that ends with `Ok` fails, and elsewhere the drop is logged once for each type. Call
/// [`rollback`](Self::rollback) to drop changes on purpose.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # typed_id! { pub struct OrderId(i64); }
/// # #[domain_event(version = 1)] pub struct OrderPaid { pub order_id: OrderId }
/// #[aggregate(events(OrderPaid))]
/// pub struct Order { id: OrderId, paid: bool, root: AggregateRoot }
///
/// impl Order {
///     fn pay(&mut self) {
///         self.paid = true;
///         let order_id = self.id.clone();
///         self.raise(OrderPaid { order_id });
///     }
/// }
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn pay(outbox: &Outbox<sqlx::Sqlite>, id: OrderId) -> Result<()> {
///     let mut uow = outbox.begin(MessageContext::new().correlation_id("order-7")).await?;
///     let mut order = uow.get::<Order>(&id).await?;
///     order.pay();
///     uow.save(&mut order).await?;
///     uow.commit().await
/// }
/// ```
///
/// # Cancel safety
/// After a cancelled method, the unit of work can only be rolled back: further methods return
/// [`Error::MustRollBack`]. A cancelled commit has stored either everything or nothing. To find out, load the
/// aggregate and check its version.
pub struct UnitOfWork<'a, DB: Backend> {
    pub(super) outbox: Outbox<DB>,
    pub(super) access: Access<'a, DB>,
    pub(crate) stage: Stage<DB>,
    pub(super) context: MessageContext,
    /// `None` outside of a handler.
    pub(crate) handled: Option<HandledMessage>,
    /// The shared commits for which the loads of a handler wait.
    pub(crate) pending: Option<Arc<PendingCommits>>,
    pub(super) savepoints: Vec<OpenSavepoint>,
    /// The commit sets these flags. There is one for the unit of work and one for each savepoint, because
    /// the changes since a savepoint can be rolled back separately.
    pub(super) flags: Vec<CommitFlag>,
    pub(super) step: Step,
    /// The tables for which it has taken ids.
    pub(super) generated: Vec<&'static Table>,
    /// The number of rows of the loaded aggregates.
    pub(super) loaded_rows: usize,
    /// Whether an event was scheduled.
    pub(super) has_scheduled: bool,
    pub(super) saga: Option<SagaEffects>,
    /// The request whose key the transaction has reserved, until its answer is staged.
    pub(super) unanswered: Option<Uuid>,
    /// Whether the transaction belongs to the user.
    pub(super) is_joined: bool,
    /// Whether the transaction must be checked, because user code had access to its connection.
    pub(super) needs_check: bool,
    pub(super) retry_lock: RetryLock,
}

/// The state of a unit of work when the savepoint was created.
#[derive(Debug, Clone, Copy)]
pub(super) struct OpenSavepoint {
    pub(super) number: u64,
    pub(super) events: usize,
    pub(super) copies: usize,
    pub(super) watched: usize,
    pub(super) cancellations: usize,
    pub(super) flags: usize,
    pub(super) changes: Changes,
}

/// Beginning a unit of work.
impl<DB: Backend> Outbox<DB> {
    /// Begins a unit of work. It uses no connection before the first load or write, except once in a process with tenants.
    ///
    /// # Errors
    /// [`Error::Context`] if the context is invalid, or lacks a required [tenant](crate::Tenants).
    /// [`Error::ReleaseRefused`] if the stored keys don't match the declaration of the tenants.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn begin(&self, context: MessageContext) -> Result<UnitOfWork<'static, DB>, Error> {
        let context = self.complete(context)?;
        if self.inner.has_unchecked_keys() {
            Box::pin(self.inner.check_keys(None)).await?;
        }
        let mut unit = UnitOfWork::new(self.clone(), Link::Idle, context);
        note_begin(&mut unit.retry_lock);
        Ok(unit)
    }

    /// Begins a unit of work in a handler's transaction.
    pub(crate) fn begin_within(
        &self,
        transaction: WriteTransaction,
        context: MessageContext,
    ) -> UnitOfWork<'static, DB> {
        UnitOfWork::new(self.clone(), Link::Transaction(transaction), context)
    }
}

impl<'a, DB: Backend> UnitOfWork<'a, DB> {
    pub(crate) fn new(outbox: Outbox<DB>, link: Link<'a, DB>, context: MessageContext) -> Self {
        let is_joined = matches!(link, Link::Joined(_));
        let tracker = match link {
            Link::Transaction(_) | Link::Group(_) => Tracker::default(),
            _ => Tracker::begin(is_joined),
        };
        let mut access = Access::new(link);
        // The host of a group has set the tenant.
        if let (Some(tenants), None) = (outbox.inner.tenants, access.member()) {
            access.use_tenant(tenants, tenants.named_in(&context.headers));
        }
        Self {
            stage: Stage::new(&outbox.inner, &context),
            is_joined,
            needs_check: is_joined,
            outbox,
            access,
            context,
            handled: None,
            pending: None,
            savepoints: Vec::new(),
            flags: Vec::new(),
            step: Step::new(tracker),
            generated: Vec::new(),
            loaded_rows: 0,
            has_scheduled: false,
            saga: None,
            unanswered: None,
            retry_lock: RetryLock::default(),
        }
    }

    /// Whether an event was raised or scheduled.
    pub(crate) fn has_events(&self) -> bool {
        self.stage.events() > 0 || self.has_scheduled
    }

    /// The context of the events.
    pub fn context(&self) -> &MessageContext {
        &self.context
    }

    /// The current time, see [`Outbox::now`].
    pub fn now(&self) -> OffsetDateTime {
        self.outbox.now()
    }

    /// Raises an event without an aggregate. Such events have no guaranteed order. To keep the order of a handler's
    /// message, use [`forward`](Self::forward).
    ///
    /// # Errors
    /// [`Error::Encode`] or [`Error::Key`] if the event can't be serialized, [`Error::Unstorable`] if it could
    /// not be read back, [`Error::MustRollBack`] after an earlier failure.
    pub fn raise<E: EventSet>(&mut self, event: E) -> Result<(), Error> {
        self.step.begin()?;
        self.stage.event(event.__inner(), None)?;
        self.step.tracker.changed(event.__inner().event_type());
        self.step.finish();
        Ok(())
    }

    /// Raises an event of an aggregate that your own SQL or another database library stores. The events of an aggregate
    /// are published in order.
    ///
    /// `sequence` is the event's number within the aggregate, from 1. Take it from a version column, which this
    /// transaction increases by one for each event: `SET version = version + 1 .. RETURNING version`. That update locks
    /// the row until the commit, which keeps concurrent transactions in order.
    ///
    /// # Errors
    /// [`Error::InvalidSequence`] if the sequences of the aggregate do not increase, and the errors of
    /// [`raise`](Self::raise).
    pub fn raise_for<E: EventSet>(
        &mut self,
        aggregate_type: &'static str,
        aggregate_id: impl fmt::Display,
        sequence: i64,
        event: E,
    ) -> Result<(), Error> {
        self.step.begin()?;
        let id = aggregate_id.to_string();
        (self.stage).numbered_event(event.__inner(), aggregate_type, id, sequence)?;
        self.step.tracker.changed(event.__inner().event_type());
        self.step.finish();
        Ok(())
    }

    /// The connection of the transaction, for your own SQL.
    ///
    /// It opens the transaction and writes the staged changes, so that your SQL sees them. The commit writes
    /// the events. Do not commit or roll back the transaction with SQL. On MySQL, `TRUNCATE` and other DDL commit it,
    /// so the events are written first.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # async fn example(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
    /// sqlx::query("UPDATE counters SET orders = orders + 1")
    ///     .execute(&mut *uow.connection().await?)
    ///     .await?;
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    /// [`Error::Database`] if no transaction can begin, [`Error::Busy`] if SQLite's write lock is not
    /// available, and the errors of the staged changes, such as [`Error::VersionConflict`]. [`Error::Isolation`] if
    /// row-level security does not apply, or if a joined transaction has another tenant.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn connection(&mut self) -> Result<&mut DB::Connection, Error> {
        self.flush().await?;
        if self.is_joined {
            Box::pin(self.take_over_tenant()).await?;
        }
        self.needs_check = true;
        self.step.tracker.lent_connection();
        self.access.writer(&self.outbox).await
    }

    /// Rolls everything back. Dropping the unit of work has the same effect, but in the background.
    ///
    /// # Errors
    /// [`Error::Database`] if the connection was lost. The database then rolls everything back.
    ///
    /// # Cancel safety
    /// After a cancelled call, everything is still rolled back.
    pub async fn rollback(mut self) -> Result<(), Error> {
        self.step.tracker.rolled_back();
        match self.access.link {
            Link::Transaction(transaction) => transaction.rollback().await,
            _ => {
                // It fails if a statement has aborted the user's transaction, whose rollback restores the tenant.
                let _ = self.access.restore(&self.outbox, Ok(())).await;
                Ok(())
            }
        }
    }

    /// Opens the transaction and writes the staged changes.
    pub(super) async fn flush(&mut self) -> Result<(), Error> {
        self.step.begin()?;
        self.update_trace_context();
        self.step.tracker.flushed();
        let batch = if self.is_joined {
            self.check_second_transaction()?;
            // The user can commit the transaction at any time, so each change needs its events.
            self.stage.take()
        } else if DB::CAPABILITIES.commits_implicitly {
            // So can the user's DDL.
            self.stage.take_early()
        } else {
            self.stage.take_rows()
        };
        if batch.is_empty() {
            self.access.outbox_writer(&self.outbox).await?;
        } else {
            self.write_batch(batch).await?;
        }
        self.step.finish();
        Ok(())
    }

    /// Writes a batch in the transaction.
    pub(super) async fn write_batch(&mut self, mut batch: WriteBatch<DB>) -> Result<(), Error> {
        (batch.is_joined, batch.generated) = (self.is_joined, self.generated.clone());
        self.outbox.inner.limits.check(&batch)?;
        // The statement can confirm that its transaction is open only if that has already written a row. The transaction of a
        // handler has written its inbox row.
        let checks = self.needs_check && self.handled.is_some() && batch.can_check();
        batch.checks_transaction = checks;
        if !checks {
            self.check_transaction().await?;
        }
        let lost = self.access.lost(&self.outbox);
        // If a later statement is refused, the owner of the transaction could still commit the earlier ones.
        let needs_savepoint = self.is_joined && !batch.is_one_statement();
        let write = async {
            let connection = match batch.rows.is_empty() {
                true => self.access.outbox_writer(&self.outbox).await?,
                false => self.access.writer(&self.outbox).await?,
            };
            if needs_savepoint {
                return Box::pin(write_atomically(connection, &self.outbox, batch)).await;
            }
            batch
                .write(connection, &self.outbox.inner.typed.store)
                .await
        };
        let written = tokio::select! {
            biased;
            written = write => written,
            () = lost => Err(Error::database("writing a unit of work")(dead_connection())),
        };
        let written = self.access.restore(&self.outbox, written).await;
        self.needs_check &= written.is_err() || !checks;
        written
            .inspect_err(|error| self.outbox.notice(error))
            .map_err(|error| self.explain(error))
            .inspect_err(note_error)
    }

    /// Replaces the error of a write by a better one, if this unit of work is the cause.
    pub(super) fn explain(&self, error: Error) -> Error {
        match error {
            // The first save has locked the row, so nobody else has changed it.
            Error::VersionConflict {
                aggregate_type,
                aggregate_id,
                ..
            } if self.stage.has_saved_copies(aggregate_type, &aggregate_id) => Error::LoadedTwice {
                aggregate_type,
                aggregate_id,
            },
            Error::Database { source, .. }
                if self.is_joined && store::classify(&source).cause == store::Cause::WriteLock =>
            {
                Error::DeferredTransaction { source }
            }
            error => self.retry_lock.explain(error),
        }
    }

    /// Sets the trace context of the events to that of the current span.
    pub(super) fn update_trace_context(&mut self) {
        if let Some(trace) = trace_context::current_for(&self.context) {
            self.stage.set_trace_context(trace);
        }
    }

    /// Checks that the transaction is still open, if user code had access to the connection.
    pub(super) async fn check_transaction(&mut self) -> Result<(), Error> {
        // After an implicit end, an own transaction is followed by another one, whose commit fails.
        if self.needs_check && (self.is_joined || !DB::CAPABILITIES.commits_implicitly) {
            DB::check_transaction(self.access.outbox_writer(&self.outbox).await?)
                .await
                .map_err(Error::database(store::CONTINUING))
                .map_err(|error| self.retry_lock.explain(error))?;
            self.needs_check = false;
        }
        Ok(())
    }
}

/// Writes all of a batch or nothing, in a transaction that continues after an error.
async fn write_atomically<DB: Backend>(
    connection: &mut DB::Connection,
    outbox: &Outbox<DB>,
    batch: WriteBatch<DB>,
) -> Result<(), Error> {
    let failed = Error::database("writing a unit of work");
    DB::run(connection, "SAVEPOINT outbox_write".to_owned())
        .await
        .map_err(failed)?;
    let written = batch.write(connection, &outbox.inner.typed.store).await;
    let end = match written {
        Ok(()) => "RELEASE SAVEPOINT outbox_write",
        Err(_) => "ROLLBACK TO SAVEPOINT outbox_write; RELEASE SAVEPOINT outbox_write",
    };
    let ended = DB::run(connection, end.to_owned()).await;
    written.and(ended.map_err(failed))
}

impl<DB: Backend> fmt::Debug for UnitOfWork<'_, DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("UnitOfWork")
            .field("service", &self.outbox.service())
            .field("context", &self.context)
            .field("in_transaction", &self.access.in_transaction())
            .field("events", &self.stage.events())
            .finish_non_exhaustive()
    }
}
