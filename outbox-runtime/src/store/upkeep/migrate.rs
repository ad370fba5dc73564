//! Applies the missing migrations, beside the instances of the previous release.
//!
//! A migration that changes a table needs its exclusive lock, and a backup holds a weaker one for hours. If the migration
//! simply waited, the statements of the running instances would queue behind it, and a restarting instance would wait for the
//! lock that excludes other migrations. So an attempt waits only for a moment, and holds no lock until the next one.

use std::time::Duration;

use sqlx::{Connection, Pool};
use tokio::time::{Instant, sleep};

use super::migration::{Migration, MigrationStore, missing_migrations, render_migration};
use crate::error::error_text;
use crate::store::driver::render::OBJECTS;
use crate::store::{Cause, CauseId, Error, SqlResult, TypedStore, Value, classify, unless_denied};

const MIGRATING: &str = "migrating the outbox tables";

/// The migration of [`MigrationStore::BEFORE_BACKLOGS`].
const BACKLOGS: i64 = 23;

const MAX_WAIT: Duration = Duration::from_mins(10);
/// The running instances use the tables too, so a shorter wait is not logged.
const SILENT_WAIT: Duration = Duration::from_secs(1);
const LOG_INTERVAL: Duration = Duration::from_mins(1);
const MIN_LOCK_WAIT: Duration = Duration::from_millis(100);
const MAX_LOCK_WAIT: Duration = Duration::from_secs(1);
const MIN_PAUSE: Duration = Duration::from_millis(50);
const MAX_PAUSE: Duration = Duration::from_secs(10);

/// What has kept an attempt from finishing.
enum Obstacle {
    /// Another process is migrating, or has the write lock of the whole database.
    OtherProcess,
    /// This migration has not got the lock of a table.
    Table(Migration),
}

/// The pause after an attempt. The running instances may have waited during the attempt, so the pause is much longer. It
/// also grows with the whole wait, because the server logs each failed attempt.
fn pause(attempt: Duration, waited: Duration) -> Duration {
    (attempt * 10 + waited / 10).clamp(MIN_PAUSE, MAX_PAUSE)
}

/// How long an attempt waits for each lock. A running handler holds a lock on the inbox, so a busy service has a free moment
/// only if the wait is longer than its handlers. Therefore it grows.
fn lock_wait(waited: Duration) -> Duration {
    (waited / 10).clamp(MIN_LOCK_WAIT, MAX_LOCK_WAIT)
}

/// A migration that locks several tables can also lose a deadlock with a handler.
fn is_lock_timeout(error: &sqlx::Error) -> bool {
    matches!(
        classify(error).cause,
        Cause::LockTimeout | Cause::WriteLock | Cause::SerializationFailure
    )
}

/// The tables to which a migration adds columns.
const fn altered_tables(version: i64) -> &'static [&'static str] {
    match version {
        BACKLOGS => &["outbox_subscription"],
        25 => &[
            "outbox_parked_message",
            "outbox_parked_attempt",
            "outbox_parked_lane",
            "inbox_message",
            "inbox_call",
            "inbox_consumer",
            "outbox_recurring",
        ],
        _ => &[],
    }
}

impl<DB: MigrationStore> TypedStore<DB> {
    /// Applies the missing migrations. Several processes can do it at the same time. If none is missing, it takes no lock.
    pub(crate) async fn migrate(&self, pool: &Pool<DB>) -> Result<(), Error> {
        let start = Instant::now();
        let mut log_after = SILENT_WAIT;
        while (self.read_applied(pool).await?.missing::<DB>().next()).is_some() {
            let attempt = Instant::now();
            let Some(obstacle) = self
                .try_to_migrate(pool, lock_wait(start.elapsed()))
                .await?
            else {
                break;
            };
            let waited = start.elapsed();
            let pause = pause(attempt.elapsed(), waited);
            if waited >= MAX_WAIT {
                let obstacle = self.describe(pool, &obstacle).await;
                let text = format!(
                    "timed out after 10 minutes: {obstacle}; migrate again when that has ended"
                );
                // An I/O error would get the advice for a lost connection.
                return Err(Error::database(MIGRATING)(sqlx::Error::InvalidArgument(
                    text,
                )));
            }
            if waited >= log_after {
                log_after = waited + LOG_INTERVAL;
                let obstacle = self.describe(pool, &obstacle).await;
                tracing::warn!(
                    "{obstacle}; trying again for up to 10 minutes, in which the running instances continue"
                );
            }
            sleep(pause).await;
        }
        Ok(())
    }

