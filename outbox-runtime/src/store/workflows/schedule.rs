use std::future::Future;

use crate::store::{Dialect, Session, SqlResult, Store, TypedStore};

/// The result of moving due events.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MovedEvents {
    /// The number of events that are no longer scheduled.
    pub taken: u64,
    /// The number of events that were added to the outbox. Events whose business key is already in the outbox are
    /// dropped.
    pub stored: u64,
}

/// Stores scheduled events.
pub trait ScheduleStore: Dialect {
    /// Deletes the scheduled events with these keys, in the transaction of the connection. Returns whether it
    /// deleted one.
    ///
    /// If a relay is moving the event to the outbox, or another transaction is replacing it, the call waits for it.
    fn cancel_scheduled(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> impl Future<Output = SqlResult<bool>> + Send;

    /// Moves up to `most` due events to the outbox, the oldest first. It is one statement, or part of a transaction of
    /// the caller.
    fn move_due(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> impl Future<Output = SqlResult<MovedEvents>> + Send;
}

/// Scheduled events.
impl Store {
    /// Whether an event with one of these keys is scheduled.
    pub(crate) async fn is_scheduled(
        &self,
        connection: &mut dyn Session,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        let query = self.sql.scheduled_exists.bind(event_type).bind(keys);
        query.one(connection).await
    }

    /// Returns the milliseconds until the next event is due, by the database's clock. Negative if it is overdue, `None`
    /// if no event is scheduled.
    pub(crate) async fn next_due(&self, connection: &mut dyn Session) -> SqlResult<Option<i64>> {
        self.sql.scheduled_next.query().one(connection).await
    }
}

/// Maximum number of attempts to cancel an event that other transactions keep replacing.
#[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(in crate::store) const MAX_CANCELLATIONS: usize = 100;

#[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(in crate::store) fn always_rescheduled() -> sqlx::Error {
    let text = "other transactions keep rescheduling the event; retry the unit of work";
    sqlx::Error::Io(std::io::Error::other(text))
}
