use std::time::Duration;

use uuid::Uuid;

use crate::store::driver::millis::MAX_DELAY;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::upkeep::migration::creating_sql;
use crate::store::{MigrationStore, Names, Session, SqlResult, Store, delay_millis};

/// A row of `status_instances.sql`.
pub(crate) struct InstanceRow {
    pub(crate) owner: Uuid,
    pub(crate) role: String,
    pub(crate) process: String,
    pub(crate) health: String,
    /// `None` in a lease of version 0.1.28.
    pub(crate) health_reasons: Option<String>,
    /// In milliseconds.
    pub(crate) ends_in: i64,
    pub(crate) partitions: i64,
}

from_row!(InstanceRow {
    owner,
    role,
    process,
    health,
    health_reasons,
    ends_in,
    partitions,
});

/// A shard, its position and its owner.
pub(crate) type ShardRow = (i16, i64, Option<Uuid>);

/// What a consumer or the relay has finished in the last minute.
#[derive(Clone, Copy, Default)]
pub(crate) struct Rate {
    pub(crate) per_second: f64,
    /// The seconds for each message, since the first of them. `None` without one.
    pub(crate) seconds_each: Option<f64>,
}

impl Rate {
    /// Whether due messages are a backlog that it works off. They don't lack an instance.
    pub(crate) fn is_working(self) -> bool {
        self.per_second >= 1.0
    }
}

/// By consumer, or `None` for the relay.
#[derive(Default)]
pub(crate) struct Rates(Vec<(Option<String>, i64, i64, i64)>);

impl Rates {
    pub(crate) fn of(&self, consumer: Option<&str>) -> Rate {
        let own = self.0.iter().find(|(name, ..)| name.as_deref() == consumer);
        own.map_or_default(|&(_, messages, millis, age)| Rate {
            per_second: messages as f64 * 1000.0 / millis.max(1) as f64,
            seconds_each: Some(age as f64 / 1000.0 / messages as f64),
        })
    }
}
/// A table, view or index: its name, and for a table its estimated rows and bytes if they are known.
pub(crate) type ObjectRow = (String, Option<i64>, Option<i64>);

/// A problem with a setting or a privilege of the database.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingRow {
    /// Whether the whole service is affected. A critical setting stops the relay.
    pub is_critical: bool,
    /// The kind of problem.
    pub code: String,
    /// What is wrong.
    pub problem: String,
    /// What to do.
    pub remedy: String,
}

impl FindingRow {
    /// The problem with its remedy, for an error or the health.
    pub(crate) fn describe(&self) -> String {
        format!("{}; {}", self.problem, self.remedy)
    }
}

from_row!(FindingRow {
    is_critical,
    code,
    problem,
    remedy
});

/// The state of a service and of its database, for operators. No method writes or locks rows.
impl Store {
    queries! {
        /// The database's version, and its time in milliseconds since 1970.
        pub(crate) fn server_info() -> (String, i64) = server_info.one;

        /// Whether a service has ever used the tables.
        pub(crate) fn is_used() -> bool = service_used.one;

        /// The standbys that hold an old snapshot.
        pub(crate) fn check_standbys() -> Vec<FindingRow> = check_standbys.all;

        /// The leases of relays and consumers.
        pub(crate) fn list_instances() -> Vec<InstanceRow> = status_instances.all;

        /// All shards.
        pub(crate) fn list_shards() -> Vec<ShardRow> = status_shards.all;
    }

    /// The names under which the service has used its tables: its group, and that in its newest event.
    pub(crate) async fn stored_service_names(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<String>> {
        let query = self.sql.service_name.query();
        let (group, producer): (Option<_>, Option<_>) = query.one(connection).await?;
        Ok(group.into_iter().chain(producer).collect())
    }

    /// The schema and the prefix of each other outbox, and whether a usual mistake in a URL explains the difference.
    pub(crate) async fn other_outboxes(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<(Option<String>, String, bool)>> {
        let query = self.sql.other_outboxes.bind(self.names.schema());
        query.bind(self.names.prefix()).all(connection).await
    }

    /// The messages that were recently published and handled.
    pub(crate) async fn rates(&self, connection: &mut dyn Session) -> SqlResult<Rates> {
        self.sql
            .status_rates
            .query()
            .all(connection)
            .await
            .map(Rates)
    }

    /// Returns the busiest call of a consumer, its running requests, the due messages up to `most`, and the milliseconds
    /// that a request usually takes. `longest` is the time for which the oldest request has been running.
    ///
    /// In a `queue`, the messages that are due later count too, as do those behind a running job of their lane.
    pub(crate) async fn job_queue(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        most: u32,
        longest: Duration,
        is_queue: bool,
    ) -> SqlResult<(Option<String>, i64, i64, Option<i64>)> {
        let due_within = if is_queue { MAX_DELAY } else { Duration::ZERO };
        let queue = self.sql.status_job_queue.bind(consumer).bind(most);
        let queue = queue.bind(due_within).bind(None::<&str>);
        let (call, running, due): (Option<String>, _, _) = queue.one(connection).await?;
        let time = self.sql.status_job_time.bind(&call);
        let millis = time.bind(delay_millis(longest)).one(connection).await?;
        Ok((call, running, due, millis))
    }

    /// The waiting jobs of a queue key, up to `most`.
    pub(crate) async fn waiting_of_key(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        key: &str,
        most: u32,
    ) -> SqlResult<u64> {
        let query = self.sql.status_job_queue.bind(consumer).bind(most);
        let query = query.bind(Duration::ZERO).bind(key);
        let (_, _, waiting): (Option<String>, u64, u64) = query.one(connection).await?;
        Ok(waiting)
    }

    /// Checks the server's settings, and the privileges on those `objects` that exist.
    pub(crate) async fn check_server(
        &self,
        connection: &mut dyn Session,
        objects: &[String],
    ) -> SqlResult<Vec<FindingRow>> {
        let query = self
            .sql
            .check_server
            .bind(objects)
            .bind(self.names.schema());
        query.all(connection).await
    }

    /// Returns those `objects` that exist.
    pub(crate) async fn find_objects(
        &self,
        connection: &mut dyn Session,
        objects: &[String],
    ) -> SqlResult<Vec<ObjectRow>> {
        let query = self
            .sql
            .check_objects
            .bind(objects)
            .bind(self.names.schema());
        query.all(connection).await
    }
}

/// The names of the tables, views and indexes that the migrations create, with the prefix.
pub(crate) fn created_objects<DB: MigrationStore>(names: &Names) -> Vec<String> {
    let name = |line: &str| {
        let is_inline_index =
            line.starts_with("    INDEX ") || line.starts_with("    UNIQUE INDEX ");
        if !(line.starts_with("CREATE ") || is_inline_index) || line.starts_with("CREATE TEMP ") {
            return None;
        }
        let mut words = line.split(' ');
        words.find(|word| ["TABLE", "VIEW", "INDEX"].contains(word))?;
        let name = words.find(|word| !["IF", "NOT", "EXISTS"].contains(word))?;
        Some(format!("{}{name}", names.prefix()))
    };
    let lines = creating_sql::<DB>().flat_map(str::lines);
    let mut objects: Vec<_> = lines.filter_map(name).collect();
    objects.sort_unstable();
    objects.dedup();
    objects
}
