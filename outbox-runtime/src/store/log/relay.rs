use std::time::Duration;

use sqlx::Pool;
use uuid::Uuid;

use super::stored_message::LogContent;
use super::writers::{Snapshot, Writers};
use crate::domain::{SHARDS, Shard};
use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::{Anchor, Dialect, Error, Names, Signals, SqlResult, Store, TypedStore};

/// A set of shards.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ShardSet(u64);

impl ShardSet {
    /// The empty set.
    pub const EMPTY: Self = Self(0);

    /// All shards.
    pub const ALL: Self = Self(u64::MAX >> (64 - SHARDS));

    /// Adds a shard. Numbers outside of 0 to 63 are ignored.
    pub fn insert(&mut self, shard: Shard) {
        self.0 |= bit(shard);
    }

    /// Whether the set contains the shard.
    pub fn contains(self, shard: Shard) -> bool {
        self.0 & bit(shard) != 0
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The number of shards.
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// The union of both sets.
    #[must_use]
    pub fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The shards that are not in `other`.
    #[must_use]
    pub fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The shards in ascending order.
    pub fn iter(self) -> impl Iterator<Item = Shard> {
        (0..64).filter(move |&shard| self.contains(shard))
    }

    /// The set as an integer for the database. Shard 0 is the lowest bit.
    pub fn bits(self) -> i64 {
        i64::from_ne_bytes(self.0.to_ne_bytes())
    }
}

impl FromIterator<Shard> for ShardSet {
    fn from_iter<I: IntoIterator<Item = Shard>>(shards: I) -> Self {
        let mut set = Self::EMPTY;
        for shard in shards {
            set.insert(shard);
        }
        set
    }
}

fn bit(shard: Shard) -> u64 {
    u32::try_from(shard)
        .ok()
        .filter(|&shard| shard < u32::from(SHARDS))
        .map_or(0, |shard| 1 << shard)
}

/// Selects events to read from the outbox.
#[derive(Debug)]
pub struct LogRequest<'a> {
    /// Only ids above this one.
    pub after: i64,
    /// Only ids up to this one.
    pub up_to: i64,
    /// Additional ranges of ids at or below `after`. Both ends are included.
    pub gaps: &'a [(i64, i64)],
    /// Maximum number of rows.
    pub limit: usize,
    /// Maximum size of all payloads and headers, in bytes.
    pub bytes: usize,
    /// Whether the first message may be larger than `bytes`.
    pub first_is_free: bool,
    /// Rows of other shards are returned without their content.
    pub shards: ShardSet,
    /// The database may leave out the rows of other event types. Only PostgreSQL does, and only in plain reads.
    pub event_types: Option<&'a [String]>,
    /// Whether to return the snapshot of the read.
    pub with_snapshot: bool,
    /// Whether the database checks the sizes before it sends rows. This takes longer. Otherwise, rows that don't fit
    /// are sent and dropped.
    pub measured: bool,
    /// In a measured read from a server, larger rows are unreadable instead of being sent.
    pub max_row_bytes: usize,
    /// Whether the connection first drops its cached query plans.
    pub renews_plans: bool,
    /// The read fails on a standby, and unless the outbox matches it.
    pub anchor: Option<Anchor>,
}

/// The result of reading the outbox.
#[derive(Debug)]
pub struct LogRead {
    /// The rows, ordered by id.
    pub rows: Vec<LogRow>,
    /// Whether a limit was reached, so that there may be more rows.
    pub is_cut: bool,
    /// The size of the first row that did not fit into `bytes`.
    pub no_room_for: Option<usize>,
    /// The snapshot of the read, if it was requested and there are rows.
    pub snapshot: Option<Box<dyn Snapshot>>,
    /// The ids that the read has passed, if it left out the rows of other shards.
    pub passed: Option<PassedIds>,
}

