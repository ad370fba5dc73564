use std::time::Duration;

use uuid::Uuid;

use crate::domain::Shard;
use crate::store::driver::millis::from_millis;
use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{Dialect, Session, ShardLease, SqlResult, Store, TypedStore, Value};

/// The part of an instance that has a lease.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// The relay. It owns shards.
    Relay,
    /// The consumers. They own partitions.
    Consumer,
    /// The deletion of finished rows. Of two concurrent passes, that of the older instance continues.
    Retention,
}

impl Role {
    /// The value of the column.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Relay => "relay",
            Self::Consumer => "consumer",
            Self::Retention => "retention",
        }
    }
}

/// What a relay reports to the others when it renews its lease.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RelayReport {
    /// The time since the relay last published. `None`: never, or the broker does not accept its messages.
    /// Consumers report their lag here, for the timeouts of sagas.
    pub published: Option<Duration>,
    /// The maximum number of shards while only other relays can publish. `None`: an equal share. 0 for consumers whose
    /// broker assigns partitions.
    pub max_shards: Option<u8>,
}

/// The renewal of a lease, with what the instance reports to the others and to operators.
#[derive(Debug, Clone, Copy)]
pub struct LeaseRequest<'a> {
    /// The id of the lease.
    pub owner: Uuid,
    /// The time until it expires.
    pub duration: Duration,
    /// What the other instances read.
    pub report: RelayReport,
    /// The list of consumers that the instance uses.
    pub used: Option<&'a UsedList>,
    /// The host name and the process id.
    pub process: &'a str,
    /// Its problems, one in each line.
    pub health_lines: &'a str,
    /// The same with their fields, as JSON.
    pub health_reasons: &'a str,
}

/// The list of consumers that an instance uses, and its own handlers in it. A relay with an in-process
/// broker has the rows that it serves here (`log/subscribers.rs`).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct UsedList {
    /// The number of the list.
    pub number: i64,
    /// The ids of the instance's handlers. A lease also has the marks of `inbox/pauses.rs` here.
    pub handlers: Vec<i64>,
}

/// The result of renewing a lease.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Renewal {
    /// The number of other instances with a lease of the same role, without those that have `max_shards`.
    pub others: usize,
    /// How many of them are older.
    pub older: usize,
    /// The sum of `max_shards` of the other instances.
    pub reserved: usize,
    /// The time since another instance last published.
    pub published: Option<Duration>,
    /// The time until the first lease of the other instances expires.
    pub next_end: Option<Duration>,
    /// The shards of this lease.
    pub shards: Vec<ShardLease>,
    /// The partitions of this lease.
    pub partitions: Vec<u16>,
    /// The number of the current list of consumers.
    pub consumer_list: i64,
    /// Whether the lease of another owner had expired, and was deleted. That of retention does not count, because
    /// releases up to 0.1.13 let it expire between two passes.
    pub has_expired: bool,
}

/// The row of `lease_others.sql`, which has nothing about the own lease.
impl FromRow for Renewal {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let number = |number: i64| usize::try_from(number).unwrap_or_default();
        Ok(Self {
            others: number(row.read()?),
            older: number(row.read()?),
            reserved: number(row.read()?),
            published: row.read::<Option<_>>()?.map(from_millis),
            next_end: row.read::<Option<_>>()?.map(from_millis),
            consumer_list: row.read::<Option<_>>()?.unwrap_or_default(),
            ..Self::default()
        })
    }
}

/// Renews leases.
pub trait LeaseStore: Dialect {
    /// Renews a lease, and deletes the expired leases of others. Returns `None` if the owner no longer has a lease.
    fn renew_lease(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        request: LeaseRequest<'_>,
    ) -> impl Future<Output = SqlResult<Option<Renewal>>> + Send;
}

#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
impl LeaseRequest<'_> {
    /// Runs `lease_renew.sql`, and returns whether the owner still has a lease.
    pub(in crate::store) async fn renew(
        self,
        connection: &mut dyn Session,
        statement: &crate::store::driver::query::Statement,
    ) -> SqlResult<bool> {
        let query = statement
            .bind(self.owner)
            .bind(self.duration)
            .bind(self.report.published)
            .bind(self.report.max_shards.map(i64::from))
            .bind(self.used.map(|used| used.number))
            .bind(self.used.map(|used| used.handlers.as_slice()))
            .bind(self.process)
            .bind(self.health_lines)
            .bind(self.health_reasons);
        Ok(query.count_changes(connection).await? > 0)
    }
}

/// Leases of running instances, with their shards and partitions.
impl Store {
    queries! {
        /// Ends a lease and releases the shards and partitions of its owner.
        pub(crate) fn end_lease(owner: Uuid) -> () = lease_end.run;

        /// Whether there is a shard without an owner.
        pub(crate) fn any_shard_free() -> bool = relay_vacant.one;

        /// Acquires up to `most` shards without an owner.
        pub fn acquire_shards(owner: Uuid, most: usize) -> Vec<ShardLease> = relay_acquire.all;
    }

    /// Begins a lease. Has no effect if the owner has one.
    pub async fn begin_lease(
        &self,
        connection: &mut dyn Session,
        owner: Uuid,
        role: Role,
        lease: Duration,
        used: Option<&UsedList>,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .lease_begin
            .bind(owner)
            .bind(role.as_str())
            .bind(lease)
            .bind(used.map(|used| used.number))
            .bind(used.map(|used| used.handlers.as_slice()));
        query.run(connection).await
    }

    /// Releases shards that the owner still has in the given epochs.
    pub(crate) async fn release_shards(
        &self,
        connection: &mut dyn Session,
        owner: Uuid,
        shards: &[(Shard, i64)],
    ) -> SqlResult<()> {
        let shards = Value::Rows(vec![
            (
                "shard",
                Value::integers(shards.iter().map(|one| i64::from(one.0))),
            ),
            ("epoch", Value::integers(shards.iter().map(|one| one.1))),
        ]);
        let query = self.sql.relay_release.bind(owner).bind(shards);
        query.run(connection).await
    }

    /// Whether one of the broker's partitions has no owner.
    pub(crate) async fn any_partition_free(
        &self,
        connection: &mut dyn Session,
        partitions: u16,
    ) -> SqlResult<bool> {
        let query = self.sql.partition_vacant.bind(i64::from(partitions));
        query.one(connection).await
    }

    /// Acquires up to `most` of the broker's partitions that have no owner.
    pub async fn acquire_partitions(
        &self,
        connection: &mut dyn Session,
        owner: Uuid,
        partitions: u16,
        most: usize,
    ) -> SqlResult<Vec<u16>> {
        let partitions = i64::from(partitions);
        let add = self.sql.partition_add.bind(partitions);
        add.run(connection).await?;
        let query = self
            .sql
            .partition_acquire
            .bind(owner)
            .bind(partitions)
            .bind(most);
        Ok(partition_numbers::<i64>(query.all(connection).await?))
    }

    /// Releases partitions, if the owner still has them.
    pub(crate) async fn release_partitions(
        &self,
        connection: &mut dyn Session,
        owner: Uuid,
        partitions: &[u16],
    ) -> SqlResult<()> {
        let partitions = Value::integers(partitions.iter().copied().map(i64::from));
        let query = self.sql.partition_release.bind(owner).bind(partitions);
        query.run(connection).await
    }
}

/// Converts partition numbers from the database. Invalid ones are left out.
pub(in crate::store) fn partition_numbers<T: TryInto<u16>>(numbers: Vec<T>) -> Vec<u16> {
    numbers
        .into_iter()
        .filter_map(|number| number.try_into().ok())
        .collect()
}
