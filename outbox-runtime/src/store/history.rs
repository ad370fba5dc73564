//! What shows whether the database is still the one that the runtime has read and written.

use std::future::Future;

use time::OffsetDateTime;
use tokio::time::Instant;
use uuid::Uuid;

use super::Dialect;
use super::status::FindingRow;
use crate::domain::Shard;

/// The highest row of the outbox up to an id. If it changes, the ids that a relay has passed may belong to new events.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Anchor {
    /// The highest id that was passed.
    pub up_to: i64,
    /// The id of the row, or 0 without a row.
    pub id: i64,
    /// Its message id, if it could be read.
    pub message_id: Option<Uuid>,
}

impl Anchor {
    /// The anchor of a relay that has read up to this row.
    pub(crate) const fn at(id: i64, message_id: Option<Uuid>) -> Self {
        Self {
            up_to: id,
            id,
            message_id,
        }
    }
}

/// The stored positions, compared with the rows of the outbox in one snapshot.
#[derive(Debug, Clone, Default)]
pub struct LogState {
    /// All shards.
    pub shards: Vec<ShardState>,
    /// The lowest id of a row.
    pub first_id: Option<i64>,
    /// Whether that row occurred after the last position was stored.
    pub is_first_new: bool,
    /// The last id that was handed out, if it is known.
    pub last_assigned: Option<i64>,
    /// Whether the outbox matches the anchor of the request.
    pub has_anchor: bool,
    /// The detail of the open incident of reused ids.
    pub incident: Option<String>,
}

/// A position with its anchors.
#[derive(Debug, Clone, Copy, Default)]
pub struct ShardState {
    /// The shard.
    pub shard: Shard,
    /// Its epoch.
    pub epoch: i64,
    /// The position, with the highest row up to it.
    pub anchor: Anchor,
    /// What was stored with the position. `None` if it is outdated.
    pub stored: Option<StoredAnchor>,
}

/// What a relay saw when it stored a position.
#[derive(Debug, Clone, Copy, Default)]
pub struct StoredAnchor {
    /// The highest row that it had read; 0 if there was none.
    pub id: i64,
    /// Whether that id still has the same message. `None` if it has no row.
    pub is_same: Option<bool>,
    /// No row had a lower id.
    pub lowest_id: i64,
}

/// A row of `log_state.sql`: the fields of [`ShardState`], then the other ones of [`LogState`].
pub(super) type StateRow = (
    Shard,
    i64,
    i64,
    Option<i64>,
    Option<Uuid>,
    Option<i64>,
    Option<bool>,
    i64,
    Option<i64>,
    Option<bool>,
    Option<i64>,
    bool,
    Option<String>,
);

impl LogState {
    pub(super) fn from_rows(rows: Vec<StateRow>) -> Self {
        let mut state = Self {
            has_anchor: true,
            ..Self::default()
        };
        for row in rows {
            let (shard, epoch, up_to, id, message_id, stored_id, is_same, lowest_id, ..) = row;
            let (.., first_id, is_first_new, last_assigned, has_anchor, incident) = row;
            state.shards.push(ShardState {
                shard,
                epoch,
                anchor: Anchor {
                    up_to,
                    id: id.unwrap_or_default(),
                    message_id,
                },
                stored: stored_id.map(|id| StoredAnchor {
                    id,
                    is_same,
                    lowest_id,
                }),
            });
            (state.first_id, state.is_first_new) = (first_id, is_first_new.unwrap_or_default());
            (state.last_assigned, state.has_anchor) = (last_assigned, has_anchor);
            state.incident = incident;
        }
        state
    }
}

/// A row of `outbox_incident`.
#[derive(Debug, Clone, Default)]
pub struct IncidentRow {
    /// The kind.
    pub kind: String,
    /// When the open incident was detected. `None` if none is open.
    pub detected_at: Option<OffsetDateTime>,
    /// What happened.
    pub detail: String,
    /// The lowest position at that time.
    pub position: i64,
    /// The identity of what is checked, at the last check. Empty before the first one.
    pub last_seen: String,
}

impl IncidentRow {
    /// What happened, if the incident is open.
    pub(crate) fn open_detail(&self) -> Option<&str> {
        self.detected_at.map(|_| self.detail.as_str())
    }

    /// Takes a row of `incident_read.sql`, whose time is in Unix milliseconds.
    pub(super) fn new(
        (kind, millis, detail, position, last_seen): (String, Option<i64>, String, i64, String),
    ) -> Self {
        Self {
            kind,
            detected_at: millis
                .map(|millis| OffsetDateTime::UNIX_EPOCH + super::from_millis(millis)),
            detail,
            position,
            last_seen,
        }
    }
}

/// A commit that has handled or parked a message.
#[derive(Debug, Clone)]
pub struct RecentCommit {
    /// The consumer's name.
    pub consumer: &'static str,
    /// The message id.
    pub message_id: Uuid,
    /// The idempotency key, if the message was parked.
    pub parked_key: Option<String>,
    /// When it was committed.
    pub at: Instant,
}

/// Checks the history of the database, and stores incidents.
///
/// Each method is one statement, or part of a transaction of the caller.
pub trait HistoryStore: Dialect {
    /// Returns the settings under which events can be lost. Critical ones break the proof that the relay skips none.
    fn unsafe_settings(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<FindingRow>, sqlx::Error>> + Send;

    /// Compares the positions with the outbox. With an anchor, it fails on a standby.
    fn log_state(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        anchor: Option<Anchor>,
    ) -> impl Future<Output = Result<LogState, sqlx::Error>> + Send;

    /// Locks all shards until the transaction ends.
    fn lock_log(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Raises [`StoredAnchor::lowest_id`] after events were removed.
    fn store_lowest_id(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Lowers the positions of locked shards to `after`, and makes their owners claim them again.
    fn rewind(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        after: i64,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Returns the number of events above `after`, and the highest id. With `find_old`, also the id before the first event
    /// that occurred after the last position was stored.
    fn doubtful_events(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        after: i64,
        find_old: bool,
    ) -> impl Future<Output = Result<(i64, i64, Option<i64>), sqlx::Error>> + Send;

    /// Copies the events above `after` to the end of the log, for a reader of the write-ahead log.
    fn backfill(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        after: i64,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Returns the rows of all kinds.
    fn read_incidents(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<IncidentRow>, sqlx::Error>> + Send;

    /// Opens an incident, unless one of its kind is open.
    fn open_incident(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        kind: &str,
        detail: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Removes the row of a kind.
    fn close_incident(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        kind: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Stores [`IncidentRow::last_seen`].
    fn store_last_seen(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        kind: &str,
        last_seen: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Returns how many of the commits the database lacks, and its identity, which a restore or a failover changes.
    /// Fails on a standby.
    fn missing_commits(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        commits: &[RecentCommit],
    ) -> impl Future<Output = Result<(i64, String), sqlx::Error>> + Send;
}