impl LogRead {
    /// The anchor at the last row that the read has passed.
    pub(crate) fn anchor(&self) -> Option<Anchor> {
        match &self.passed {
            Some(passed) => Some(Anchor::at(passed.last, passed.message_id)),
            None => self
                .rows
                .last()
                .map(|row| Anchor::at(row.id, row.message_id)),
        }
    }
}

/// How far a read got that left out the rows of other shards, and which ids on the way have no row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PassedIds {
    /// The last id that was read.
    pub last: i64,
    /// Its message id.
    pub message_id: Option<Uuid>,
    /// The ranges of ids without a row, in ascending order. Both ends are included.
    pub missing: Vec<(i64, i64)>,
}

impl LogRequest<'_> {
    /// Creates the result of a [`measured`](Self::measured) read. `last` is the size of the last row, and of all rows
    /// up to it.
    ///
    /// The query ends with the first row that exceeds the limit. That row has no content, unless it is the first and may
    /// be larger.
    pub(crate) fn result(&self, mut rows: Vec<LogRow>, last: Option<(i64, i64)>) -> LogRead {
        let (bytes, up_to_here) = last.unwrap_or_default();
        let is_over = usize::try_from(up_to_here).is_ok_and(|bytes| bytes > self.bytes);
        let is_free = self.first_is_free && bytes == up_to_here;
        let is_cut = is_over || rows.len() >= self.limit;
        let mut no_room_for = None;
        if is_over && !is_free {
            rows.pop();
            no_room_for = Some(usize::try_from(bytes).unwrap_or_default());
        }
        LogRead {
            rows,
            is_cut,
            no_room_for,
            snapshot: None,
            passed: None,
        }
    }
}

/// A row of the outbox.
#[derive(Debug)]
pub struct LogRow {
    /// The id in `outbox_message`.
    pub id: i64,
    /// The shard.
    pub shard: Shard,
    /// The message id, if it could be read.
    pub message_id: Option<Uuid>,
    /// The content, if the shard was requested.
    pub content: LogContent,
}

impl LogRow {
    /// Creates a row. If a writer in another language left out the shard, it follows from the message.
    pub(crate) fn new(id: i64, shard: Option<Shard>, content: LogContent) -> Self {
        Self {
            id,
            shard: shard.unwrap_or_else(|| content.shard()),
            message_id: content.message_id(),
            content,
        }
    }
}

/// A shard with its owner's epoch and its position.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ShardLease {
    /// The shard.
    pub shard: Shard,
    /// The fencing token. It increases with each new owner.
    pub epoch: i64,
    /// All events of the shard up to this id are published or parked.
    pub position: i64,
    /// The number of transactions that have changed its parked events, as far as the owner knows. If the database has
    /// fewer, it has lost one.
    pub parkings: i64,
}

impl From<(i16, i64, i64)> for ShardLease {
    fn from((shard, epoch, position): (i16, i64, i64)) -> Self {
        Self {
            shard,
            epoch,
            position,
            parkings: 0,
        }
    }
}

// The shard, its epoch and its position.
from_row!(ShardLease {
    shard,
    epoch,
    position,
    parkings: 0
});

/// An entry of the journal: the events that were published since the last one.
#[derive(Debug, Clone, Copy)]
pub struct JournalEntry {
    /// The lowest id.
    pub from: i64,
    /// The highest id.
    pub to: i64,
    /// The number of messages.
    pub messages: usize,
}

/// The events that wait for publishing.
///
/// An event is pending if its id is above the stored position of its shard. Parked and scheduled events are not
/// pending.
///
/// Some published events count as pending for a short time, because the relay stores positions after it has published:
/// usually within milliseconds, at the latest after five seconds. A position can't move past an open transaction that
/// writes events. While such a transaction is open, later events count as pending even if they are published.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Backlog {
    /// The number of pending events that were counted.
    pub pending: u64,
    /// Whether counting stopped at its limit, so that there may be more.
    pub is_more: bool,
    /// The pending event with the lowest id, without [republished](crate::Outbox::republish) ones.
    pub oldest: Option<OldestPending>,
    /// The difference between the newest id and the lowest position of all shards. It is the maximum number of events
    /// in between.
    pub watermark_lag: u64,
}