    /// Applies the missing migrations, in one transaction if the database can.
    async fn try_to_migrate(
        &self,
        pool: &Pool<DB>,
        lock_wait: Duration,
    ) -> Result<Option<Obstacle>, Error> {
        let failed = Error::database(MIGRATING);
        let mut connection = pool.acquire().await.map_err(failed)?;
        if !DB::CAPABILITIES.has_atomic_migrations {
            connection.close_on_drop();
        }
        let mut transaction = match connection.begin_with(DB::BEGIN).await {
            Err(error) if is_lock_timeout(&error) => return Ok(Some(Obstacle::OtherProcess)),
            begun => begun.map_err(failed)?,
        };
        let is_alone = DB::begin_migration(&mut transaction, &self.names, lock_wait).await;
        if !is_alone.map_err(failed)? {
            transaction.rollback().await.map_err(failed)?;
            return Ok(Some(Obstacle::OtherProcess));
        }
        let applied = self.applied(&mut transaction).await.map_err(failed)?;
        let applied = applied.for_migrating()?;
        // The SQL checks it too, but only after it has locked the tables of the running instances.
        if applied.is_format_1 && applied.was_format_1() {
            let query = self.sql.format_1_leases.query();
            let leases: i64 = query.one(&mut *transaction).await.map_err(failed)?;
            if let leases @ 1.. = leases.unsigned_abs() {
                return Err(Error::OldInstances { leases });
            }
        }
        for migration in missing_migrations::<DB>(&self.names, &applied) {
            match self.run_migration(&mut transaction, &migration).await {
                Err(error) if is_lock_timeout(&error) => {
                    transaction.rollback().await.map_err(failed)?;
                    return Ok(Some(Obstacle::Table(migration)));
                }
                done => done.map_err(failed)?,
            }
        }
        transaction.commit().await.map_err(failed)?;
        Ok(None)
    }

    async fn run_migration(
        &self,
        connection: &mut DB::Connection,
        migration: &Migration,
    ) -> SqlResult<()> {
        if let Some(sql) = DB::BEFORE_BACKLOGS.filter(|_| migration.version == BACKLOGS) {
            DB::run(connection, render_migration::<DB>(&self.names, sql)).await?;
        }
        DB::run(connection, migration.sql.clone().into_owned()).await
    }

    /// Says what an attempt has waited for.
    async fn describe(&self, pool: &Pool<DB>, obstacle: &Obstacle) -> String {
        let Obstacle::Table(Migration { version, name, .. }) = obstacle else {
            return "the migration of the outbox tables waits for the transaction of another process, such as its migration"
                .to_owned();
        };
        let tables = altered_tables(*version)
            .iter()
            .map(|name| format!("`{}{name}`", self.names.prefix()));
        let table = match &Vec::from_iter(tables)[..] {
            [] => "an outbox table".to_owned(),
            tables => tables.join(" or "),
        };
        let mut text = format!(
            "migration {version} ({name}) waits for a lock on {table}, which a backup, a long handler or another long transaction uses"
        );
        // The wait does not depend on these names, so a failure only leaves them out.
        if let Ok(blockers) = self.blockers(pool).await
            && !blockers.is_empty()
        {
            text += &format!(": {}", blockers.join(", "));
        }
        text
    }

    /// The processes whose long transactions use the outbox tables.
    async fn blockers(&self, pool: &Pool<DB>) -> SqlResult<Vec<String>> {
        let tables = OBJECTS.map(|name| self.names.qualified_quoted(DB::QUOTE, name));
        let tables = Value::texts(tables.iter().map(String::as_str));
        let query = self.sql.migration_blockers.bind(tables);
        query.all(&mut *pool.acquire().await?).await
    }

    /// Adds what a migration leaves out, because it would have to read a large table: the cause ids after an upgrade of
    /// format 1, and the codes of failures.
    pub(crate) async fn complete_upgrade(
        &self,
        pool: &Pool<DB>,
        was_format_1: bool,
    ) -> Result<(), Error> {
        let failed = Error::database("grouping the causes of parked messages");
        let mut connection = pool.acquire().await.map_err(failed)?;
        while was_format_1 && self.add_cause_ids(&mut connection).await.map_err(failed)? > 0 {}
        // No message is lost without its code, so this must not prevent a start.
        if let Err(error) = unless_denied(self.add_failure_codes(&mut *connection).await) {
            let reason = error_text::of_error(&error);
            tracing::warn!(
                reason,
                "adding the codes of parked failures failed; the next start tries again"
            );
        }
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
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attempts_take_at_most_a_tenth_of_a_long_wait() {
        for millis in [1, 100, 1_000] {
            let attempt = Duration::from_millis(millis);
            let mut waited = Duration::ZERO;
            let mut attempts = 0;
            while waited < MAX_WAIT {
                attempts += 1;
                waited += attempt + pause(attempt, waited);
            }
            assert!(attempt * attempts < MAX_WAIT / 10, "{attempts}");
            assert!(attempts < 150, "{attempts}");
        }
    }
}
