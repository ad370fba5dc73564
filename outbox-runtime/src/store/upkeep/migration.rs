//! The migrations, and the check that a database has all of them. No other code asks which tables exist.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::time::Duration;

use sqlx::Pool;

use crate::store::driver::render::OBJECTS;
use crate::store::{Dialect, Error, Names, SqlResult, TransactionStore, TypedStore, Value};

/// The migration that converts tables of format 1, which has used the numbers 1 to 7. It changes no other tables.
const UPGRADE: i64 = 8;

/// The outbox of another service needs the migrations up to this one, so that a program can read it.
/// If this number rises, services can no longer be deployed in any order.
const OTHER_SERVICE: i64 = 23;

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
#[derive(Debug, Clone, Default)]
pub struct Applied {
    /// Each number, with the migration that a program must know if it does not know this one.
    versions: BTreeMap<i64, i64>,
    /// Whether the tables have format 1.
    pub(super) is_format_1: bool,
    /// Whether `outbox_migration` exists.
    pub(crate) has_table: bool,
}

impl Applied {
    /// Whether the tables have had the last migration of format 1.
    pub(crate) fn was_format_1(&self) -> bool {
        self.versions.contains_key(&(UPGRADE - 1))
    }

    /// 0 for an empty database.
    fn newest(&self) -> i64 {
        self.versions.keys().next_back().copied().unwrap_or(0)
    }

    /// Version 0.1.28 can leave out migration 23 and apply later ones, so the newest number is not enough.
    pub(super) fn missing<DB: MigrationStore>(
        &self,
    ) -> impl Iterator<Item = &'static (i64, &'static str, &'static str)> {
        let all = DB::MIGRATIONS.iter();
        all.filter(|one| !self.versions.contains_key(&one.0))
    }

    /// Fails if a migration up to `last` is missing.
    fn require<DB: MigrationStore>(&self, last: i64) -> Result<(), Error> {
        let missing = self.missing::<DB>().map(|one| one.0);
        let missing = Vec::from_iter(missing.filter(|&version| version <= last));
        let (Some(&first), Some(&needed)) = (missing.first(), missing.last()) else {
            return Ok(());
        };
        let found = self.versions.range(..first).next_back();
        let found = found.map_or(0, |(&version, _)| version);
        Err(Error::NotMigrated { found, needed })
    }

    /// Fails if the tables exist without their rows. The first migration would then create them again.
    pub(crate) fn for_migrating(self) -> Result<Self, Error> {
        const EMPTY: &str = "the outbox tables exist, but `outbox_migration` is empty, as after a schema-only dump or a \
            TRUNCATE; copy the rows of `outbox_migration` and `outbox_shard`, and on MySQL of `outbox_slot`, from a newly \
            migrated database of the same release, or drop the outbox and inbox tables and functions if they hold no data, \
            and migrate again";
        match self.has_table && self.versions.is_empty() {
            true => Err(Error::database("migrating the outbox tables")(
                sqlx::Error::InvalidArgument(EMPTY.to_owned()),
            )),
            false => Ok(self),
        }
    }
}

/// Lists the first migrations of a database, and then those that each database has. Their files are in the caller's
/// folder `migrations`.
#[allow(unused_macros, reason = "a build can have no database")]
macro_rules! migrations {
    (@all $($number:literal $file:literal),*) => {
        &[$(($number, $file.split_at("0000_".len()).1, include_str!(concat!("migrations/", $file, ".sql")))),*]
    };
    ($($first:tt)*) => {
        migrations![
            @all $($first)*,
            13 "0013_requests",
            14 "0014_sequences",
            15 "0015_subscriptions",
            16 "0016_recurring",
            17 "0017_delays",
            18 "0018_settings",
            19 "0019_tenancy",
            21 "0021_rates",
            22 "0022_jobs",
            23 "0023_backlogs",
            24 "0024_cancellations",
            25 "0025_effects"
        ]
    };
}
#[allow(unused_imports, reason = "a build can have no database")]
pub(in crate::store) use migrations;

