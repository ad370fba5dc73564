//! The servers and settings with which events can be lost.

use std::collections::BTreeMap;

use sqlx::Executor;
use sqlx::mysql::MySqlConnection;

use crate::store::driver::row::decode;
use crate::store::{Cause, FindingRow, SqlResult, classify};

/// The name of a variable, whether its value is refused, the consequence and the remedy.
type Rule = (&'static str, fn(&str) -> bool, &'static str, &'static str);

/// The lowest `max_allowed_packet`.
const MIN_PACKET: usize = 4 << 20;
/// The room in a packet for all columns of an event but its payload and its headers.
pub(super) const OTHER_COLUMNS: usize = 64 << 10;

const ONE_PRIMARY: &str =
    "the relay can't see the locks of other primaries, and can skip their events";
const DIRTY_READS: &str = "the relay can publish events that are rolled back";

const RULES: &[Rule] = &[
    (
        "sql_mode",
        |mode| !mode.contains("STRICT_"),
        "the server cuts long keys and values",
        "add STRICT_TRANS_TABLES to sql_mode",
    ),
    (
        "sql_mode",
        |mode| mode.contains("EMPTY_STRING_IS_NULL") || mode.contains("ORACLE"),
        "the server changes values and statements",
        "remove EMPTY_STRING_IS_NULL and ORACLE from sql_mode",
    ),
    (
        "binlog_format",
        |format| format == "STATEMENT",
        "a replica can give events other ids",
        "set binlog_format = ROW",
    ),
    (
        "transaction_isolation",
        |level| level == "READ-UNCOMMITTED",
        DIRTY_READS,
        "use READ-COMMITTED",
    ),
    (
        "tx_isolation",
        |level| level == "READ-UNCOMMITTED",
        DIRTY_READS,
        "use READ-COMMITTED",
    ),
    (
        "max_allowed_packet",
        |bytes| bytes.parse().is_ok_and(|bytes: usize| bytes < MIN_PACKET),
        "commits with many events fail",
        "set max_allowed_packet = 16M or more",
    ),
    (
        "completion_type",
        |kind| kind != "NO_CHAIN",
        "connections return to the pool in a transaction",
        "set completion_type = NO_CHAIN",
    ),
    (
        "character_set_connection",
        |name| name != "utf8mb4",
        "payloads can lose characters",
        "connect with charset=utf8mb4",
    ),
    (
        "wsrep_cluster_size",
        |nodes| !["0", "1"].contains(&nodes),
        ONE_PRIMARY,
        "use one primary with replicas instead of Galera",
    ),
    (
        "group_replication_single_primary_mode",
        |mode| mode == "OFF",
        ONE_PRIMARY,
        "run the group in single-primary mode",
    ),
];

pub(super) async fn check(connection: &mut MySqlConnection) -> SqlResult<Vec<FindingRow>> {
    let rows = connection
        .fetch_all(include_str!("sql/log_settings.sql"))
        .await?;
    let mut findings = of_variables(
        &rows
            .iter()
            .map(|row| decode(row))
            .collect::<SqlResult<_>>()?,
    );
    let (is_critical, problem, remedy) = match connection.fetch_all("SHOW REPLICA STATUS").await {
        Ok(sources) if sources.is_empty() => return Ok(findings),
        Ok(_) => (
            true,
            "the server is a replica, so the relay can't see open transactions, and can skip their events",
            "connect to the primary. After a promotion, run RESET REPLICA ALL;",
        ),
        Err(error) if classify(&error).cause == Cause::NoPrivilege => (
            false,
            "the user can't see whether the server is a writable replica, on which the relay can skip events",
            "GRANT REPLICATION CLIENT ON *.* TO <user>; on MariaDB, grant REPLICA MONITOR",
        ),
        Err(error) => return Err(error),
    };
    findings.push(FindingRow {
        is_critical,
        code: "replica".to_owned(),
        problem: problem.to_owned(),
        remedy: remedy.to_owned(),
    });
    Ok(findings)
}

/// Returns the limit if a payload with its headers exceeds it. The server would close the connection.
pub(super) async fn exceeded_limit(
    connection: &mut MySqlConnection,
    bytes: usize,
) -> SqlResult<Option<usize>> {
    if bytes <= MIN_PACKET - OTHER_COLUMNS {
        return Ok(None);
    }
    let packet: i64 = decode(&connection.fetch_one("SELECT @@max_allowed_packet").await?)?;
    let limit = usize::try_from(packet)
        .unwrap_or(usize::MAX)
        .saturating_sub(OTHER_COLUMNS);
    Ok((bytes > limit).then_some(limit))
}

fn of_variables(variables: &BTreeMap<String, String>) -> Vec<FindingRow> {
    let finding = |&(name, is_refused, consequence, remedy): &Rule| {
        let value = variables.get(name).filter(|value| is_refused(value))?;
        Some(FindingRow {
            is_critical: true,
            code: name.to_owned(),
            problem: format!("{name} is '{value}', so {consequence}"),
            remedy: remedy.to_owned(),
        })
    };
    RULES.iter().filter_map(finding).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_primaries_are_refused() {
        for (name, refused, accepted) in [
            ("wsrep_cluster_size", "3", "1"),
            ("group_replication_single_primary_mode", "OFF", "ON"),
        ] {
            let count =
                |value: &str| of_variables(&[(name.to_owned(), value.to_owned())].into()).len();
            assert_eq!((count(refused), count(accepted)), (1, 0), "{name}");
        }
    }

    #[test]
    fn the_query_has_the_variable_of_each_rule() {
        for (name, ..) in RULES {
            assert!(
                include_str!("sql/log_settings.sql").contains(&format!("'{name}'")),
                "{name}"
            );
        }
    }
}