/// The oldest pending event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct OldestPending {
    /// The event's id in `outbox_message`.
    pub id: i64,
    /// The time since it occurred, by the database's clock. Zero if `occurred_at` is in the future.
    pub age: Duration,
}

/// The row of `backlog.sql`.
impl FromRow for Backlog {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (pending, is_more): (i64, bool) = row.read()?;
        let (oldest, age_millis, lag): (Option<i64>, Option<i64>, Option<i64>) = row.read()?;
        Ok(Self {
            pending: pending.unsigned_abs(),
            is_more,
            oldest: oldest.map(|id| OldestPending {
                id,
                age: Duration::from_millis(age_millis.unwrap_or_default().unsigned_abs()),
            }),
            watermark_lag: lag.unwrap_or_default().unsigned_abs(),
        })
    }
}

/// The state of logical replication.
#[derive(Debug, Clone)]
pub struct Replication {
    /// The end of the write-ahead log, in bytes. `None` if the server does not show it.
    pub written: Option<i64>,
    /// The position that the slot's reader has confirmed. `None` if the slot is missing or invalidated.
    pub confirmed: Option<i64>,
    /// Whether a reader is connected to the slot.
    pub is_active: bool,
    /// Whether a publication contains inserts into the outbox.
    pub is_published: bool,
    /// The timeline of the write-ahead log. A failover changes it. Empty if the server does not show it.
    pub timeline: String,
    /// The number of transactions that the slot has decoded. It begins with 0 for a new slot.
    pub transactions: i64,
}

/// Reads the outbox, stores positions, and monitors both.
pub trait RelayStore: Dialect {
    /// Reads events in the order of their ids, in one snapshot.
    fn read_log(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        request: &LogRequest<'_>,
    ) -> impl Future<Output = SqlResult<LogRead>> + Send;

    /// Returns at least the open transactions that can fill these ranges of ids. It can end the connection's transaction.
    fn writers_in_flight(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        gaps: &[(i64, i64)],
    ) -> impl Future<Output = SqlResult<Writers>> + Send;

    /// Stores new positions of the shards that the instance still owns in the given epochs, and returns these shards.
    /// Also writes the journal entry. Fails unless the outbox matches the anchor, and the shard of `furthest` still has
    /// that position. The anchor alone can match after a restore, because a tick is raised again with its message id.
    fn advance(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        journal: Option<JournalEntry>,
        anchor: Anchor,
        furthest: (i16, i64),
    ) -> impl Future<Output = SqlResult<ShardSet>> + Send;

    /// Returns the state of a replication slot, through which a program such as Debezium reads the outbox. `None` if
    /// the database has no logical replication.
    fn replication(
        _connection: &mut Self::Connection,
        _names: &Names,
        _slot: &str,
    ) -> impl Future<Output = Result<Option<Replication>, Error>> + Send {
        async { Ok(None) }
    }

    /// Notifies other processes: names of `Signal`s, separated by spaces.
    fn notify(
        _connection: &mut Self::Connection,
        _names: &Names,
        _signals: &str,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        async { Ok(()) }
    }

    /// Forwards the notifications of other processes to `signals` until the connection is lost. Never returns if the
    /// database has no notifications; the relay then polls for the events of other processes.
    fn listen(
        _pool: &Pool<Self>,
        _names: &Names,
        _signals: &Signals,
    ) -> impl Future<Output = sqlx::Error> + Send {
        std::future::pending()
    }

    /// The operations for following the write-ahead log, if the database has them.
    #[cfg(feature = "sqlx-postgres-wal")]
    fn wal(_pool: &Pool<Self>) -> Option<Box<dyn crate::store::WalStore>> {
        None
    }
}

impl Store {
    queries! {
        /// Counts up to `most` events above the lowest position, without locks.
        pub fn backlog(most: u32) -> Backlog = backlog.one;
    }
}
