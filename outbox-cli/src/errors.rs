//! Errors as one sentence with the remedy.

use std::io::ErrorKind;
use std::time::Duration;

use anyhow::{Result, anyhow};
use outbox_runtime::Error;
use outbox_runtime::inspect::Finding;
use outbox_runtime::operations::OperationError;
use sqlx::error::DatabaseError;
use tokio::time::timeout;

const UNREACHABLE: &str = "check the host and the port in the URL, and that the server runs";
const TLS: &str = "check `sslmode` and `sslrootcert` in the URL";
const CERTIFICATE: &str = "the server's certificate must be current, name the host of the URL, and come from an authority \
                           in `sslrootcert=FILE` or `sslrootcert=system`";
const TIMEOUT: Duration = Duration::from_secs(15);

/// Limits the wait for a server, so that monitoring always gets an answer.
pub(crate) async fn in_time<T, E: Into<anyhow::Error>>(
    operation: impl Future<Output = Result<T, E>>,
) -> Result<T> {
    match timeout(TIMEOUT, operation).await {
        Ok(result) => result.map_err(Into::into),
        Err(_) => Err(anyhow!(
            "no answer within {TIMEOUT:?}; check the network and the server's load"
        )),
    }
}

pub(crate) fn broker_failed(error: &anyhow::Error) -> Finding {
    let problem = format!("can't query the broker: {}", explain(error));
    Finding::critical(
        "broker_failed",
        problem,
        "check the URL of `--broker`, and that the broker runs",
    )
}

pub(crate) fn explain(error: &anyhow::Error) -> String {
    let mut text = String::new();
    for cause in error.chain() {
        let stored = match cause.downcast_ref() {
            Some(OperationError::Store(error)) => Some(error),
            _ => cause.downcast_ref(),
        };
        let known = stored
            .and_then(of_tables)
            .or_else(|| cause.downcast_ref().and_then(of_database));
        let is_last = known.is_some();
        let part = known.unwrap_or_else(|| cause.to_string());
        if !text.contains(&part) {
            text = if text.is_empty() {
                part
            } else {
                format!("{text}: {part}")
            };
        }
        if is_last {
            break;
        }
    }
    text
}

/// The library's remedies for these errors are for developers.
fn of_tables(error: &Error) -> Option<String> {
    Some(match error {
        Error::NotMigrated { found: 0, .. } => "the database has no outbox tables; check `outbox_schema` and `outbox_prefix` in the URL, or run \
             `outbox migrate`".to_owned(),
        Error::NotMigrated { found, needed } => format!("the tables are at migration {found}, but this command needs {needed}; run `outbox migrate`, or use the command of the service's version"),
        Error::MigrationsTooNew { found, known, .. } => format!("the tables are at migration {found}, but this command knows only {known}; install a newer `outbox`"),
        _ => return None,
    })
}

fn of_database(error: &sqlx::Error) -> Option<String> {
    let (cause, remedy) = match error {
        // rustls reports a failed handshake as invalid data.
        sqlx::Error::Io(error) if error.to_string().contains("certificate") => {
            (error.to_string(), CERTIFICATE)
        }
        sqlx::Error::Io(error) if error.kind() == ErrorKind::InvalidData => {
            (error.to_string(), TLS)
        }
        sqlx::Error::Io(error) => (error.to_string(), UNREACHABLE),
        sqlx::Error::PoolTimedOut => ("the server did not answer".to_owned(), UNREACHABLE),
        sqlx::Error::Tls(error) => (error.to_string(), TLS),
        sqlx::Error::Database(error) => (error.message().to_owned(), remedy(&code_of(&**error))),
        _ => return None,
    };
    Some(format!("{cause}; {remedy}"))
}

/// Explains a failed connection with the parameters of MySQL, which differ from those of PostgreSQL.
pub(crate) fn mysql_tls_problem(error: &sqlx::Error) -> Option<String> {
    let cause = match error {
        sqlx::Error::Configuration(error) if error.to_string().contains("RSA") => {
            "the server accepts the password only over TLS".to_owned()
        }
        sqlx::Error::Io(error) if error.kind() == ErrorKind::InvalidData => error.to_string(),
        sqlx::Error::Tls(error) => error.to_string(),
        _ => return None,
    };
    let remedy = match cfg!(feature = "postgres") {
        true => "check `ssl-mode` and `ssl-ca` in the URL, and the server's certificate",
        false => "install the command with the feature `postgres`, which adds TLS",
    };
    Some(format!("{cause}; {remedy}"))
}

/// The code for [`remedy`]. MySQL has one SQLSTATE for many causes, so its numbers become PostgreSQL's codes.
fn code_of(error: &dyn DatabaseError) -> String {
    #[cfg(feature = "mysql")]
    if let Some(error) = error.try_downcast_ref::<sqlx::mysql::MySqlDatabaseError>() {
        let code = match error.number() {
            1045 | 1698 => "28000",
            1049 => "3D000",
            1044 => "hidden database",
            1142 if ["CREATE", "DROP", "REFERENCES"]
                .iter()
                .any(|ddl| error.message().starts_with(ddl)) =>
            {
                "DDL denied"
            }
            1142 | 1143 | 1227 => "42501",
            1290 | 1792 | 1836 => "25006",
            1021 | 1114 => "53100",
            1040 | 1203 | 1226 => "53300",
            1053 => "57P03",
            _ => "",
        };
        return code.to_owned();
    }
    error.code().unwrap_or_default().into_owned()
}

/// The codes with five characters are PostgreSQL's, the shorter ones SQLite's, and the words MySQL's.
fn remedy(code: &str) -> &'static str {
    match code {
        "28000" | "28P01" => {
            "check the user and the password in the URL, where % is written as %25"
        }
        "3D000" => "check the name of the database in the URL",
        "hidden database" => {
            "check the name of the database in the URL, and the user's grants for it"
        }
        "DDL denied" => "migrate as a user with CREATE, ALTER, REFERENCES, CREATE VIEW and DROP",
        "42501" => "use another user, or grant the privileges that `outbox check` lists",
        "25006" | "8" => "use the primary database, with the right to write",
        "53100" | "13" => "free some disk space, and repeat the command",
        "53300" => {
            "the server has reached a connection limit; stop an instance, or try again later"
        }
        "57P03" | "5" => "try again later",
        "26" => "check that the path names an SQLite database",
        "14" => "check the path of the file and its permissions; `?mode=rwc` creates a new one",
        _ => "run `outbox check`",
    }
}
