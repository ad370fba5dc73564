//! Starts the program and reads its JSON report.

use std::path::PathBuf;
use std::process::{Command, Output};

use serde_json::Value;
use sqlx::{Connection, Executor, PgConnection};

/// The command to run the program on a database, with `--json`.
pub fn program(database: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_order-fulfilment"));
    command.args(["--json", "--database", database]);
    // With PostgreSQL, the book of the payment server is in the current folder.
    command.current_dir(env!("CARGO_TARGET_TMPDIR"));
    command
}

/// Runs the program and expects that all checks succeed.
pub fn balanced(command: &mut Command) -> Value {
    let output = command.output().unwrap();
    let report = report(&output);
    assert_eq!(report["balanced"], true, "{report:#}");
    assert_eq!(output.status.code(), Some(0));
    report
}

/// The report of a run.
pub fn report(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| {
        panic!(
            "no report ({error}), {}:\n{}",
            output.status,
            String::from_utf8_lossy(&output.stderr)
        )
    })
}

/// An SQLite file in a temporary folder.
pub struct SqliteFile(tempfile::TempDir);

impl SqliteFile {
    pub fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    /// The book of the payment server, after a run.
    pub fn book(&self) -> PathBuf {
        let files = self.0.path().read_dir().unwrap();
        files
            .map(|file| file.unwrap().path())
            .find(|path| path.extension() == Some("jsonl".as_ref()))
            .unwrap()
    }

    pub fn url(&self) -> String {
        self.0.path().join("shop.db").to_str().unwrap().to_owned()
    }
}

/// A new database on the PostgreSQL server for tests.
pub struct PostgresDatabase {
    server: String,
    name: String,
}

impl PostgresDatabase {
    /// Creates the database.
    pub async fn new() -> Self {
        let server = outbox_test_support::postgres_url();
        let name = format!("shop_{:016x}", fastrand::u64(..));
        let mut connection = PgConnection::connect(&server).await.unwrap();
        let sql = sqlx::AssertSqlSafe(format!("CREATE DATABASE {name}"));
        connection.execute(sql).await.unwrap();
        Self { server, name }
    }

    pub fn url(&self) -> String {
        with_database(&self.server, &self.name)
    }

    pub async fn drop(self) {
        let mut connection = PgConnection::connect(&self.server).await.unwrap();
        let sql = sqlx::AssertSqlSafe(format!("DROP DATABASE {} WITH (FORCE)", self.name));
        connection.execute(sql).await.unwrap();
    }
}

fn with_database(server: &str, name: &str) -> String {
    let (address, parameters) = match server.split_once('?') {
        Some((address, parameters)) => (address, format!("?{parameters}")),
        None => (server, String::new()),
    };
    let (scheme, rest) = address.split_once("://").unwrap();
    let host = rest.split('/').next().unwrap();
    format!("{scheme}://{host}/{name}{parameters}")
}

/// Runs a test with the URL of a new database on the MariaDB server for tests.
#[cfg(feature = "mysql")]
pub async fn on_mysql(test: impl FnOnce(&str)) {
    let server = outbox_test_support::mysql_url();
    let name = format!("shop_{:016x}", fastrand::u64(..));
    let sql = |verb: &str| sqlx::AssertSqlSafe(format!("{verb} DATABASE {name}"));
    let mut connection = sqlx::MySqlConnection::connect(&server).await.unwrap();
    connection.execute(sql("CREATE")).await.unwrap();
    test(&with_database(&server, &name));
    connection.execute(sql("DROP")).await.unwrap();
}
