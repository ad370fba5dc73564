//! The operations on sagas. Times are Unix milliseconds by the database's clock.

use std::time::Duration;

use uuid::Uuid;

use crate::store::driver::millis::delay_millis;
use crate::store::{NoteRow, SagaRow, SagaStatus, Session, SqlResult, Store};

/// Fewer overdue sagas are read by their deadline and sorted. More are found among the running ones.
const FEW_OVERDUE: i64 = 10_000;

/// Selects sagas. All conditions must hold. Default: all sagas.
///
/// [`Sagas`](crate::saga::Sagas) has an example.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[must_use]
pub struct SagaFilter {
    saga: Option<String>,
    status: Option<SagaStatus>,
    is_overdue: bool,
    min_age: Option<i64>,
}

impl SagaFilter {
    /// Selects all sagas.
    pub fn new() -> Self {
        Self::default()
    }

    /// Selects the sagas with this `consumer` name.
    pub fn saga(mut self, name: impl Into<String>) -> Self {
        self.saga = Some(name.into());
        self
    }

    /// Selects the sagas with this status.
    pub const fn status(mut self, status: SagaStatus) -> Self {
        self.status = Some(status);
        self
    }

    /// Selects the running sagas that are older than their `overdue_after`.
    pub const fn overdue(mut self) -> Self {
        self.is_overdue = true;
        self
    }

    /// Selects the sagas that started at least `age` ago.
    pub fn older_than(mut self, age: Duration) -> Self {
        self.min_age = Some(delay_millis(age));
        self
    }

    /// The lowest key of the selected sagas, and one above all their keys. Keys are ASCII, and begin with the name and
    /// `/`, unless a long name is replaced by a hash.
    fn key_range(&self) -> (String, String) {
        let prefix = self.saga.as_ref().map(|name| SagaRow::key_of(name, ""));
        let prefix = prefix.and_then(Result::ok).filter(|key| key.len() <= 100);
        let prefix = prefix.unwrap_or_default();
        let end = format!("{prefix}\x7f");
        (prefix, end)
    }
}

/// A row of `saga_history.sql`: time, message id, event type or action, inbox key or reason, and the operator of a note.
pub(crate) type HistoryRow = (i64, Uuid, String, String, Option<String>);

/// A row of `saga_kinds.sql`: name, version of the state, names of the timeouts, and the number of such sagas.
pub(crate) type SagaKind = (String, i64, String, i64);

/// Sagas.
impl Store {
    /// Reads a saga.
    pub(crate) async fn find_saga(
        &self,
        connection: &mut dyn Session,
        key: &str,
    ) -> SqlResult<Option<SagaRow>> {
        let query = self.sql.saga_find.bind(key);
        query.optional(connection).await
    }

    /// Reads a saga, and locks it until the transaction ends.
    pub(crate) async fn lock_saga(
        &self,
        connection: &mut dyn Session,
        key: &str,
    ) -> SqlResult<Option<SagaRow>> {
        let query = self.sql.saga_lock.bind(key);
        query.optional(connection).await
    }

    /// Like [`lock_saga`](Self::lock_saga), but returns `None` if another transaction has the lock.
    pub(crate) async fn try_lock_saga(
        &self,
        connection: &mut dyn Session,
        key: &str,
    ) -> SqlResult<Option<SagaRow>> {
        let query = self.sql.saga_try_lock.bind(key);
        query.optional(connection).await
    }

    /// Inserts a saga that has not started, unless it exists. Returns the locked row.
    pub(crate) async fn add_saga(
        &self,
        connection: &mut dyn Session,
        key: &str,
        saga: &str,
        id: &str,
    ) -> SqlResult<SagaRow> {
        let query = self.sql.saga_add.bind(key).bind(saga).bind(id);
        query.one(connection).await
    }

