//! Databases, and the program as a process.

use std::process::{Child, Command};

use shadow_mode::database::{Database, ShopDb};
use sqlx::{AssertSqlSafe, Connection, Executor, PgConnection, Pool, Postgres, Sqlite};
use tempfile::TempDir;

pub trait TestDb: ShopDb {
    const IS_POSTGRES: bool;
    fn pool_of(database: Database) -> Pool<Self>;
    async fn numbers(pool: &Pool<Self>, sql: &str) -> Vec<i64>;
}

macro_rules! test_db {
    ($database:ident, $is_postgres:literal) => {
        impl TestDb for $database {
            const IS_POSTGRES: bool = $is_postgres;

            fn pool_of(database: Database) -> Pool<Self> {
                match database {
                    Database::$database(pool) => pool,
                    other => panic!("{other:?}"),
                }
            }

            async fn numbers(pool: &Pool<Self>, sql: &str) -> Vec<i64> {
                let query = sqlx::query_scalar(AssertSqlSafe(sql));
                query.fetch_all(pool).await.unwrap()
            }
        }
    };
}

test_db!(Sqlite, false);
test_db!(Postgres, true);

/// A new database with the tables of the comparison.
pub struct TestDatabase<DB: TestDb> {
    pub pool: Pool<DB>,
    url: String,
    name: String,
    _folder: TempDir,
}

impl<DB: TestDb> TestDatabase<DB> {
    pub async fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let name = format!("shadow_{}", uuid::Uuid::now_v7().simple());
        let url = if DB::IS_POSTGRES {
            on_server(format!("CREATE DATABASE {name}")).await;
            let server = outbox_test_support::postgres_url();
            let separator = if server.contains('?') { '&' } else { '?' };
            format!("{server}{separator}dbname={name}")
        } else {
            folder.path().join(&name).to_str().unwrap().to_owned()
        };
        let pool = DB::pool_of(Database::connect(&url, true).await.unwrap());
        DB::create_comparison_tables(&pool).await.unwrap();
        Self {
            pool,
            url,
            name,
            _folder: folder,
        }
    }

    pub async fn remove(self) {
        if DB::IS_POSTGRES {
            on_server(format!("DROP DATABASE {} WITH (FORCE)", self.name)).await;
        }
    }

    pub async fn count(&self, table: &str) -> i64 {
        DB::numbers(&self.pool, &format!("SELECT COUNT(*) FROM {table}")).await[0]
    }

    /// Runs the program on this database. Returns its exit code and its output.
    pub fn run(&self, args: &[&str]) -> (i32, String) {
        run(&self.url, args)
    }

    pub fn start_recorder(&self, broker_url: &str) -> Recorder {
        let mut command = program(&self.url);
        command.args(["record", "--broker", broker_url]);
        Recorder(command.spawn().unwrap())
    }
}

async fn on_server(sql: String) {
    let server = outbox_test_support::postgres_url();
    let mut connection = PgConnection::connect(&server).await.unwrap();
    connection.execute(AssertSqlSafe(sql)).await.unwrap();
}

fn program(database: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_shadow-mode"));
    command.env("SHADOW_DATABASE", database);
    command
}

/// Runs the program. Returns its exit code, and its standard output and error.
pub fn run(database: &str, args: &[&str]) -> (i32, String) {
    let output = program(database).args(args).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

/// A process that is killed with SIGKILL when it is dropped.
pub struct Recorder(Child);

impl Drop for Recorder {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}
