use std::borrow::Cow;
use std::future::Future;
use std::time::Duration;

use sqlx::{Connection, Pool};
use tokio::time::{Instant, sleep};

use crate::store::{
    Cause, CauseId, Dialect, Error, Names, SqlResult, TransactionStore, TypedStore, Value, classify,
};

/// The migration that converts tables of format 1, which has used the numbers 1 to 7. It changes no other tables.
const UPGRADE: i64 = 8;

/// The migration that only `begin_once` needs.
pub(crate) const REQUESTS_MIGRATION: i64 = 13;

/// The migration that only handlers with `sequence` need.
pub(crate) const SEQUENCES_MIGRATION: i64 = 14;

/// The migration that only `DatabaseBroker` needs.
pub(crate) const SUBSCRIPTIONS_MIGRATION: i64 = 15;

/// The migration that only recurring events need.
pub(crate) const RECURRING_MIGRATION: i64 = 16;

/// The migration with which operators see the delays of consumers at the broker.
pub(crate) const DELAYS_MIGRATION: i64 = 17;

/// The migration with which the processes of a service share their settings.
pub(crate) const SETTINGS_MIGRATION: i64 = 18;

/// The migration with which operators see tenants.
pub(crate) const TENANCY_MIGRATION: i64 = 19;

/// The migration that only external calls with `rate_limit` need.
pub(crate) const RATES_MIGRATION: i64 = 21;

/// The migration that only `final_failure` needs. With it, operators see running jobs and failure events.
pub(crate) const JOBS_MIGRATION: i64 = 22;

/// The migration with which consumers pass the backlog of another one.
///
/// It needs an exclusive lock on a table, which it can't get during a backup. So it is the only one that can be missing
/// below the newest applied migration, and later ones must not depend on it.
const BACKLOGS_MIGRATION: i64 = 23;

/// The migration that only the states and cancellations of jobs need.
pub(crate) const CANCELLATIONS_MIGRATION: i64 = 24;

/// The pause between two attempts to get the lock for migration 23.
const LOCK_PAUSE: Duration = Duration::from_millis(50);

/// A migration of the outbox tables.
///
/// Apply migrations with `Outbox::migrate`, or add their SQL to your own migrations. Each one records itself in
/// `outbox_migration`.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlx-sqlite")]
/// fn print_sql(outbox: &Outbox<sqlx::Sqlite>) {
///     for migration in outbox.migrations() {
///         println!("-- {} {}", migration.version, migration.name);
///         println!("{}", migration.sql);
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Migration {
    /// The number of the migration. Numbers increase, and can have gaps.
    pub version: i64,
    /// The name.
    pub name: &'static str,
    /// The SQL, with the schema and the prefix of the outbox. It can contain several statements.
    pub sql: Cow<'static, str>,
}

/// The migrations that a database has.
#[derive(Debug, Clone, Copy, Default)]
pub struct Applied {
    /// The number of the newest migration; 0 for an empty database.
    pub(crate) newest: i64,
    /// The migration that a program must know to use these tables; 0 if this program knows all migrations.
    pub(crate) needed: i64,
    /// Whether the tables have format 1.
    pub(crate) is_format_1: bool,
    /// Whether the tables were converted from format 1.
    pub(crate) was_format_1: bool,
    /// Whether migration 23 is applied.
    has_backlogs: bool,
    /// Whether `outbox_migration` exists.
    pub(crate) has_table: bool,
}

impl Applied {
    /// Fails if the tables exist without their rows. The first migration would then create them again.
    pub(crate) fn for_migrating(self) -> Result<Self, Error> {
        const EMPTY: &str = "the outbox tables exist, but `outbox_migration` is empty, as after a schema-only dump or a \
            TRUNCATE; copy the rows of `outbox_migration` and `outbox_shard`, and on MySQL of `outbox_slot`, from a newly \
            migrated database of the same release, or drop the outbox and inbox tables and functions if they hold no data, \
            and migrate again";
        match self.has_table && self.newest == 0 {
            true => Err(Error::database("migrating the outbox tables")(
                sqlx::Error::InvalidArgument(EMPTY.to_owned()),
            )),
            false => Ok(self),
        }
    }
}

/// Applies migrations and checks versions.
pub trait MigrationStore: Dialect + TransactionStore {
    /// The number, name and SQL of each migration, oldest first.
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)];

    /// The SQL of migration 8 for tables of format 1.
    const UPGRADE_OF_FORMAT_1: &'static str;

    /// Prepares the migrations that follow in the transaction: makes other processes wait for its end, and creates the
    /// schema.
    fn begin_migration(
        connection: &mut Self::Connection,
        names: &Names,
    ) -> impl Future<Output = SqlResult<()>> + Send;

    /// Makes sure that the SQL of migration 23, which follows in the transaction, waits for no lock. Returns `false` if
    /// another transaction uses its table.
    ///
    /// It does not wait either, because the statements of the running instances would queue behind it.
    fn prepare_backlogs(
        _connection: &mut Self::Connection,
        _names: &Names,
    ) -> impl Future<Output = SqlResult<bool>> + Send {
        async { Ok(true) }
    }

    /// Fails with [`Error::DatabaseTooOld`] or [`Error::UnsupportedDatabase`].
    fn check_version(pool: &Pool<Self>) -> impl Future<Output = Result<(), Error>> + Send;
}

