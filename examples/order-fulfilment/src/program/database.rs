use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use anyhow::{Context, bail};
use async_trait::async_trait;
use order_fulfilment::{BoundedContext, ShopDb};
use sqlx::pool::PoolOptions;
use sqlx::postgres::PgConnectOptions;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, PgPool, Pool, Postgres, Sqlite, SqlitePool};
use tokio::time::{Instant, sleep, timeout};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// A connection pool.
pub(crate) enum Database {
    Sqlite(SqlitePool),
    Postgres(PgPool),
    #[cfg(feature = "mysql")]
    MySql(sqlx::MySqlPool),
}

impl Database {
    /// Connects to the database. It also returns a description without the password.
    pub(crate) async fn connect(text: &str) -> anyhow::Result<(Self, String)> {
        match text.split_once("://") {
            Some(("postgres" | "postgresql", _)) => connect_postgres(text).await,
            #[cfg(feature = "mysql")]
            Some(("mysql" | "mariadb", _)) => super::mysql::connect(text).await,
            #[cfg(not(feature = "mysql"))]
            Some(("mysql" | "mariadb", _)) => {
                bail!("this build has no MySQL; run it with `--features mysql`")
            }
            Some(("sqlite", path)) => connect_sqlite(path).await,
            Some((scheme, _)) => bail!(
                "unsupported database URL with the scheme {scheme:?}; use the path of an SQLite file or postgres://USER:PASSWORD@HOST/DATABASE"
            ),
            None => connect_sqlite(text.strip_prefix("sqlite:").unwrap_or(text)).await,
        }
    }

    /// The folder for the payment server's book: that of the SQLite file, or the current one.
    pub(crate) fn book_folder(&self) -> PathBuf {
        match self {
            Self::Sqlite(pool) => pool.connect_options().get_filename().with_file_name(""),
            Self::Postgres(_) => PathBuf::new(),
            #[cfg(feature = "mysql")]
            Self::MySql(_) => PathBuf::new(),
        }
    }
}

async fn connect_sqlite(path: &str) -> anyhow::Result<(Database, String)> {
    if path.is_empty() {
        bail!("the database is empty; use the path of an SQLite file or a postgres:// URL");
    }
    if path.starts_with(":memory:") {
        bail!(
            "in-memory databases are not supported, because the program must survive a crash; use the path of an SQLite file"
        );
    }
    let path =
        std::path::absolute(PathBuf::from(path)).with_context(|| format!("invalid path {path}"))?;
    let options = SqliteConnectOptions::new()
        .filename(&path)
        .create_if_missing(true)
        .busy_timeout(Duration::from_secs(30))
        // With a write-ahead log, readers do not wait for the writer. NORMAL survives a killed process. Only a power
        // failure needs FULL, which syncs the file at each commit.
        .journal_mode(SqliteJournalMode::Wal)
        .synchronous(SqliteSynchronous::Normal);
    let pool = open_sqlite(options)
        .await
        .with_context(|| {
            format!("the SQLite database {} can't be opened; check the file and that its folder exists and is writable", path.display())
        })?;
    Ok((
        Database::Sqlite(pool),
        format!("SQLite file {}", path.display()),
    ))
}

/// If two programs switch a new file to the write-ahead log, one fails at once, despite the busy timeout.
async fn open_sqlite(options: SqliteConnectOptions) -> sqlx::Result<SqlitePool> {
    let deadline = Instant::now() + CONNECT_TIMEOUT;
    loop {
        let pool = SqlitePoolOptions::new()
            .max_connections(8)
            .acquire_timeout(CONNECT_TIMEOUT);
        match pool.connect_with(options.clone()).await {
            Err(sqlx::Error::Database(error))
                if error.message().contains("locked") && Instant::now() < deadline =>
            {
                sleep(Duration::from_millis(20)).await;
            }
            result => return result,
        }
    }
}

