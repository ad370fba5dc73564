//! What the book's listings share: throw-away databases.

use std::sync::atomic::{AtomicU32, Ordering};

use outbox_test_generics as _;
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePool};
use sqlx::{AssertSqlSafe, ConnectOptions, PgPool};
use tempfile::TempDir;

/// An SQLite database in a folder that goes with it.
pub struct SqliteFile {
    /// Connections to it.
    pub pool: SqlitePool,
    folder: TempDir,
}

impl SqliteFile {
    /// A database with the tables that `sql` creates.
    pub async fn with_tables(sql: &'static str) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let options = SqliteConnectOptions::new()
            .filename(folder.path().join("listing.db"))
            .create_if_missing(true)
            .journal_mode(SqliteJournalMode::Wal);
        let pool = SqlitePool::connect_with(options).await.expect("a database");
        sqlx::raw_sql(sql).execute(&pool).await.expect("tables");
        Self { pool, folder }
    }

    /// A folder for files of the test.
    pub fn folder(&self) -> &std::path::Path {
        self.folder.path()
    }
}

/// A new schema on the test server's PostgreSQL, with the tables that `sql` creates.
///
/// The schema stays behind: the server is thrown away after the tests.
pub async fn postgres(schema: &str, sql: &'static str) -> PgPool {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let number = NEXT.fetch_add(1, Ordering::Relaxed);
    let url = outbox_test_support::postgres_url();
    let schema = format!("book_{schema}_{}_{number}", std::process::id());
    let options: PgConnectOptions = url.parse().expect("the server's address");
    let pool = PgPoolOptions::new()
        .connect_with(options.options([("search_path", schema.as_str())]))
        .await
        .expect("the test server");
    let create = format!("CREATE SCHEMA {schema}");
    sqlx::raw_sql(AssertSqlSafe(create))
        .execute(&pool)
        .await
        .expect("a schema");
    sqlx::raw_sql(sql).execute(&pool).await.expect("tables");
    pool
}

/// A new database on the test server's PostgreSQL, for listings that name the schema `messaging`.
///
/// Its owner is a new role with the same name, which the pool uses. Unlike the server's own role, it is no superuser.
pub async fn postgres_database() -> PgPool {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let options: PgConnectOptions =
        (outbox_test_support::postgres_url().parse()).expect("the server's address");
    let mut server = options.connect().await.expect("the test server");
    let number = NEXT.fetch_add(1, Ordering::Relaxed);
    let name = format!("book_{}_{number}", std::process::id());
    for create in [
        format!("CREATE ROLE {name} LOGIN PASSWORD 'book'"),
        format!("CREATE DATABASE {name} OWNER {name}"),
    ] {
        let create = sqlx::raw_sql(AssertSqlSafe(create));
        create.execute(&mut server).await.expect("a database");
    }
    let options = options.database(&name).username(&name).password("book");
    PgPool::connect_with(options).await.expect("the database")
}
