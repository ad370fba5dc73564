//! The positions of the consumer groups that read this outbox. `docs/decisions/database-broker.md` explains them.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::domain::{SHARDS, Shard};
use crate::store::driver::query::{Query, Statement, queries};
use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::{
    Ahead, Anchor, PartitionPositions, Session, ShardSet, ShardState, SqlResult, Store, Value,
    unless_denied,
};

/// The number of partitions. `subscription_*.sql` have their number of shards too.
pub(crate) const PARTITIONS: u16 = 16;
const SHARDS_EACH: i16 = SHARDS as i16 / PARTITIONS as i16;

pub(crate) const fn partition_of(shard: Shard) -> i16 {
    shard / SHARDS_EACH
}

pub(crate) fn shards_of(partition: i16) -> ShardSet {
    (partition * SHARDS_EACH..(partition + 1) * SHARDS_EACH).collect()
}

/// A consumer group, or one of its consumers that reads the history.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct ReaderName {
    pub(crate) group: String,
    /// Empty for the group.
    pub(crate) consumer: String,
}

impl ReaderName {
    pub(crate) fn new(group: &str, consumer: &str) -> Self {
        Self {
            group: group.to_owned(),
            consumer: consumer.to_owned(),
        }
    }

    /// Begins a query whose first values are the group and the consumer.
    fn query<'a>(&'a self, statement: &'a Statement) -> Query<'a> {
        statement.bind(&self.group).bind(&self.consumer)
    }
}

from_row!(ReaderName { group, consumer });

/// A row of `subscription_lock.sql`.
#[derive(Debug, Clone, Default)]
pub(crate) struct PartitionRow {
    pub(crate) partition: i16,
    pub(crate) epoch: i64,
    pub(crate) position: i64,
    pub(crate) ahead: Ahead,
    pub(crate) has_joined: bool,
    pub(crate) is_forgotten: bool,
    /// Identifies the database of the group.
    pub(crate) inbox: Option<i64>,
    pub(crate) relay_position: i64,
    /// Whether events above the position are missing.
    pub(crate) has_gap: bool,
}

impl FromRow for PartitionRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let PartitionPositions { partition, ahead } = row.read()?;
        let (state, inbox, relay_position, has_gap): (String, _, _, _) = row.read()?;
        Ok(Self {
            partition,
            epoch: ahead.epoch,
            position: ahead.lowest(),
            ahead,
            has_joined: state == "joined",
            is_forgotten: state == "forgotten",
            inbox,
            relay_position,
            has_gap,
        })
    }
}

/// How far an instance has got in a partition.
#[derive(Debug, Clone)]
pub(crate) struct Progress {
    pub(crate) partition: i16,
    pub(crate) epoch: i64,
    /// The position in the database. If that has a lower one, it has lost a commit.
    pub(crate) stored: i64,
    pub(crate) position: i64,
    /// `None` while all consumers read together.
    pub(crate) ahead: Option<Ahead>,
    /// How long the reader counts as running.
    pub(crate) active_for: Duration,
}

/// A row of `subscription_list.sql`: whether it runs, the ids above its position, and their age in milliseconds.
pub(crate) type ReaderRow = (ReaderName, bool, i64, Option<i64>);

impl Store {
    queries! {
        /// Whether a `DatabaseBroker` has ever read this outbox. Until then, a role needs no privileges on the subscriptions.
        ///
        /// On MySQL, it needs one on `outbox_start`. A caller must not ignore that error if a reader could lose events.
        pub(crate) fn has_subscriptions() -> bool = subscription_used.one;

        /// Stores where new groups start, unless that is known. Returns `false` if parked events of the relay prevent it.
        pub(crate) fn store_start() -> bool = subscription_start.one;

        /// Records the first event, for [`has_whole_history`](Self::has_whole_history).
        pub(crate) fn store_first_id() -> () = subscription_first.run;

        pub(crate) fn has_whole_history() -> bool = subscription_complete.one;

        /// The consumers of a group that read or have read the history, and an empty name for the group.
        pub(crate) fn readers_of_group(group: &str) -> Vec<String> = subscription_consumers.all;

        pub(crate) fn last_event_id() -> i64 = event_last_id.one;

        /// Returns each partition with the lowest position of the groups, and of all readers. `group` selects one.
        pub(crate) fn lowest_positions(group: Option<&str>) -> Vec<(i16, Option<i64>, i64)> = subscription_lowest.all;
    }

    /// Adds a reader, unless it is known.
    pub(crate) async fn add_reader(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
    ) -> SqlResult<()> {
        let query = name.query(&self.sql.subscription_add);
        query.run(connection).await
    }

    pub(crate) async fn lock_partitions(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
        partitions: &[i16],
    ) -> SqlResult<Vec<PartitionRow>> {
        let partitions = Value::integers(partitions.iter().copied().map(i64::from));
        let query = name.query(&self.sql.subscription_lock);
        query.bind(partitions).all(connection).await
    }

