use std::future::Future;

use uuid::Uuid;

use super::migration::creating_sql;
use super::{Dialect, MigrationStore, Names};

/// A lease: owner, role, process, health, milliseconds until it ends, and the number of its partitions.
pub(crate) type InstanceRow = (Uuid, String, String, String, i64, i64);
/// A shard, its position and its owner.
pub(crate) type ShardRow = (i16, i64, Option<Uuid>);
/// A consumer or `None` for the relay, a number of messages, and the milliseconds in which they were finished.
pub(crate) type RateRow = (Option<String>, i64, i64);
/// A finding: whether it is critical, its code, the problem and the remedy.
pub(crate) type FindingRow = (bool, String, String, String);
/// A table, view or index: its name, and for a table its estimated rows and bytes if they are known.
pub(crate) type ObjectRow = (String, Option<i64>, Option<i64>);

/// Reads the state of a service and of its database for operators. No method writes or locks rows.
pub trait StatusStore: Dialect {
    /// The database's version, and its time in milliseconds since 1970.
    fn server_info(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<(String, i64), sqlx::Error>> + Send;

    /// The leases of relays and consumers.
    fn list_instances(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<InstanceRow>, sqlx::Error>> + Send;

    /// All shards.
    fn list_shards(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<ShardRow>, sqlx::Error>> + Send;

    /// The messages that were recently published and handled.
    fn rates(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<RateRow>, sqlx::Error>> + Send;

    /// Checks the server's settings, and the privileges on those `objects` that exist.
    fn check_server(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        objects: &[String],
    ) -> impl Future<Output = Result<Vec<FindingRow>, sqlx::Error>> + Send;

    /// Returns those `objects` that exist.
    fn find_objects(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        objects: &[String],
    ) -> impl Future<Output = Result<Vec<ObjectRow>, sqlx::Error>> + Send;
}

/// The names of the tables, views and indexes that the migrations create, with the prefix.
pub(crate) fn created_objects<DB: MigrationStore>(names: &Names) -> Vec<String> {
    let name = |line: &str| {
        let mut words = line.strip_prefix("CREATE ")?.split(' ');
        if line.starts_with("CREATE TEMP ") {
            return None;
        }
        words.find(|word| ["TABLE", "VIEW", "INDEX"].contains(word))?;
        Some(format!("{}{}", names.prefix(), words.next()?))
    };
    let lines = creating_sql::<DB>().flat_map(str::lines);
    let mut objects: Vec<_> = lines.filter_map(name).collect();
    objects.sort_unstable();
    objects.dedup();
    objects
}
