use std::time::Duration;

use sqlx::{Database, Pool, Sqlite, SqliteConnection};

use crate::store::upkeep::migration::migrations;
use crate::store::{Error, MigrationStore, Names, SqlResult};

/// The oldest supported version of SQLite. It added `octet_length`. sqlx contains a newer one, but a program can use
/// the library of the system.
const OLDEST: (u32, u32) = (3, 43);

impl MigrationStore for Sqlite {
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)] = migrations![1 "0001_outbox", 8 "0008_upgrade", 9 "0009_history", 11 "0011_attempts", 12 "0012_routing"];

    const UPGRADE_OF_FORMAT_1: &'static str = include_str!("migrations/0008_upgrade_format_1.sql");

    /// The transaction already has the write lock.
    async fn begin_migration(_: &mut SqliteConnection, _: &Names, _: Duration) -> SqlResult<bool> {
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
