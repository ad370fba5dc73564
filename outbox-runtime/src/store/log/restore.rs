//! What shows whether the database is still the one that the runtime has read and written.

use time::OffsetDateTime;
use tokio::time::Instant;
use uuid::Uuid;

use crate::domain::Shard;
use crate::store::driver::millis::from_millis;
use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::inspect::status::FindingRow;
use crate::store::{Dialect, ReaderName, Session, SqlResult, Store, TypedStore, Value};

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
pub(crate) struct LogState {
    /// All shards.
    pub shards: Vec<ShardState>,
    /// The partitions of the groups that read the outbox.
    pub subscriptions: Vec<(ReaderName, ShardState)>,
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
pub(crate) struct ShardState {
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
pub(crate) struct StoredAnchor {
    /// The highest row that it had read; 0 if there was none.
    pub id: i64,
    /// Whether that id still has the same message. `None` if it has no row.
    pub is_same: Option<bool>,
    /// No row had a lower id.
    pub lowest_id: i64,
}

/// The first columns of a row of `log_state.sql`.
impl FromRow for ShardState {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (shard, epoch) = row.read()?;
        let anchor = Anchor {
            up_to: row.read()?,
            id: row.read::<Option<_>>()?.unwrap_or_default(),
            message_id: row.read()?,
        };
        let (id, is_same, lowest_id): (Option<_>, _, _) = row.read()?;
        let stored = id.map(|id| StoredAnchor {
            id,
            is_same,
            lowest_id,
        });
        Ok(Self {
            shard,
            epoch,
            anchor,
            stored,
        })
    }
}

// Its other columns, which are equal in all rows.
from_row!(|row| LogState {
    shards: Vec::new(),
    subscriptions: Vec::new(),
    first_id,
    is_first_new: row.read::<Option<_>>()?.unwrap_or_default(),
    last_assigned,
    has_anchor,
    incident,
});

/// A row of `outbox_incident`.
#[derive(Debug, Clone, Default)]
pub(crate) struct IncidentRow {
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
}

// A row of `incident_read.sql`.
from_row!(|row| IncidentRow {
    kind,
    detected_at: row
        .read::<Option<_>>()?
        .map(|millis| OffsetDateTime::UNIX_EPOCH + from_millis(millis)),
    detail,
    position,
    last_seen
});

/// A commit that has handled or parked a message.
#[derive(Debug, Clone)]
pub(crate) struct RecentCommit {
    /// The consumer's name.
    pub consumer: &'static str,
    /// The message id.
    pub message_id: Uuid,
    /// The idempotency key, if the message was parked.
    pub parked_key: Option<String>,
    /// When it was committed.
    pub at: Instant,
}

/// Protects the log against settings, failovers and restores.
pub trait RestoreStore: Dialect {
    /// Distinguishes the databases of a process. It has no secret.
    fn address(pool: &sqlx::Pool<Self>) -> String;

    /// Returns the settings under which events can be lost. Critical ones break the proof that the relay skips none.
    fn unsafe_settings(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
    ) -> impl Future<Output = SqlResult<Vec<FindingRow>>> + Send;

    /// Returns the missing privileges that no catalog shows.
    fn probe_privileges(
        _connection: &mut Self::Connection,
        _store: &TypedStore<Self>,
    ) -> impl Future<Output = SqlResult<Option<FindingRow>>> + Send {
        async { Ok(None) }
    }

    /// The part of the database's identity that a promotion changes. Empty if the database shows none.
    fn timeline(_: &mut Self::Connection) -> impl Future<Output = SqlResult<String>> + Send {
        std::future::ready(Ok(String::new()))
    }

    /// Locks all shards until the transaction ends.
    fn lock_log(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
    ) -> impl Future<Output = SqlResult<()>> + Send;

    /// Copies the events above `after` to the end of the log, for a reader of the write-ahead log. No relay reads
    /// that of SQLite, or a binary log.
    fn backfill(
        _connection: &mut Self::Connection,
        _store: &TypedStore<Self>,
        _after: i64,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        async { Ok(()) }
    }
}

/// The history of the database, and incidents.
impl Store {
    queries! {
        /// Raises [`StoredAnchor::lowest_id`] after events were removed.
        pub(crate) fn store_lowest_id() -> () = log_trimmed.run;

        /// Returns the number of events above `after`, and the highest id. With `find_old`, also the id before the first event
        /// that occurred after the last position was stored.
        pub(crate) fn doubtful_events(after: i64, find_old: bool) -> (i64, i64, Option<i64>) = log_doubtful.one;

        /// Returns the rows of all kinds.
        pub(crate) fn read_incidents() -> Vec<IncidentRow> = incident_read.all;

        /// Opens an incident, unless one of its kind is open.
        pub(crate) fn open_incident(kind: &str, detail: &str) -> () = incident_open.run;

        /// Removes the row of a kind.
        pub(crate) fn close_incident(kind: &str) -> () = incident_close.run;

        /// Stores [`IncidentRow::last_seen`].
        pub(crate) fn store_last_seen(kind: &str, last_seen: &str) -> () = incident_see.run;

        /// Returns when the consumer group was registered, which identifies the inbox, and the current time. Both are in
        /// Unix microseconds.
        pub(crate) fn inbox_times() -> (i64, i64) = inbox_times.one;
    }

    /// Compares the positions with the outbox. With an anchor, it fails on a standby.
    pub(crate) async fn log_state(
        &self,
        connection: &mut dyn Session,
        anchor: Option<Anchor>,
    ) -> SqlResult<LogState> {
        // First, so that no position is newer than the last id that was handed out.
        let subscriptions = self.subscription_states(connection).await?;
        let query = self
            .sql
            .log_state
            .bind(Value::Table(&self.names, "outbox_message"))
            .bind(anchor.map(|anchor| anchor.up_to))
            .bind(anchor.map(|anchor| anchor.id))
            .bind(anchor.and_then(|anchor| anchor.message_id));
        let rows: Vec<(ShardState, LogState)> = query.all(connection).await?;
        let (shards, states): (_, Vec<_>) = rows.into_iter().unzip();
        let without_shards = LogState {
            has_anchor: true,
            ..LogState::default()
        };
        Ok(LogState {
            shards,
            subscriptions,
            ..states.into_iter().next_back().unwrap_or(without_shards)
        })
    }

    /// Lowers the positions of locked shards and of subscriptions to `after`, and makes their owners acquire them again.
    pub(crate) async fn rewind(&self, connection: &mut dyn Session, after: i64) -> SqlResult<()> {
        let query = self.sql.log_rewind.bind(after);
        query.run(connection).await?;
        if self.has_subscriptions(connection).await? {
            let query = self.sql.subscription_rewind.bind(after);
            query.run(connection).await?;
        }
        Ok(())
    }

    /// Returns how many of the commits the database lacks, and the part of its identity that a restore changes.
    /// Fails on a standby.
    pub(crate) async fn missing_commits(
        &self,
        connection: &mut dyn Session,
        commits: &[RecentCommit],
    ) -> SqlResult<(i64, String)> {
        let all = || commits.iter();
        let commits = Value::Rows(vec![
            ("consumer", Value::texts(all().map(|one| one.consumer))),
            (
                "message_id",
                Value::Uuids(all().map(|one| one.message_id).collect()),
            ),
            (
                "key",
                Value::texts(all().map(|one| one.parked_key.as_deref())),
            ),
            ("age", Value::durations(all().map(|one| one.at.elapsed()))),
        ]);
        let query = self
            .sql
            .inbox_missing
            .bind(commits)
            .bind(Value::Table(&self.names, "inbox_message"));
        query.one(connection).await
    }
}