    /// Whether a lane has parked messages.
    pub(crate) async fn has_parked(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<bool> {
        let query = self.sql.saga_parked.bind(consumer).bind(lane);
        query.one(connection).await
    }

    /// Makes a waiting lane due and resets its attempts, even if its first message is dead.
    pub(crate) async fn wake_lane(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<()> {
        let query = self.sql.saga_wake.bind(consumer).bind(lane);
        query.run(connection).await
    }

    /// Returns the keys of the sagas with the next timeouts, and the milliseconds until they are due.
    pub(crate) async fn next_timeouts(
        &self,
        connection: &mut dyn Session,
        saga: &str,
        most: i64,
    ) -> SqlResult<Vec<(String, i64)>> {
        let query = self.sql.saga_due.bind(saga).bind(most);
        query.all(connection).await
    }

    /// Counts the running and the overdue sagas of each name, up to `most`.
    pub(crate) async fn count_sagas(
        &self,
        connection: &mut dyn Session,
        most: i64,
    ) -> SqlResult<Vec<(String, i64, i64)>> {
        let query = self.sql.saga_count.bind(most);
        query.all(connection).await
    }

    /// Groups up to `most` running sagas by what a program must know to continue them.
    pub(crate) async fn saga_kinds(
        &self,
        connection: &mut dyn Session,
        most: i64,
    ) -> SqlResult<Vec<SagaKind>> {
        let query = self.sql.saga_kinds.bind(most);
        query.all(connection).await
    }

    /// Counts the stored compensations of up to `most` running sagas, by saga and event type.
    pub(crate) async fn saga_undos(
        &self,
        connection: &mut dyn Session,
        most: i64,
    ) -> SqlResult<Vec<(String, String, i64)>> {
        let query = self.sql.saga_undos.bind(most);
        query.all(connection).await
    }

    /// Whether an event in the outbox has this business key.
    pub(crate) async fn is_key_taken(
        &self,
        connection: &mut dyn Session,
        event_type: &str,
        business_key: &str,
    ) -> SqlResult<bool> {
        let query = self.sql.saga_key_taken.bind(event_type).bind(business_key);
        query.one(connection).await
    }

    /// Lists the sagas whose keys follow `after`.
    pub(crate) async fn list_sagas(
        &self,
        connection: &mut dyn Session,
        filter: &SagaFilter,
        after: &str,
        most: i64,
    ) -> SqlResult<Vec<SagaRow>> {
        let (from, below) = filter.key_range();
        let mut few_overdue = None;
        if filter.is_overdue {
            let mut counts = self.count_sagas(connection, FEW_OVERDUE).await?;
            counts.retain(|(name, ..)| filter.saga.as_ref().is_none_or(|own| own == name));
            if counts.iter().map(|(.., overdue)| overdue).sum::<i64>() < FEW_OVERDUE {
                few_overdue = Some(Vec::from_iter(counts.into_iter().map(|(name, ..)| name)));
            }
        }
        let query = self
            .sql
            .saga_list
            .bind(&filter.saga)
            .bind(filter.status.map(SagaStatus::as_str))
            .bind(filter.is_overdue)
            .bind(filter.min_age)
            .bind(after)
            .bind(most)
            .bind(&from)
            .bind(&below)
            .bind(few_overdue.as_deref());
        query.all(connection).await
    }

    /// Returns the handled messages of a saga and the operators' notes, the newest first.
    pub(crate) async fn saga_history(
        &self,
        connection: &mut dyn Session,
        row: &SagaRow,
        most: i64,
    ) -> SqlResult<Vec<HistoryRow>> {
        let query = self
            .sql
            .saga_history
            .bind(&row.saga)
            .bind(&row.key)
            .bind(row.progress.run)
            .bind(most);
        query.all(connection).await
    }

    /// Stores an operator's note about a saga.
    pub(crate) async fn note_saga(
        &self,
        connection: &mut dyn Session,
        row: &SagaRow,
        action: &str,
        note: NoteRow<'_>,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .saga_note
            .bind(note.run)
            .bind(action)
            .bind(&row.saga)
            .bind(&row.id)
            .bind(row.progress.run)
            .bind(note.operator)
            .bind(note.reason);
        query.run(connection).await
    }
}
