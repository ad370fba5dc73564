//! Connections to any supported database, each with a deadline.

use std::any::Any;
use std::time::Duration;

use sqlx::pool::{PoolConnection, PoolOptions};
#[cfg(feature = "sqlx-sqlite")]
use sqlx::sqlite::{SqliteConnectOptions, SqliteSynchronous};
use tokio::time::{Instant, timeout};

use crate::PersonalDataError;

const MAX_CONNECTIONS: u32 = 8;

#[derive(Clone)]
pub(super) enum Pool {
    #[cfg(feature = "sqlx-sqlite")]
    Sqlite(sqlx::SqlitePool),
    /// With the pool of the user, whose options it follows.
    #[cfg(feature = "sqlx-postgres")]
    Postgres(sqlx::PgPool, Option<sqlx::PgPool>),
    #[cfg(feature = "sqlx-mysql")]
    MySql(sqlx::MySqlPool, Option<sqlx::MySqlPool>),
}

pub(super) enum Driver {
    #[cfg(feature = "sqlx-sqlite")]
    Sqlite(PoolConnection<sqlx::Sqlite>),
    #[cfg(feature = "sqlx-postgres")]
    Postgres(PoolConnection<sqlx::Postgres>),
    #[cfg(feature = "sqlx-mysql")]
    MySql(PoolConnection<sqlx::MySql>),
}

/// Compiles an expression for the connection of each database.
macro_rules! with_driver {
    ($driver:expr, |$connection:ident| $body:expr) => {
        match $driver {
            #[cfg(feature = "sqlx-sqlite")]
            $crate::store::pool::Driver::Sqlite($connection) => $body,
            #[cfg(feature = "sqlx-postgres")]
            $crate::store::pool::Driver::Postgres($connection) => $body,
            #[cfg(feature = "sqlx-mysql")]
            $crate::store::pool::Driver::MySql($connection) => $body,
        }
    };
}
pub(super) use with_driver;

impl Pool {
    /// Does not connect yet. Errors leave out the URL and sqlx's reason, which can contain the password.
    #[cfg_attr(not(feature = "sqlx-sqlite"), allow(unused_variables))]
    pub(super) fn new(url: &str, creates_file: bool) -> Result<Self, PersonalDataError> {
        let url = url.trim();
        let invalid = |_| {
            PersonalDataError::configuration(
                "the URL of the key store is invalid; check its port and parameters, and percent-encode the password",
            )
        };
        match url.split(':').next() {
            #[cfg(feature = "sqlx-sqlite")]
            Some("sqlite") => {
                let options: SqliteConnectOptions = url.parse().map_err(invalid)?;
                Ok(Self::sqlite(
                    PoolOptions::new(),
                    options.create_if_missing(creates_file),
                ))
            }
            #[cfg(feature = "sqlx-postgres")]
            Some("postgres" | "postgresql") => {
                let options = url.parse().map_err(invalid)?;
                Ok(Self::Postgres(
                    limited(PoolOptions::new()).connect_lazy_with(options),
                    None,
                ))
            }
            #[cfg(feature = "sqlx-mysql")]
            Some("mysql" | "mariadb") => Ok(Self::mysql(url.parse().map_err(invalid)?, None)),
            _ => Err(PersonalDataError::configuration(
                "the URL of the key store must begin with `mysql://`, `postgres://` or `sqlite:`, and `outbox-personal-data` needs \
                 the matching feature: `sqlx-mysql`, `sqlx-postgres` or `sqlx-sqlite`",
            )),
        }
    }

    /// A pool with the options and hooks of another one.
    pub(super) fn like(pool: &(dyn Any + Sync + Send)) -> Result<Self, PersonalDataError> {
        #[cfg(feature = "sqlx-sqlite")]
        if let Some(pool) = pool.downcast_ref::<sqlx::SqlitePool>() {
            return Ok(Self::sqlite(
                pool.options().clone(),
                (*pool.connect_options()).clone(),
            ));
        }
        #[cfg(feature = "sqlx-postgres")]
        if let Some(pool) = pool.downcast_ref::<sqlx::PgPool>() {
            let own = limited(pool.options().clone())
                .connect_lazy_with((*pool.connect_options()).clone());
            return Ok(Self::Postgres(own, Some(pool.clone())));
        }
        #[cfg(feature = "sqlx-mysql")]
        if let Some(pool) = pool.downcast_ref::<sqlx::MySqlPool>() {
            return Ok(Self::mysql((*pool.connect_options()).clone(), Some(pool)));
        }
        Err(PersonalDataError::configuration(
            "the key store can't use the database of this pool; enable the feature `sqlx-mysql`, `sqlx-postgres` or `sqlx-sqlite` of \
             `outbox-personal-data`",
        ))
    }

