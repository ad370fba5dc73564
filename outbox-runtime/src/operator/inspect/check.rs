use std::time::{Duration, SystemTime};

use serde::Serialize;

use super::Finding;
use super::text::option;
use crate::domain::SHARDS;
use crate::operator::operations::Operations;
use crate::service::store_read;
use crate::store::{BrokerKind, Error, FindingRow, from_millis};

/// A larger difference between the clocks is a finding.
const MAX_CLOCK_OFFSET: Duration = Duration::from_secs(2);
const CHECKING: &str = "checking the database";

/// The result of [`Operations::check_database`](crate::operations::Operations::check_database).
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct DatabaseCheck {
    /// The name and the version of the database. `None` if a pooler prevents all queries.
    pub server: Option<String>,
    /// The minimum difference between the clocks of the database and of this machine.
    pub clock_offset: Option<Duration>,
    /// How long rows are kept, as a sentence. `None` if no app has declared a retention.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retention: Option<String>,
    /// How the relays deliver: `database`, `in_process`, `adapter`, `debezium` or `custom`. `None` if none has stored it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broker: Option<&'static str>,
    /// The tables, largest first. Empty on SQLite.
    pub tables: Vec<TableSize>,
    /// The problems, critical ones first.
    pub findings: Vec<Finding>,
}

/// The size of a table.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct TableSize {
    /// Its name, with the prefix.
    pub name: String,
    /// The database's estimate of its rows. `None` before the table is analyzed.
    pub rows: Option<u64>,
    /// Its bytes, with indexes.
    pub bytes: u64,
}

impl Operations {
    /// Checks the schema, the privileges of the pool's role, the server's settings and its clock. It also works
    /// without the tables, and without privileges.
    ///
    /// Cancel safe: its only write is one transaction, which stores an [incident](crate::incidents) of reused ids.
    pub async fn check_database(&self) -> Result<DatabaseCheck, Error> {
        let mut check = DatabaseCheck::default();
        if !self.service.store.keeps_prepared_statements().await? {
            check.findings.push(Finding::critical(
                "pooler",
                "a connection pooler loses prepared statements",
                "use session mode, or PgBouncer 1.21 or newer with `max_prepared_statements` above 0",
            ));
            return Ok(check);
        }
        // The other checks can fail on such a server.
        match self.service.store.check_version().await {
            Err(Error::UnsupportedDatabase { engine }) => {
                let problem =
                    format!("{engine} is not supported, because the relay can skip events on it");
                check
                    .findings
                    .push(Finding::critical("engine", problem, "use PostgreSQL"));
                check.server = Some(engine.to_owned());
                return Ok(check);
            }
            Err(Error::DatabaseTooOld { .. }) => {}
            result => result?,
        }
        self.check_clock(&mut check).await?;
        let missing = self.check_catalogs(&mut check).await?;
        if !check
            .findings
            .iter()
            .any(|one| one.code == "read_privileges")
        {
            match self.check_schema(&missing).await? {
                Some(finding) => check.findings.push(finding),
                None => self.check_contents(&mut check).await?,
            }
        }
        check.findings.sort_by_key(|one| !one.is_critical);
        Ok(check)
    }

    /// Checks what needs the tables.
    async fn check_contents(&self, check: &mut DatabaseCheck) -> Result<(), Error> {
        let mut findings = self.service.unsafe_settings().await?;
        self.service.try_to_store_reused_ids().await;
        check.retention = self
            .service
            .stored_retention()
            .await?
            .map(|one| one.to_string());
        check.broker = self.service.stored_broker().await?.map(BrokerKind::as_str);
        let standbys = store_read!(self.service, CHECKING, check_standbys())?;
        findings.extend(standbys);
        check.findings.extend(findings.into_iter().map(finding));
        Ok(())
    }