/// The migrations that a database lacks.
pub(crate) fn missing_migrations<DB: MigrationStore>(
    names: &Names,
    applied: Applied,
) -> Vec<Migration> {
    let missing = DB::MIGRATIONS.iter().filter(|one| match one.0 {
        BACKLOGS_MIGRATION => !applied.has_backlogs,
        version => version > applied.newest,
    });
    let missing = missing.map(|&(version, name, sql)| {
        let sql = match version {
            UPGRADE if applied.is_format_1 => DB::UPGRADE_OF_FORMAT_1,
            _ => sql,
        };
        let sql = render_migration::<DB>(names, sql).into();
        Migration { version, name, sql }
    });
    missing.collect()
}

/// Adds the schema and the prefix to the SQL of a migration.
pub(in crate::store) fn render_migration<DB: Dialect>(names: &Names, sql: &str) -> String {
    // For a statement in a string, which rendering does not change.
    let table = names.qualified_quoted(DB::QUOTE, "outbox_subscription");
    let sql = names.render_quoted(DB::QUOTE, sql);
    sql.replace("{outbox_subscription}", &table)
}

/// Migrations.
impl<DB: MigrationStore> TypedStore<DB> {
    /// Applies the missing migrations. Returns `false` if migration 23 has not got its lock within `lock_wait`.
    ///
    /// The first attempt commits all other migrations. No lock is held between two attempts, so other processes can
    /// migrate and start.
    pub(crate) async fn migrate(
        &self,
        pool: &Pool<DB>,
        lock_wait: Duration,
    ) -> Result<bool, Error> {
        let mut deadline = None;
        while !self.migrate_once(pool).await? {
            let now = Instant::now();
            if now >= *deadline.get_or_insert(now + lock_wait) {
                return Ok(false);
            }
            sleep(LOCK_PAUSE).await;
        }
        Ok(true)
    }

    /// Applies the missing migrations, if possible in one transaction. Several processes can do it at the same time.
    /// Returns `false` if it has left out migration 23 because its table is in use.
    async fn migrate_once(&self, pool: &Pool<DB>) -> Result<bool, Error> {
        let failed = |source| Error::database("migrating the outbox tables")(source);
        let mut connection = pool.acquire().await.map_err(failed)?;
        if !DB::CAPABILITIES.has_atomic_migrations {
            connection.close_on_drop();
        }
        let mut transaction = connection.begin_with(DB::BEGIN).await.map_err(failed)?;
        let begun = DB::begin_migration(&mut transaction, &self.names).await;
        begun.map_err(failed)?;
        let applied = self.applied(&mut transaction, 0).await.map_err(failed)?;
        let applied = applied.for_migrating()?;
        // The SQL checks it too, but only after it has locked the tables of the running instances.
        if applied.is_format_1 && applied.newest == UPGRADE - 1 {
            let leases = self
                .sql
                .format_1_leases
                .query()
                .one::<i64>(&mut *transaction)
                .await;
            if let leases @ 1.. = leases.map_err(failed)?.unsigned_abs() {
                return Err(Error::OldInstances { leases });
            }
        }
        let mut has_lock = true;
        for migration in missing_migrations::<DB>(&self.names, applied) {
            if migration.version == BACKLOGS_MIGRATION {
                let prepared = DB::prepare_backlogs(&mut transaction, &self.names).await;
                // On MySQL, the earlier migrations need no `ALTER`, so a user may lack it.
                let is_denied = |error| classify(error).cause == Cause::NoPrivilege;
                if !DB::CAPABILITIES.has_atomic_migrations
                    && prepared.as_ref().is_err_and(is_denied)
                {
                    tracing::warn!(
                        "migration 23 was not applied, so consumers wait for each other's backlogs; grant ALTER, and \
                         migrate again"
                    );
                    continue;
                }
                has_lock = prepared.map_err(failed)?;
                if !has_lock {
                    continue;
                }
            }
            let done = DB::run(&mut transaction, migration.sql.into_owned()).await;
            done.map_err(failed)?;
        }
        transaction.commit().await.map_err(failed)?;
        Ok(has_lock)
    }

    /// Computes the cause ids that the SQL of an upgrade leaves out.
    pub(crate) async fn complete_upgrade(&self, pool: &Pool<DB>) -> Result<(), Error> {
        let failed = |source| Error::database("grouping the causes of parked messages")(source);
        let mut connection = pool.acquire().await.map_err(failed)?;
        while self.add_cause_ids(&mut connection).await.map_err(failed)? > 0 {}
        Ok(())
    }