    #[cfg(feature = "sqlx-sqlite")]
    fn sqlite(pool: PoolOptions<sqlx::Sqlite>, options: SqliteConnectOptions) -> Self {
        let options = options
            // A key must survive a power loss, because values are committed elsewhere.
            .synchronous(SqliteSynchronous::Extra)
            // Otherwise, an erased key stays in the free space of the file.
            .pragma("secure_delete", "ON");
        Self::Sqlite(limited(pool).connect_lazy_with(options))
    }

    #[cfg(feature = "sqlx-mysql")]
    fn mysql(options: sqlx::mysql::MySqlConnectOptions, of_user: Option<&sqlx::MySqlPool>) -> Self {
        let pool = of_user.map_or_else(PoolOptions::new, |pool| pool.options().clone());
        Self::MySql(limited(pool).connect_lazy_with(options), of_user.cloned())
    }

    /// Gets a connection for one operation. The wait and all statements together have `limit`.
    pub(super) async fn acquire(
        &self,
        action: &'static str,
        limit: Duration,
    ) -> Result<Connection, PersonalDataError> {
        let started = Instant::now();
        let operation = Operation {
            action,
            started,
            limit,
        };
        let driver = match self {
            #[cfg(feature = "sqlx-sqlite")]
            Self::Sqlite(pool) => Driver::Sqlite(operation.run(pool.acquire()).await?),
            #[cfg(feature = "sqlx-postgres")]
            Self::Postgres(pool, of_user) => {
                if let Some(of_user) = of_user {
                    pool.set_connect_options((*of_user.connect_options()).clone());
                }
                Driver::Postgres(operation.run(pool.acquire()).await?)
            }
            #[cfg(feature = "sqlx-mysql")]
            Self::MySql(pool, of_user) => {
                if let Some(of_user) = of_user {
                    pool.set_connect_options((*of_user.connect_options()).clone());
                }
                Driver::MySql(operation.run(pool.acquire()).await?)
            }
        };
        let connection = Connection {
            driver,
            operation,
            is_reusable: false,
        };
        #[cfg(feature = "sqlx-mysql")]
        let connection = connection.with_mysql_settings().await?;
        Ok(connection)
    }
}

fn limited<DB: sqlx::Database>(options: PoolOptions<DB>) -> PoolOptions<DB> {
    let most = options.get_max_connections().min(MAX_CONNECTIONS);
    options.min_connections(0).max_connections(most)
}

/// The name and the deadline of an operation.
#[derive(Clone, Copy)]
pub(super) struct Operation {
    action: &'static str,
    started: Instant,
    limit: Duration,
}

impl Operation {
    pub(super) async fn run<T>(
        self,
        step: impl Future<Output = sqlx::Result<T>>,
    ) -> Result<T, PersonalDataError> {
        let action = self.action;
        let left = self.limit.saturating_sub(self.started.elapsed());
        match timeout(left, step).await {
            Ok(Ok(value)) => Ok(value),
            Ok(Err(error)) if is_not_permitted(&error) => Err(PersonalDataError::NotPermitted {
                action,
                source: error.into(),
            }),
            Ok(Err(error)) => Err(PersonalDataError::store(action, error)),
            Err(_) => Err(PersonalDataError::Timeout {
                action,
                timeout: self.limit,
            }),
        }
    }
}

fn is_not_permitted(error: &sqlx::Error) -> bool {
    #[cfg(feature = "sqlx-mysql")]
    if let sqlx::Error::Database(error) = error
        && let Some(error) = error.try_downcast_ref::<sqlx::mysql::MySqlDatabaseError>()
    {
        // No privilege for the database, the table or the column, and three kinds of read-only mode.
        return matches!(error.number(), 1044 | 1142 | 1143 | 1290 | 1792 | 1836);
    }
    let code = error.as_database_error().and_then(|error| error.code());
    // PostgreSQL's `insufficient_privilege` and `read_only_sql_transaction`, and `SQLITE_READONLY`.
    matches!(code.as_deref(), Some("42501" | "25006" | "8"))
}

/// A connection for one operation.
///
/// Without [`release`](Self::release), it is closed. So an operation that fails or is cancelled leaves no open
/// transaction and no hanging connection in the pool.
pub(super) struct Connection {
    pub(super) driver: Driver,
    pub(super) operation: Operation,
    is_reusable: bool,
}

impl Connection {
    pub(super) fn release(mut self) {
        self.is_reusable = true;
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        if !self.is_reusable {
            with_driver!(&mut self.driver, |connection| connection.close_on_drop());
        }
    }
}