async fn connect_postgres(url: &str) -> anyhow::Result<(Database, String)> {
    // The error of sqlx is left out, because it can contain the password.
    let Ok(options) = PgConnectOptions::from_str(url) else {
        bail!("invalid PostgreSQL URL; write postgres://USER:PASSWORD@HOST:PORT/DATABASE");
    };
    let description = format!(
        "PostgreSQL database {} at {}:{}",
        options.get_database().unwrap_or(options.get_username()),
        options.get_host(),
        options.get_port()
    );
    let pool = open_server::<Postgres>(options, &description).await?;
    Ok((Database::Postgres(pool), description))
}

pub(super) async fn open_server<DB: sqlx::Database>(
    options: <DB::Connection as Connection>::Options,
    description: &str,
) -> anyhow::Result<Pool<DB>> {
    // A pool would retry until its timeout. A single connection reports the error immediately.
    let connected = timeout(CONNECT_TIMEOUT, options.connect()).await;
    let unreachable = || format!("can't connect to the {description}");
    let connection = connected
        .with_context(unreachable)?
        .with_context(unreachable)?;
    connection.close().await.with_context(unreachable)?;
    let pool = PoolOptions::<DB>::new()
        // 16 for the handlers, the rest for the relay and for placing orders.
        .max_connections(24)
        .connect_lazy_with(options);
    Ok(pool)
}

/// The progress of all orders.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Progress {
    pub(crate) orders: i64,
    pub(crate) finished: i64,
    pub(crate) to_handle: i64,
    pub(crate) handled: i64,
    pub(crate) events: i64,
    pub(crate) published: i64,
}

impl Progress {
    /// Whether all events are published and handled.
    pub(crate) fn is_drained(&self) -> bool {
        self.handled >= self.to_handle && self.published >= self.events
    }
}

/// The SQL of the program itself.
#[async_trait]
pub(crate) trait ProgramDb: ShopDb {
    /// Creates the tables of the three contexts, if they do not exist.
    async fn create_tables(pool: &Pool<Self>) -> sqlx::Result<()>;
    /// Reads the progress.
    async fn progress(pool: &Pool<Self>) -> sqlx::Result<Progress>;
    /// Runs a query of the reconciliation.
    async fn figures(pool: &Pool<Self>, sql: &'static str) -> sqlx::Result<Vec<(String, i64)>>;
    /// Reads or creates the id of the payment server's book.
    async fn book_id(pool: &Pool<Self>) -> sqlx::Result<String>;
}

macro_rules! program_db {
    ($database:ty, $tables:expr, $book_id:expr, $translate:expr) => {
        #[async_trait]
        impl ProgramDb for $database {
            async fn create_tables(pool: &Pool<Self>) -> sqlx::Result<()> {
                for context in BoundedContext::ALL {
                    sqlx::raw_sql($tables(context)).execute(pool).await?;
                }
                Ok(())
            }

            async fn progress(pool: &Pool<Self>) -> sqlx::Result<Progress> {
                let (orders, finished, to_handle, handled, events, published) =
                    sqlx::query_as(include_str!("../../sql/progress.sql"))
                        .fetch_one(pool)
                        .await?;
                Ok(Progress {
                    orders,
                    finished,
                    to_handle,
                    handled,
                    events,
                    published,
                })
            }

            async fn figures(
                pool: &Pool<Self>,
                sql: &'static str,
            ) -> sqlx::Result<Vec<(String, i64)>> {
                sqlx::query_as(AssertSqlSafe($translate(sql)))
                    .fetch_all(pool)
                    .await
            }

            async fn book_id(pool: &Pool<Self>) -> sqlx::Result<String> {
                sqlx::raw_sql($book_id).execute(pool).await?;
                sqlx::query_scalar("SELECT id FROM payment_book")
                    .fetch_one(pool)
                    .await
            }
        }
    };
}

program_db!(
    Sqlite,
    BoundedContext::sqlite_tables,
    include_str!("../../sql/sqlite/book_id.sql"),
    String::from
);
program_db!(
    Postgres,
    BoundedContext::postgres_tables,
    include_str!("../../sql/postgres/book_id.sql"),
    String::from
);
#[cfg(feature = "mysql")]
program_db!(
    sqlx::MySql,
    BoundedContext::mysql_tables,
    include_str!("../../sql/mysql/book_id.sql"),
    super::mysql::translate
);