    async fn check_clock(&self, check: &mut DatabaseCheck) -> Result<(), Error> {
        let mut connection = self.service.connection().await?;
        let before = self.service.clock.now();
        let info = self.service.store.server_info(&mut *connection).await;
        let (version, millis) = info.map_err(Error::database(CHECKING))?;
        let time = SystemTime::UNIX_EPOCH + from_millis(millis);
        // The duration of the query does not count.
        let ahead = time.duration_since(self.service.clock.now());
        let offset = ahead.or(before.duration_since(time)).unwrap_or_default();
        if offset > MAX_CLOCK_OFFSET {
            check.findings.push(Finding::warning(
                "clock",
                format!("the clocks of the database and of this machine differ by {offset:.0?}"),
                "synchronize both with NTP",
            ));
        }
        check.server = Some(format!("{} {version}", self.service.store.database_name()));
        check.clock_offset = Some(offset);
        Ok(())
    }

    /// Checks what needs no privileges. Returns the missing tables, views and indexes.
    async fn check_catalogs(&self, check: &mut DatabaseCheck) -> Result<Vec<String>, Error> {
        let mut objects = self.service.store.created_objects();
        let mut findings = store_read!(self.service, CHECKING, check_server(&objects))?;
        findings.extend(store_read!(self.service, CHECKING, probe_privileges())?);
        check.findings.extend(findings.into_iter().map(finding));
        for (name, rows, bytes) in store_read!(self.service, CHECKING, find_objects(&objects))? {
            objects.retain(|object| *object != name);
            check.tables.extend(bytes.map(|bytes| TableSize {
                name,
                rows: rows.map(i64::unsigned_abs),
                bytes: bytes.unsigned_abs(),
            }));
        }
        Ok(objects)
    }

    async fn check_schema(&self, missing: &[String]) -> Result<Option<Finding>, Error> {
        let migrate = format!(
            "outbox migrate {}",
            option("--service", self.service.name())
        );
        let (code, problem, remedy) = match self.service.store.check_migrations().await {
            Ok(()) if missing.is_empty() => return self.check_shards().await,
            Ok(()) => (
                "missing_objects",
                format!("missing tables or indexes: {}", missing.join(", ")),
                "create them again; `outbox migrate --plan` on an empty database prints the SQL"
                    .to_owned(),
            ),
            Err(Error::NotMigrated { found: 0, .. }) => (
                "not_migrated",
                "the database has no outbox tables".to_owned(),
                format!("check `outbox_schema` and `outbox_prefix` in the URL, or run `{migrate}`"),
            ),
            Err(Error::NotMigrated { found, needed }) => (
                "not_migrated",
                format!("the tables are at migration {found}, but this program needs {needed}"),
                format!("run `{migrate}`, or use the command of the service's version"),
            ),
            Err(Error::MigrationsTooNew { found, known, .. }) => (
                "tables_too_new",
                format!("the tables are at migration {found}, but this program knows only {known}"),
                "use a newer release".to_owned(),
            ),
            Err(Error::DatabaseTooOld { found, oldest, .. }) => (
                "version",
                format!("{} {found} is too old", self.service.store.database_name()),
                format!("upgrade it to {oldest} or newer"),
            ),
            Err(error) => return Err(error),
        };
        Ok(Some(Finding::critical(code, problem, remedy)))
    }

    async fn check_shards(&self) -> Result<Option<Finding>, Error> {
        let shards = store_read!(self.service, CHECKING, list_shards())?;
        let is_missing = |number: &i16| shards.iter().all(|(shard, ..)| shard != number);
        let missing: Vec<_> = (0..SHARDS.cast_signed()).filter(is_missing).collect();
        let table = self.service.names().qualified("outbox_shard");
        Ok((!missing.is_empty()).then(|| Finding::critical(
            "missing_shards",
            format!("the shards {missing:?} are missing, so their events are not published"),
            format!("insert their numbers into {table}; their stored events are then published again"),
        )))
    }
}

fn finding(row: FindingRow) -> Finding {
    Finding {
        is_critical: row.is_critical,
        code: row.code,
        problem: row.problem,
        remedy: row.remedy,
    }
}