    /// Gives locked partitions their next epoch, and the positions of these rows.
    pub(crate) async fn take_over_subscription(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
        inbox: Option<i64>,
        active_for: Duration,
        rows: &[PartitionRow],
    ) -> SqlResult<()> {
        let column = |of: fn(&PartitionRow) -> i64| Value::integers(rows.iter().map(of));
        let given = Value::Rows(vec![
            ("partition", column(|row| row.partition.into())),
            ("position", column(|row| row.position)),
        ]);
        let query = name.query(&self.sql.subscription_take_over);
        query
            .bind(inbox)
            .bind(active_for)
            .bind(given)
            .run(connection)
            .await?;
        let apart = rows.iter().filter(|row| row.ahead.is_apart());
        let apart = Vec::from_iter(apart.map(|row| (row.partition, &row.ahead)));
        self.store_ahead(connection, &name.group, &apart).await
    }

    /// Stores positions, and returns the partitions that the instance still has. `server` is the
    /// [`started_at`](crate::store::ServerState::started_at) at their takeover. With an `ahead`, it needs a transaction.
    pub(crate) async fn store_progress(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
        anchor: Anchor,
        server: &str,
        all: &[Progress],
    ) -> SqlResult<Vec<i16>> {
        let column = |of: fn(&Progress) -> i64| Value::integers(all.iter().map(of));
        let rows = Value::Rows(vec![
            ("partition", column(|one| one.partition.into())),
            ("epoch", column(|one| one.epoch)),
            ("stored", column(|one| one.stored)),
            ("position", column(|one| one.position)),
            (
                "active_for",
                Value::durations(all.iter().map(|one| one.active_for)),
            ),
        ]);
        let query = name.query(&self.sql.subscription_advance);
        let query = query.bind(Value::Table(&self.names, "outbox_message"));
        let query = query
            .bind(anchor.up_to)
            .bind(anchor.id)
            .bind(anchor.message_id);
        let stored: Vec<i16> = query.bind(server).bind(rows).all(connection).await?;
        let apart = all.iter().filter(|one| stored.contains(&one.partition));
        let apart = apart.filter_map(|one| Some((one.partition, one.ahead.as_ref()?)));
        self.store_ahead(connection, &name.group, &Vec::from_iter(apart))
            .await?;
        Ok(stored)
    }

    /// Ends the history of a consumer in a partition. If it returns `false`, the transaction must be rolled back.
    pub(crate) async fn join_group(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
        group_epoch: i64,
        history: &Progress,
    ) -> SqlResult<bool> {
        let query = name.query(&self.sql.subscription_join);
        let query = query.bind(i64::from(history.partition)).bind(group_epoch);
        let query = query.bind(history.epoch).bind(history.position);
        Ok(query.count_changes(connection).await? == 2)
    }

    /// Whether the history of a consumer has ended in all partitions.
    pub(crate) async fn has_joined(
        &self,
        connection: &mut dyn Session,
        name: &ReaderName,
    ) -> SqlResult<bool> {
        let query = name.query(&self.sql.subscription_joined);
        Ok(query.one::<i64>(connection).await? == i64::from(PARTITIONS))
    }

    /// Counts the events above the positions of a group among `most` rows. If there are more rows, it is at least 1.
    /// `None` for an unknown group.
    pub(crate) async fn count_unread(
        &self,
        connection: &mut dyn Session,
        group: &str,
        partition: Option<u16>,
        event_types: &BTreeSet<String>,
        most: i64,
    ) -> SqlResult<Option<u64>> {
        let query = self
            .sql
            .subscription_unread
            .bind(group)
            .bind(partition.map(i64::from));
        let query = query
            .bind(Value::texts(event_types.iter().map(String::as_str)))
            .bind(most);
        let (position, unread, checked): (Option<i64>, i64, i64) = query.one(connection).await?;
        Ok(position.map(|_| unread.max((checked >= most).into()).unsigned_abs()))
    }

    /// Ends a consumer that reads the history, or a group, unless it runs. Returns whether there was one.
    pub(crate) async fn forget_reader(
        &self,
        connection: &mut dyn Session,
        name: &str,
        can_be_group: bool,
    ) -> SqlResult<bool> {
        let query = self.sql.subscription_forget.bind(name).bind(can_be_group);
        let has_readers = unless_denied(self.has_subscriptions(connection).await)?;
        Ok(has_readers && query.count_changes(connection).await? > 0)
    }

    pub(crate) async fn readers(&self, connection: &mut dyn Session) -> SqlResult<Vec<ReaderRow>> {
        match unless_denied(self.has_subscriptions(connection).await)? {
            true => self.sql.subscription_list.query().all(connection).await,
            false => Ok(Vec::new()),
        }
    }

    /// The id up to which no reader needs the events.
    pub(crate) async fn read_by_all(&self, connection: &mut dyn Session) -> SqlResult<i64> {
        if !self.has_subscriptions(connection).await? {
            return Ok(i64::MAX);
        }
        let lowest = self.lowest_positions(connection, None).await?;
        Ok(lowest.iter().map(|one| one.2).min().unwrap_or(i64::MAX))
    }

    /// The positions with their anchors. Each has its partition instead of a shard.
    pub(super) async fn subscription_states(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<(ReaderName, ShardState)>> {
        match unless_denied(self.has_subscriptions(connection).await)? {
            true => self.sql.subscription_state.query().all(connection).await,
            false => Ok(Vec::new()),
        }
    }
}
