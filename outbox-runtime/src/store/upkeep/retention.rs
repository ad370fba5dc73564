use std::time::Duration;

use crate::store::driver::query::{Statement, queries};
use crate::store::{Dialect, KeyPage, KeyRange, Session, SqlResult, Store, TypedStore};

/// What operators read in place of an error of a discarded message.
const REMOVED_ERROR: &str = "(removed by retention)";

/// A table, or a part of one, from which retention deletes finished rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetentionTable {
    /// Events below the positions of all shards and readers.
    Outbox,
    /// Entries of the journal.
    Journal,
    /// Idempotency keys of handled messages.
    Inbox,
    /// External calls that no recent inbox row and no parked message needs.
    Calls,
    /// Sagas that do not run, and that no inbox row and no parked message needs.
    Sagas,
    /// Keys and answers of requests.
    Requests,
    /// Discarded messages.
    Discarded,
    /// Operators' notes about messages that no longer exist.
    Notes,
}

impl RetentionTable {
    /// The table's name in metrics.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Outbox => "outbox",
            Self::Journal => "journal",
            Self::Inbox => "inbox",
            Self::Calls => "calls",
            Self::Sagas => "sagas",
            Self::Requests => "requests",
            Self::Discarded => "discarded",
            Self::Notes => "notes",
        }
    }
}

/// Selects the finished rows that one step of retention deletes or archives.
#[derive(Debug, Clone)]
pub struct RemovalRequest {
    /// The table.
    pub table: RetentionTable,
    /// Minimum age of deleted rows.
    pub age: Duration,
    /// The number of newest rows to keep, regardless of their age.
    pub floor: i64,
    /// Maximum number of rows to check.
    pub chunk: i64,
    /// [`RemovalResult::up_to`] of the previous step; 0 for the first.
    pub after: i64,
    /// Whether to move the rows to the archive.
    pub archive: bool,
}

/// The result of one step of retention.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RemovalResult {
    /// The last id or time that was checked.
    pub up_to: i64,
    /// The number of deleted rows.
    pub removed: u64,
    /// Whether the next step may find more rows.
    pub more: bool,
}

/// Deletes or archives finished rows.
pub trait RetentionStore: Dialect {
    /// Deletes some rows, the oldest first. It is one statement, or part of a transaction of the caller. Several
    /// instances can do it at the same time. The inbox has `remove_keys` instead.
    fn remove_finished(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        request: &RemovalRequest,
    ) -> impl Future<Output = SqlResult<RemovalResult>> + Send;

    /// Like `remove_finished`, for the first page of a range of inbox keys.
    fn remove_keys(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        range: KeyRange<'_>,
    ) -> impl Future<Output = SqlResult<KeyPage>> + Send;
}

/// Finished rows.
impl Store {
    queries! {
        /// The next discarded messages after the id `after` that have a payload, and whose event is older than `age`.
        pub(crate) fn expired_contents(age: Duration, after: i64, limit: u32) -> Vec<i64> = retention_contents_due.all;
    }

    /// Counts the rows that are older than `age` among the first `ceiling` finished rows.
    pub(crate) async fn count_finished(
        &self,
        connection: &mut dyn Session,
        table: RetentionTable,
        age: Duration,
        ceiling: u32,
    ) -> SqlResult<i64> {
        // Its table can be missing, so it has its own statement.
        if table == RetentionTable::Requests {
            let query = self.sql.request_count.bind(age).bind(ceiling);
            return query.one(connection).await;
        }
        let last_id = self.last_removable(connection, table).await?;
        let query = self
            .sql
            .retention_count
            .bind(table.name())
            .bind(age)
            .bind(ceiling)
            .bind(last_id);
        query.one(connection).await
    }

    /// Removes the payloads and errors of discarded messages.
    pub(crate) async fn remove_contents(
        &self,
        connection: &mut dyn Session,
        ids: &[i64],
    ) -> SqlResult<()> {
        let query = self.sql.retention_contents.bind(ids).bind(REMOVED_ERROR);
        query.run(connection).await
    }

    /// The highest id of a table that no reader of the outbox needs.
    pub(in crate::store) async fn last_removable(
        &self,
        connection: &mut dyn Session,
        table: RetentionTable,
    ) -> SqlResult<i64> {
        match table {
            RetentionTable::Outbox => self.read_by_all(connection).await,
            _ => Ok(i64::MAX),
        }
    }

    /// The statement that deletes finished rows of a table. Its arguments depend on the database.
    pub(in crate::store) fn removal(&self, table: RetentionTable) -> &Statement {
        match table {
            RetentionTable::Outbox => &self.sql.retention_outbox,
            RetentionTable::Journal => &self.sql.retention_journal,
            RetentionTable::Inbox => &self.sql.retention_inbox,
            RetentionTable::Calls => &self.sql.retention_calls,
            RetentionTable::Sagas => &self.sql.retention_sagas,
            RetentionTable::Requests => &self.sql.retention_requests,
            RetentionTable::Discarded => &self.sql.retention_discarded,
            RetentionTable::Notes => &self.sql.retention_notes,
        }
    }
}
