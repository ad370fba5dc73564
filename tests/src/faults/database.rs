use std::path::Path;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Metadata;
use outbox_test_support::next_rng;
use sqlx::Pool;

use super::test_env::{NotExercised, Requirement, TestEnv};
use crate::Fixture;
use crate::bank::BankDb;

/// The workers' tables, except `effect`, which differs between the databases.
///
/// `lost_commit` has the messages whose `event` or `effect` a failover or a restore has removed.
const SCHEMA: &str = "
    CREATE TABLE account (id TEXT PRIMARY KEY, cents BIGINT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE ledger (id TEXT PRIMARY KEY, entries BIGINT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE poison (account TEXT PRIMARY KEY);
    CREATE TABLE lost_commit (kind TEXT, message_id TEXT, PRIMARY KEY (kind, message_id));
    CREATE TABLE control (writing BIGINT NOT NULL, most_behind BIGINT NOT NULL);
    INSERT INTO control VALUES (1, 400);";

/// A database for the fault matrix.
#[async_trait]
pub trait FaultDb: BankDb {
    /// The name on the command line.
    const CLI_NAME: &'static str;
    /// SQL expression for the message id as hexadecimal digits.
    const MESSAGE_ID: &'static str;
    /// Definition of the id column of `effect`. Ids grow in the order of insertion.
    const EFFECT_ID: &'static str;
    /// An expression for a unique text.
    const RANDOM_TEXT: &'static str;
    /// Whether lost answers are simulated with fault points, because there are no connections to
    /// cut.
    const SIMULATES_LOST_ANSWERS: bool;

    /// Whether a relay has a `LISTEN` connection.
    const HAS_LISTENER: bool;
    /// Extends all leases. An operation must finish within a third of one, however many statements it has.
    const LEASE_FACTOR: u32 = 1;
    /// Selects the time of the newest event in seconds since 1970.
    const NEWEST_EVENT_TIME: &'static str;

    /// Creates a database with the workers' tables.
    async fn create_env(requirement: Requirement) -> Result<TestEnv<Self>, NotExercised>;

    /// Opens a pool with the options of a worker.
    async fn open(url: &str) -> Result<Pool<Self>, sqlx::Error>;

    /// Runs a query that returns one number.
    async fn try_number(pool: &Pool<Self>, sql: &str) -> Result<i64, sqlx::Error>;

    /// Runs one or more statements.
    async fn try_run(pool: &Pool<Self>, sql: &str) -> Result<(), sqlx::Error>;

    /// Inserts a handler's effect.
    async fn insert_effect(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error>;

    /// Whether handlers must fail for this account.
    async fn is_poisoned(
        connection: &mut Self::Connection,
        account: &str,
    ) -> Result<bool, sqlx::Error>;

    /// Deletes an inbox row, so that a redelivery has an effect.
    async fn delete_inbox_row(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error>;

    /// Inserts old events that are already published.
    async fn insert_old_rows(fixture: &Fixture<Self>, rows: i64);

    /// Starts a transaction that keeps its snapshot.
    async fn hold_snapshot(connection: &mut Self::Connection) -> Result<(), sqlx::Error>;

    /// Environment variables that give a worker the database's clock.
    /// A server has that clock itself.
    fn worker_environment(_: &TestEnv<Self>) -> Vec<(String, String)> {
        Vec::new()
    }

    /// Makes the database unavailable for a moment.
    async fn cause_outage(env: &mut TestEnv<Self>) {
        let server = env.server.as_mut().expect("the run has its own server");
        server.kill();
        tokio::time::sleep(Duration::from_millis(next_rng().u64(100..1500))).await;
        server.run().expect("the server restarts");
    }

    /// Writes a backup of the database to a new file.
    async fn back_up(env: &TestEnv<Self>, file: &Path);

    /// Replaces all tables with those of a backup, in one transaction. Returns the rows of a query
    /// with one text column, just before and just after that.
    async fn restore(env: &TestEnv<Self>, file: &Path, query: &str) -> (Vec<String>, Vec<String>);

    /// Cuts all connections except the one that it uses, and returns their number.
    async fn cut_connections(env: &TestEnv<Self>) -> i64;

    /// Cuts the `LISTEN` connections and returns their number.
    async fn cut_listeners(_: &TestEnv<Self>) -> i64 {
        0
    }
}

pub(super) fn schema<DB: FaultDb>() -> String {
    format!(
        "{SCHEMA} CREATE TABLE effect (id {}, consumer TEXT NOT NULL, message_id TEXT NOT NULL,
            aggregate_id TEXT NOT NULL, sequence BIGINT NOT NULL,
            token TEXT NOT NULL UNIQUE DEFAULT ({}), version BIGINT NOT NULL DEFAULT 1);
         CREATE INDEX effect_by_message ON effect (message_id);",
        DB::EFFECT_ID,
        DB::RANDOM_TEXT
    )
}

/// Inserts an effect. The placeholders work on PostgreSQL and SQLite.
pub(super) const INSERT_EFFECT: &str =
    "INSERT INTO effect (consumer, message_id, aggregate_id, sequence) VALUES ($1, $2, $3, $4)";

/// The values of [`INSERT_EFFECT`] after the consumer: message id, aggregate id and sequence.
pub(super) fn effect_values(metadata: &Metadata) -> (String, &str, i64) {
    let message_id = metadata.message_id.as_uuid().simple().to_string();
    match &metadata.aggregate {
        Some(aggregate) => (message_id, &aggregate.aggregate_id, aggregate.sequence),
        None => (message_id, "", 0),
    }
}
