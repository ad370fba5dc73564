//! Connections, and the SQL of the shop and of billing.

use std::time::Duration;

use anyhow::{Context, bail};
use async_trait::async_trait;
use sqlx::postgres::PgConnectOptions;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode};
use sqlx::{PgPool, Pool, Postgres, Sqlite, SqlitePool};

use crate::compare::ComparisonDb;

/// A connection pool.
#[derive(Debug)]
pub enum Database {
    /// SQLite.
    Sqlite(SqlitePool),
    /// PostgreSQL.
    Postgres(PgPool),
}

impl Database {
    /// Connects to a `postgres://` URL, or opens an SQLite file.
    pub async fn connect(text: &str, create_file: bool) -> anyhow::Result<Self> {
        let text = text.trim();
        if text.starts_with("postgres://") || text.starts_with("postgresql://") {
            // The error of sqlx is left out, because it can contain the password.
            let Ok(options) = text.parse::<PgConnectOptions>() else {
                bail!("invalid PostgreSQL URL; write postgres://USER:PASSWORD@HOST:PORT/DATABASE");
            };
            let pool = PgPool::connect_with(options).await;
            return Ok(Self::Postgres(pool.context("can't connect to PostgreSQL")?));
        }
        if text.is_empty() || text == ":memory:" || text.contains("://") {
            bail!("invalid database; use the path of an SQLite file or a postgres:// URL");
        }
        let options = SqliteConnectOptions::new()
            .filename(text)
            .create_if_missing(create_file)
            .busy_timeout(Duration::from_secs(30))
            .journal_mode(SqliteJournalMode::Wal);
        let pool = SqlitePool::connect_with(options).await;
        let pool = pool.context("can't open the SQLite file; check the path in `--database`")?;
        Ok(Self::Sqlite(pool))
    }
}

/// The statements of the shop and of billing. A service with one database needs no such trait.
#[async_trait]
pub trait ShopDb: ComparisonDb + outbox_runtime::Backend {
    /// Creates the tables, if they do not exist.
    async fn create_shop_tables(pool: &Pool<Self>) -> sqlx::Result<()>;
    /// Increases the total of an order. Returns its version.
    async fn add_to_order(db: &mut Self::Connection, id: &str, cents: i64) -> sqlx::Result<i64>;
    /// Appends a line to the invoice of an order.
    async fn add_invoice_line(db: &mut Self::Connection, id: &str, cents: i64) -> sqlx::Result<()>;
}

macro_rules! shop_db {
    ($database:ty) => {
        #[async_trait]
        impl ShopDb for $database {
            async fn create_shop_tables(pool: &Pool<Self>) -> sqlx::Result<()> {
                let tables = sqlx::raw_sql(include_str!("../sql/tables.sql"));
                tables.execute(pool).await.map(drop)
            }

            async fn add_to_order(
                db: &mut Self::Connection,
                id: &str,
                cents: i64,
            ) -> sqlx::Result<i64> {
                let query = sqlx::query_scalar(include_str!("../sql/add_to_order.sql"));
                query.bind(id).bind(cents).fetch_one(db).await
            }

            async fn add_invoice_line(
                db: &mut Self::Connection,
                id: &str,
                cents: i64,
            ) -> sqlx::Result<()> {
                let query = sqlx::query(include_str!("../sql/add_invoice_line.sql"));
                query.bind(id).bind(cents).execute(db).await.map(drop)
            }
        }
    };
}

shop_db!(Sqlite);
shop_db!(Postgres);
