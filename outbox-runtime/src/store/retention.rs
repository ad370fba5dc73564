use std::future::Future;
use std::time::Duration;

use super::Dialect;

/// A table, or a part of one, from which retention deletes finished rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetentionTable {
    /// Events below the positions of all shards.
    Outbox,
    /// Entries of the journal.
    Journal,
    /// Idempotency keys of handled messages.
    Inbox,
    /// External calls that no inbox row and no parked message needs.
    Calls,
    /// Sagas that do not run, and that no inbox row and no parked message needs.
    Sagas,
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
            Self::Discarded => "discarded",
            Self::Notes => "notes",
        }
    }
}

/// Selects the finished rows that one step of retention deletes or archives.
#[derive(Debug, Clone, Copy)]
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
    /// The database's error code for a full disk.
    const DISK_FULL: &str;

    /// Counts the rows that are older than `age` among the first `ceiling` finished rows.
    fn count_finished(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        table: RetentionTable,
        age: Duration,
        ceiling: u32,
    ) -> impl Future<Output = Result<i64, sqlx::Error>> + Send;

    /// Deletes some rows, the oldest first. It is one statement, or part of a transaction of the caller. Several
    /// instances can do it at the same time.
    fn remove_finished(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        request: &RemovalRequest,
    ) -> impl Future<Output = Result<RemovalResult, sqlx::Error>> + Send;
}
