use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::{Backend, Outbox};
use outbox_test_support::{NumberWait, eventually};
use sqlx::Pool;

/// A database with queries for tests.
#[async_trait]
pub trait TestDatabase: Backend {
    /// The SQL that the other functions run. On MySQL, they accept that of PostgreSQL.
    fn translate(sql: &str) -> String {
        sql.to_owned()
    }

    /// A name for a schema that no other test sees.
    fn schema_name(_pool: &Pool<Self>, name: &str) -> String {
        name.to_owned()
    }

    /// A pool for the same database, on which parking a message takes 5 ms.
    async fn with_slow_parking(pool: &Pool<Self>) -> Pool<Self>;

    /// Creates a database without tables. Returns its pool and its URL.
    async fn create() -> (Pool<Self>, String);

    /// Runs one or more statements.
    async fn run_sql(pool: &Pool<Self>, sql: &str);

    /// Like [`run_sql`](Self::run_sql), for SQL in the database's own dialect.
    async fn run_untranslated(connection: &mut Self::Connection, sql: &str);

    /// Runs a query that returns one number.
    async fn number(pool: &Pool<Self>, sql: &str) -> i64;

    /// Like [`number`](Self::number), in a transaction.
    async fn number_in(connection: &mut Self::Connection, sql: &str) -> i64;

    /// Returns the first column of all rows as text.
    async fn texts(pool: &Pool<Self>, sql: &str) -> Vec<String>;
}

/// A new database with the tables of an outbox.
pub struct Fixture<DB: TestDatabase> {
    pub pool: Pool<DB>,
    /// An outbox of the service `test`.
    pub outbox: Outbox<DB>,
    /// The URL, for tests that open their own pool.
    pub url: String,
}

const OTHER_ON_SQLITE: &str = "x'00000000000000000000000000000001'";
const OTHER_ON_POSTGRES: &str = "'00000000000000000000000000000001'::uuid";

impl<DB: TestDatabase> Fixture<DB> {
    pub(crate) async fn new(pool: Pool<DB>, url: String) -> Self {
        let outbox = Outbox::new("test", pool.clone());
        outbox.migrate().await.expect("the migration succeeds");
        Self { pool, outbox, url }
    }

    /// Requeues parked messages and returns their number.
    pub async fn requeue(&self, filter: ParkedFilter) -> u64 {
        let note = Note::new("test", "requeued by a test").expect("a valid note");
        let run = self.outbox.dead_letters().requeue(filter, note);
        run.finish().await.expect("the requeue succeeds").done
    }

    /// Adds the lease of another instance that does not renew it. It is the oldest lease.
    pub async fn add_lease(&self, role: &str, lease: Duration) {
        self.run_sql(&Self::insert_lease(role, lease)).await;
    }

    fn insert_lease(role: &str, lease: Duration) -> String {
        let millis = lease.as_millis();
        let (owner, ends_at) = match DB::NAME {
            "SQLite" => (
                OTHER_ON_SQLITE,
                format!("CAST(unixepoch('subsec') * 1000 AS INTEGER) + {millis}"),
            ),
            _ => (
                OTHER_ON_POSTGRES,
                format!("clock_timestamp() + {millis} * interval '1 millisecond'"),
            ),
        };
        format!(
            "INSERT INTO outbox_lease (owner, role, ends_at) VALUES ({owner}, '{role}', {ends_at})"
        )
    }

    /// Assigns all shards to another relay that does not renew its lease.
    pub async fn take_shards(&self, lease: Duration) {
        // One transaction. Otherwise, a relay could see the new lease and release half of its shards.
        let insert = Self::insert_lease("relay", lease);
        self.run_sql(&format!(
            "BEGIN; {insert}; UPDATE outbox_shard SET epoch = epoch + 1, \
             owner = (SELECT owner FROM outbox_lease ORDER BY owner LIMIT 1); COMMIT"
        ))
        .await;
    }

    /// Lets the next new consumer start at the present. A test's program contains all handlers, so each would otherwise get
    /// the events that the test has raised without an app.
    pub async fn forget_unannounced(&self) {
        self.run_sql("DELETE FROM outbox_unannounced").await;
    }

    /// Makes all scheduled retries due.
    pub async fn make_due(&self) {
        let long_ago = match DB::NAME {
            "SQLite" => "0",
            _ => "'2000-01-01'",
        };
        self.run_sql(&format!(
            "UPDATE outbox_parked_lane SET next_attempt_at = {long_ago} WHERE waits_for = 'retry'"
        ))
        .await;
    }