/// Applies migrations and checks versions.
pub trait MigrationStore: Dialect + TransactionStore {
    /// The number, name and SQL of each migration, oldest first.
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)];

    /// The SQL of migration 8 for tables of format 1.
    const UPGRADE_OF_FORMAT_1: &'static str;

    /// The released SQL of migration 23 has its own long wait for a lock. This SQL runs before it, and either makes that
    /// wait unnecessary, or fails with a lock timeout.
    const BEFORE_BACKLOGS: Option<&'static str> = None;

    /// Prepares the migrations that follow in the transaction: excludes other migrations until its end, limits each wait for a
    /// lock to `lock_wait` or to the database's shortest limit, and creates the schema. Returns `false` if another process is
    /// migrating.
    fn begin_migration(
        connection: &mut Self::Connection,
        names: &Names,
        lock_wait: Duration,
    ) -> impl Future<Output = SqlResult<bool>> + Send;

    /// Fails with [`Error::DatabaseTooOld`] or [`Error::UnsupportedDatabase`].
    fn check_version(pool: &Pool<Self>) -> impl Future<Output = Result<(), Error>> + Send;
}

/// The migrations that a database lacks.
pub(crate) fn missing_migrations<DB: MigrationStore>(
    names: &Names,
    applied: &Applied,
) -> Vec<Migration> {
    let missing = applied.missing::<DB>().map(|&(version, name, sql)| {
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
pub(super) fn render_migration<DB: Dialect>(names: &Names, sql: &str) -> String {
    // A statement in a string, which rendering does not change, has the name of its table in braces. The spaces tell it
    // from an array of PostgreSQL.
    let mut sql = names.render_quoted(DB::QUOTE, sql);
    for name in OBJECTS {
        let table = names.qualified_quoted(DB::QUOTE, name);
        sql = sql.replace(&format!(" {{{name}}} "), &format!(" {table} "));
    }
    sql
}

/// The checks of migrations.
impl<DB: MigrationStore> TypedStore<DB> {
    /// Reads which migrations are applied.
    ///
    /// A program also works with newer tables if each unknown migration allows it. So a release can be rolled back
    /// without its migrations.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] or [`Error::MigrationsTooNew`].
    pub(crate) async fn read_applied(&self, pool: &Pool<DB>) -> Result<Applied, Error> {
        DB::check_version(pool).await?;
        let failed = Error::database("reading which migrations are applied");
        let mut connection = pool.acquire().await.map_err(failed)?;
        let applied = self.applied(&mut connection).await.map_err(failed)?;
        let known = DB::MIGRATIONS.last().map_or(0, |one| one.0);
        let unknown = applied.versions.range(known + 1..);
        match unknown.map(|(_, &needed)| needed).max() {
            Some(needed) if needed > known => Err(Error::MigrationsTooNew {
                found: applied.newest(),
                needed,
                known,
            }),
            _ => Ok(applied),
        }
    }

    /// Checks that all migrations of this program are applied.
    ///
    /// # Errors
    /// [`Error::NotMigrated`], and those of [`read_applied`](Self::read_applied).
    pub(crate) async fn check_migrations(&self, pool: &Pool<DB>) -> Result<Applied, Error> {
        let applied = self.read_applied(pool).await?;
        applied.require::<DB>(i64::MAX)?;
        Ok(applied)
    }

    /// Like [`check_migrations`](Self::check_migrations), for the outbox of a service that can have an older release.
    pub(crate) async fn check_other_service(&self, pool: &Pool<DB>) -> Result<(), Error> {
        self.read_applied(pool).await?.require::<DB>(OTHER_SERVICE)
    }

    pub(super) async fn applied(&self, connection: &mut DB::Connection) -> SqlResult<Applied> {
        let table = Value::Table(&self.names, "outbox_migration");
        let query = self.sql.migration_columns.bind(table);
        let columns: Vec<String> = query.all(connection).await?;
        if columns.is_empty() {
            return Ok(Applied::default());
        }
        let is_format_1 = !columns.iter().any(|column| column == "compatible_from");
        let statement = match is_format_1 {
            true => &self.sql.format_1_migrations,
            false => &self.sql.migrations_applied,
        };
        let versions: Vec<(i64, i64)> = statement.query().all(connection).await?;
        Ok(Applied {
            versions: BTreeMap::from_iter(versions),
            is_format_1,
            has_table: true,
        })
    }
}

/// The SQL of the migrations that create the tables of a new database.
pub(in crate::store) fn creating_sql<DB: MigrationStore>() -> impl Iterator<Item = &'static str> {
    let migrations = DB::MIGRATIONS.iter().filter(|one| one.0 != UPGRADE);
    migrations.map(|one| one.2)
}
