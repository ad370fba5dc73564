//! Events as one SQL statement, for the transactions of other database libraries.

use std::fmt;
use std::time::{Duration, SystemTime};

use super::schedule::{due_after, due_at};
use super::system_time::from_system_time;
use crate::domain::{EventSet, MessageContext};
use crate::store::{Backend, Error};
use crate::telemetry::trace_context;
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::stage::Stage;

const UNCHECKED_KEYS: &str = "`statement` can't read whether the stored keys contain the tenant; call `Outbox::migrate` or \
                              `Outbox::check_migrations` when the process starts";

/// An SQL statement that inserts events into the outbox. It has one parameter, which is text.
///
/// Run it with any database library, in the transaction that changes the aggregates, after these changes. If it fails,
/// roll the transaction back. After the commit, call [`Outbox::wake`].
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[domain_event(version = 1)] pub struct OrderPaid { pub order_id: i64 }
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(outbox: Outbox<sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
/// let mut transaction = outbox.pool().begin().await?;
/// let pay = "UPDATE orders SET paid = 1, version = version + 1 WHERE id = 7 RETURNING version";
/// let version: i64 = sqlx::query_scalar(pay).fetch_one(&mut *transaction).await?;
///
/// let events = outbox
///     .statement(MessageContext::new())
///     .raise_for("Order", 7, version, OrderPaid { order_id: 7 })
///     .build()?;
/// sqlx::query(sqlx::AssertSqlSafe(events.sql()))
///     .bind(events.parameter())
///     .execute(&mut *transaction)
///     .await?;
/// transaction.commit().await?;
/// outbox.wake();
/// # Ok(())
/// # }
/// ```
#[must_use = "the events are stored only if you run the statement"]
pub struct EventStatement {
    sql: String,
    parameter: String,
    events: usize,
}

impl EventStatement {
    /// The SQL. It is the same for all statements of an outbox, so it can be prepared once. Statements with
    /// scheduled events have a second one.
    pub fn sql(&self) -> &str {
        &self.sql
    }

    /// The value of the parameter. It contains the payloads, so don't log it. Its format can change in any release.
    pub fn parameter(&self) -> &str {
        &self.parameter
    }
}

impl fmt::Debug for EventStatement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EventStatement")
            .field("events", &self.events)
            .finish_non_exhaustive()
    }
}

/// Collects the events of an [`EventStatement`]. [`build`](Self::build) returns the first error.
#[must_use = "call `build`, and run the statement"]
pub struct EventStatementBuilder<'a, DB: Backend> {
    pub(crate) outbox: &'a Outbox<DB>,
    context: MessageContext,
    pub(crate) stage: Result<Stage<DB>, Error>,
}

impl<DB: Backend> Outbox<DB> {
    /// Begins an [`EventStatement`], with which SeaORM, Diesel or another library stores events in its own transaction.
    pub fn statement(&self, context: MessageContext) -> EventStatementBuilder<'_, DB> {
        let stage = self.complete(context.clone());
        EventStatementBuilder {
            outbox: self,
            stage: stage.map(|context| Stage::new(&self.inner, &context)),
            context,
        }
    }
}

impl<DB: Backend> EventStatementBuilder<'_, DB> {
    /// Adds an event of an aggregate. The events of an aggregate are published in order.
    ///
    /// `sequence` is the event's number within the aggregate, from 1. Take it from a version column, which the
    /// transaction increases by one for each event: `SET version = version + 1 .. RETURNING version`. That update locks
    /// the row until the commit, which keeps concurrent transactions in order.
    pub fn raise_for<E: EventSet>(
        self,
        aggregate_type: &'static str,
        aggregate_id: impl fmt::Display,
        sequence: i64,
        event: E,
    ) -> Self {
        let id = aggregate_id.to_string();
        self.add(|stage| stage.numbered_event(event.__inner(), aggregate_type, id, sequence))
    }

    /// Adds an event without an aggregate. Such events have no guaranteed order.
    pub fn raise<E: EventSet>(self, event: E) -> Self {
        self.add(|stage| stage.event(event.__inner(), None))
    }

    /// Schedules an event without an aggregate. The delay begins when the statement runs.
    pub fn raise_after<E: EventSet>(self, event: E, wait: Duration) -> Self {
        self.add(|stage| stage.schedule(event.__inner(), due_after(wait)?))
    }

    /// Schedules an event without an aggregate, for a time of chrono, jiff or the crate `time`.
    pub fn raise_at<E: EventSet>(self, event: E, at: impl TryInto<SystemTime>) -> Self {
        let due = from_system_time(at).map(|at| due_at(&self.outbox.inner, at));
        self.add(|stage| stage.schedule(event.__inner(), due?))
    }

    /// Creates the statement. Without events, it inserts nothing.
    ///
    /// # Errors
    /// [`Error::Context`] if the context is invalid, [`Error::InvalidSequence`] if the sequences of an aggregate do not
    /// increase, [`Error::Encode`] or [`Error::Key`] if an event can't be serialized, [`Error::Unstorable`] if it could
    /// not be read back, [`Error::EventTooLarge`], [`Error::TooFarAhead`]. On SQLite and MySQL, [`Error::InvalidArgument`]
    /// if only some of the events are scheduled. With tenants, [`Error::InvalidTenants`] unless this process has called
    /// `migrate` or `check_migrations`, or has started an app.
    pub fn build(self) -> Result<EventStatement, Error> {
        let mut stage = self.stage?;
        if let Some(trace) = trace_context::current_for(&self.context) {
            stage.set_trace_context(trace);
        }
        let batch = stage.take();
        self.outbox.inner.limits.check(&batch)?;
        let is_default = self
            .outbox
            .inner
            .tenants
            .is_some_and(|tenants| !tenants.has_named_keys);
        if is_default && self.outbox.inner.has_unchecked_keys() {
            return Err(Error::InvalidTenants {
                reason: UNCHECKED_KEYS.to_owned(),
            });
        }
        if !batch.events.is_empty() {
            self.outbox.inner.signal_before_commit();
        }
        Ok(EventStatement {
            sql: self.outbox.inner.typed.store.insert_json_events(&batch)?,
            parameter: batch.events_as_json()?,
            events: batch.events.len() + batch.scheduled.len(),
        })
    }

    fn add(mut self, add: impl FnOnce(&mut Stage<DB>) -> Result<(), Error>) -> Self {
        self.stage = (self.stage).and_then(|mut stage| add(&mut stage).map(|()| stage));
        self
    }
}

impl<DB: Backend> fmt::Debug for EventStatementBuilder<'_, DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EventStatementBuilder")
            .field("events", &self.stage.as_ref().map(Stage::events))
            .finish_non_exhaustive()
    }
}