    /// Lets all parked messages have been parked for this time.
    pub async fn age_parked(&self, age: Duration) {
        let millis = age.as_millis();
        let parked_at = match DB::NAME {
            "SQLite" => format!("parked_at - {millis}"),
            _ => format!("parked_at - {millis} * interval '1 millisecond'"),
        };
        self.run_sql(&format!(
            "UPDATE outbox_parked_message SET parked_at = {parked_at}"
        ))
        .await;
    }

    /// Sets the times in a column to a minute ago.
    pub async fn expire(&self, table: &str, column: &str) {
        let past = match DB::NAME {
            "SQLite" => "unixepoch() * 1000 - 60000",
            _ => "now() - interval '1 minute'",
        };
        let sql = format!("UPDATE {table} SET {column} = {past} WHERE {column} IS NOT NULL");
        self.run_sql(&sql).await;
    }

    /// Records from now on whenever a message is suspected of a crash. [`suspects`](Self::suspects) has the number.
    pub async fn record_suspects(&self) {
        let trigger = match DB::NAME {
            "SQLite" => {
                "CREATE TRIGGER suspected AFTER UPDATE OF runs_alone ON inbox_attempt \
                 BEGIN INSERT INTO suspects VALUES (1); END"
            }
            "MySQL" => {
                "CREATE TRIGGER suspected AFTER UPDATE ON inbox_attempt FOR EACH ROW INSERT INTO suspects \
                 SELECT 1 FROM DUAL WHERE NEW.runs_alone <> OLD.runs_alone"
            }
            _ => {
                "CREATE FUNCTION suspect() RETURNS trigger LANGUAGE plpgsql AS \
                 'BEGIN INSERT INTO suspects VALUES (1); RETURN NULL; END'; \
                 CREATE TRIGGER suspected AFTER UPDATE OF runs_alone ON inbox_attempt FOR EACH ROW \
                 EXECUTE FUNCTION suspect()"
            }
        };
        self.run_sql("CREATE TABLE suspects (one integer)").await;
        self.run_sql(trigger).await;
    }

    /// See [`record_suspects`](Self::record_suspects).
    pub async fn suspects(&self) -> i64 {
        self.number("SELECT count(*) FROM suspects").await
    }

    /// Runs one or more statements.
    pub async fn run_sql(&self, sql: &str) {
        DB::run_sql(&self.pool, sql).await;
    }

    /// Runs a query that returns one number.
    pub async fn number(&self, sql: &str) -> i64 {
        DB::number(&self.pool, sql).await
    }

    /// Drops an index of a table.
    pub async fn drop_index(&self, index: &str, table: &str) {
        let sql = match DB::NAME {
            "MySQL" => format!("DROP INDEX {index} ON {table}"),
            _ => format!("DROP INDEX {index}"),
        };
        self.run_sql(&sql).await;
    }

    /// Waits until a query returns this number. It times out only if the result stops approaching it.
    pub async fn wait_for(&self, sql: &str, expected: i64) {
        let causes = "SELECT DISTINCT cause FROM outbox_parked_attempt LIMIT 20";
        let mut wait = NumberWait::start(expected);
        loop {
            let number = self.number(sql).await;
            if number == expected {
                return;
            }
            assert!(
                wait.pause(number).await,
                "{sql} is {number}, not {expected}; failures: {:?}",
                self.texts(causes).await
            );
        }
    }

    /// Waits until a lease has been renewed this number of times.
    pub async fn wait_for_renewals(&self, renewals: usize) {
        let end = "SELECT CAST(ends_at AS text) FROM outbox_lease";
        for _ in 0..renewals {
            let before = self.texts(end).await;
            eventually!(self.texts(end).await != before);
        }
    }

    /// Ends all leases, as if they had expired. Call it after all instances have crashed.
    pub async fn end_leases(&self) {
        self.run_sql("DELETE FROM outbox_lease").await;
    }

    /// Returns the first column of all rows as text.
    pub async fn texts(&self, sql: &str) -> Vec<String> {
        DB::texts(&self.pool, sql).await
    }

    /// Number of events in the outbox.
    pub async fn events(&self) -> i64 {
        self.number("SELECT count(*) FROM outbox_message").await
    }
}
