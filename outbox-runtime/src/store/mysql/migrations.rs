use std::time::Duration;

use sqlx::mysql::{MySql, MySqlConnection};
use sqlx::{Executor, Pool};

use crate::store::driver::row::decode;
use crate::store::upkeep::migration::migrations;
use crate::store::{Dialect, Error, MigrationStore, Names, SqlResult, TransactionStore};

const CHECKING: &str = "checking the server and its connections";

impl MigrationStore for MySql {
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)] = migrations![12 "0012_outbox"];

    /// That format never existed here.
    const UPGRADE_OF_FORMAT_1: &'static str = "";

    const BEFORE_BACKLOGS: Option<&'static str> = Some(include_str!("sql/backlogs_prepare.sql"));

    /// The lock and the limit end with the connection.
    async fn begin_migration(
        connection: &mut MySqlConnection,
        names: &Names,
        _: Duration,
    ) -> SqlResult<bool> {
        let lock = sqlx::query(include_str!("sql/migration_lock.sql"))
            .bind(names.schema())
            .bind(names.schema());
        let (is_alone, has_schema): (bool, bool) = decode(&connection.fetch_one(lock).await?)?;
        if !is_alone {
            return Ok(false);
        }
        if let Some(schema) = names.schema().filter(|_| !has_schema).map(Self::quote_name) {
            let create = format!("CREATE DATABASE IF NOT EXISTS {schema}");
            Self::run(connection, create).await?;
        }
        connection.execute("SET lock_wait_timeout = 1").await?;
        Ok(true)
    }

    async fn check_version(pool: &Pool<Self>) -> Result<(), Error> {
        // sqlx has no getter for it.
        if format!("{:?}", pool.connect_options()).contains("found_rows: false") {
            return Err(refused(
                "with `found_rows(false)`, a save can't tell an unchanged row from a missing one; remove it",
            ));
        }
        let row = pool.fetch_one("SELECT version(), @@autocommit").await;
        let (version, has_autocommit): (String, bool) = row
            .and_then(|row| decode(&row))
            .map_err(Error::database(CHECKING))?;
        if !has_autocommit {
            return Err(refused(
                "without autocommit, the relay reads an old snapshot and can skip events; set autocommit = 1",
            ));
        }
        require_supported(version)
    }
}

fn refused(reason: &str) -> Error {
    Error::database(CHECKING)(sqlx::Error::InvalidArgument(reason.to_owned()))
}

fn require_supported(found: String) -> Result<(), Error> {
    if let Some(engine) = ["TiDB", "Vitess", "PlanetScale"]
        .into_iter()
        .find(|name| found.contains(name))
    {
        return Err(refused(&format!(
            "{engine} is not supported: without the ids and locks of InnoDB, the relay can skip events; use MySQL or MariaDB"
        )));
    }
    let (database, major, minor) = match found.contains("MariaDB") {
        true => ("MariaDB", 10, 11),
        false => ("MySQL", 8, 4),
    };
    let mut numbers = found
        .split('.')
        .map(|number| number.parse::<u32>().unwrap_or(0));
    match (numbers.next(), numbers.next()) >= (Some(major), Some(minor)) {
        true => Ok(()),
        false => Err(Error::DatabaseTooOld {
            database,
            found,
            oldest: format!("{major}.{minor}"),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_versions_and_other_engines_are_refused() {
        for version in ["8.4.0", "9.6.0-log", "10.11.2-MariaDB-1", "11.4.1-MariaDB"] {
            assert!(require_supported(version.to_owned()).is_ok(), "{version}");
        }
        for version in [
            "8.0.40",
            "10.6.2-MariaDB",
            "8.4.0-TiDB-v9.0.0",
            "8.4.6-Vitess",
            "",
        ] {
            assert!(require_supported(version.to_owned()).is_err(), "{version}");
        }
    }
}