    /// Stores the cause ids of some failed messages that have none. Returns the number of changed lanes.
    async fn add_cause_ids(&self, connection: &mut DB::Connection) -> SqlResult<u64> {
        let missing: Vec<(i64, Option<String>)> =
            self.sql.format_1_causes.query().all(connection).await?;
        if missing.is_empty() {
            return Ok(0);
        }
        // 0 marks a missing id.
        let id_of = |cause: Option<&str>| CauseId::of(cause.unwrap_or_default()).number().max(1);
        let causes = Value::Rows(vec![
            ("id", Value::integers(missing.iter().map(|one| one.0))),
            (
                "cause_id",
                Value::integers(missing.iter().map(|one| id_of(one.1.as_deref()))),
            ),
        ]);
        let query = self.sql.format_1_set_causes.bind(causes);
        query.count_changes(connection).await
    }

    /// Reads which migrations are applied.
    ///
    /// A program also works with newer tables if each unknown migration allows it. So a release can be rolled back
    /// without its migrations.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] or [`Error::MigrationsTooNew`].
    pub(crate) async fn read_applied(&self, pool: &Pool<DB>) -> Result<Applied, Error> {
        DB::check_version(pool).await?;
        let failed = |source| Error::database("reading which migrations are applied")(source);
        let known = known::<DB>();
        let mut connection = pool.acquire().await.map_err(failed)?;
        let applied = self.applied(&mut connection, known).await.map_err(failed)?;
        if applied.needed > known {
            return Err(Error::MigrationsTooNew {
                found: applied.newest,
                needed: applied.needed,
                known,
            });
        }
        Ok(applied)
    }

    /// Checks that this program works with the applied migrations.
    ///
    /// # Errors
    /// [`Error::NotMigrated`], and those of [`read_applied`](Self::read_applied).
    pub(crate) async fn check_migrations(&self, pool: &Pool<DB>) -> Result<Applied, Error> {
        let applied = self.read_applied(pool).await?;
        let is_needed = |version| match version {
            UPGRADE => applied.is_format_1,
            REQUESTS_MIGRATION
            | SEQUENCES_MIGRATION
            | SUBSCRIPTIONS_MIGRATION
            | RECURRING_MIGRATION
            | DELAYS_MIGRATION
            | SETTINGS_MIGRATION
            | TENANCY_MIGRATION
            | RATES_MIGRATION
            | JOBS_MIGRATION
            | BACKLOGS_MIGRATION
            | CANCELLATIONS_MIGRATION => false,
            _ => true,
        };
        let mut versions = DB::MIGRATIONS.iter().map(|one| one.0);
        if let Some(needed) = versions.rfind(|&one| one > applied.newest && is_needed(one)) {
            return Err(Error::NotMigrated {
                found: applied.newest,
                needed,
            });
        }
        Ok(applied)
    }

    /// Checks that an optional migration is applied.
    ///
    /// # Errors
    /// [`Error::NotMigrated`], and those of [`read_applied`](Self::read_applied).
    pub(crate) async fn require_migration(
        &self,
        pool: &Pool<DB>,
        needed: i64,
    ) -> Result<(), Error> {
        match self.read_applied(pool).await?.newest {
            found if found < needed => Err(Error::NotMigrated { found, needed }),
            _ => Ok(()),
        }
    }

    /// `known` is the newest migration of this program.
    async fn applied(&self, connection: &mut DB::Connection, known: i64) -> SqlResult<Applied> {
        let query = self
            .sql
            .migration_columns
            .bind(Value::Table(&self.names, "outbox_migration"));
        let columns: Vec<String> = query.all(connection).await?;
        if columns.is_empty() {
            return Ok(Applied::default());
        }
        if !columns.iter().any(|column| column == "compatible_from") {
            return Ok(Applied {
                newest: self.sql.migration_newest.query().one(connection).await?,
                is_format_1: true,
                has_table: true,
                ..Applied::default()
            });
        }
        let query = self.sql.migrations_applied.bind(known);
        let (newest, needed, was_format_1, has_backlogs) = query.one(connection).await?;
        Ok(Applied {
            newest,
            needed,
            is_format_1: false,
            has_table: true,
            was_format_1,
            has_backlogs,
        })
    }
}

/// The SQL of the migrations that create the tables of a new database.
pub(in crate::store) fn creating_sql<DB: MigrationStore>() -> impl Iterator<Item = &'static str> {
    let migrations = DB::MIGRATIONS.iter().filter(|one| one.0 != UPGRADE);
    migrations.map(|one| one.2)
}

/// The newest migration of this program.
fn known<DB: MigrationStore>() -> i64 {
    DB::MIGRATIONS.last().map_or(0, |one| one.0)
}
