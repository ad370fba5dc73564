use std::time::Duration;

use sqlx::{Database, Pool, Sqlite, SqliteConnection};

use crate::store::{Error, MigrationStore, Names};

/// The oldest supported version of SQLite. It added `octet_length`. sqlx contains a newer one, but a program can use
/// the library of the system.
const OLDEST: (u32, u32) = (3, 43);

impl MigrationStore for Sqlite {
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)] = &[
        (1, "outbox", include_str!("migrations/0001_outbox.sql")),
        (8, "upgrade", include_str!("migrations/0008_upgrade.sql")),
        (9, "history", include_str!("migrations/0009_history.sql")),
        (11, "attempts", include_str!("migrations/0011_attempts.sql")),
        (12, "routing", include_str!("migrations/0012_routing.sql")),
        (13, "requests", include_str!("migrations/0013_requests.sql")),
        (
            14,
            "sequences",
            include_str!("migrations/0014_sequences.sql"),
        ),
        (
            15,
            "subscriptions",
            include_str!("migrations/0015_subscriptions.sql"),
        ),
        (
            16,
            "recurring",
            include_str!("migrations/0016_recurring.sql"),
        ),
        (17, "delays", include_str!("migrations/0017_delays.sql")),
        (18, "settings", include_str!("migrations/0018_settings.sql")),
        (19, "tenancy", include_str!("migrations/0019_tenancy.sql")),
        (21, "rates", include_str!("migrations/0021_rates.sql")),
        (22, "jobs", include_str!("migrations/0022_jobs.sql")),
        (23, "backlogs", include_str!("migrations/0023_backlogs.sql")),
        (
            24,
            "cancellations",
            include_str!("migrations/0024_cancellations.sql"),
        ),
        (25, "effects", include_str!("migrations/0025_effects.sql")),
    ];

    const UPGRADE_OF_FORMAT_1: &'static str = include_str!("migrations/0008_upgrade_format_1.sql");

    /// The transaction already has the write lock.
    async fn begin_migration(
        _: &mut SqliteConnection,
        _: &Names,
        _: Duration,
    ) -> Result<bool, sqlx::Error> {
        Ok(true)
    }

    async fn check_version(pool: &Pool<Self>) -> Result<(), Error> {
        let found: String = sqlx::query_scalar("SELECT sqlite_version()")
            .fetch_one(pool)
            .await
            .map_err(Error::database("reading the version of SQLite"))?;
        if is_supported(&found) {
            return Ok(());
        }
        let (major, minor) = OLDEST;
        Err(Error::DatabaseTooOld {
            database: Self::NAME,
            found,
            oldest: format!("{major}.{minor}"),
        })
    }
}

fn is_supported(version: &str) -> bool {
    let mut numbers = version.split('.').map(|number| number.parse().unwrap_or(0));
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0)) >= OLDEST
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_as_numbers() {
        for old in ["3.42.0", "3.9.2", "2.99"] {
            assert!(!is_supported(old), "{old}");
        }
        for new in ["3.43.0", "3.100.1", "4.0.0"] {
            assert!(is_supported(new), "{new}");
        }
    }
}
