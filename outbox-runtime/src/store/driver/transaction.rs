use std::time::Duration;

use futures_util::future::BoxFuture;
use sqlx::pool::PoolConnection;
use sqlx::{Database, Pool};

use crate::domain::Settings;
use crate::store::{Names, PooledSession, SqlResult};

/// The kinds of transactions that [`TransactionStore`] can begin.
#[derive(Debug, Clone, Copy)]
pub enum Begin {
    /// [`TransactionStore::BEGIN`]
    Work,
    /// [`TransactionStore::BEGIN_COMMIT`]
    Commit,
    /// [`TransactionStore::BEGIN_OWN`]
    Own,
    /// [`TransactionStore::BEGIN_WITH_LOCK_TIMEOUT`]
    WithLockTimeout,
}

/// The server of a connection.
#[derive(Debug, Default)]
pub struct ServerState {
    /// When it started. The text only serves to tell servers apart.
    pub started_at: String,
    /// Whether it is a standby, or the connection's transactions are read-only.
    pub is_read_only: bool,
}

/// What a transaction had before [`TransactionStore::set_tenant`].
#[derive(Debug, Default)]
pub struct EarlierSettings {
    pub(crate) value: Option<String>,
    pub(crate) row_security: bool,
    /// The first existing schema of its `search_path`.
    pub(crate) schema: Option<String>,
    pub(crate) role: String,
    /// A table that the role can use without its policies, if the settings need them.
    pub(crate) unprotected_table: Option<String>,
}

/// Transactions of a unit of work and of handlers.
pub trait TransactionStore: Database {
    /// The statement that begins a transaction that will write.
    const BEGIN: &'static str;

    /// The same for a transaction that only writes the staged changes of a commit, and stops at the first error.
    const BEGIN_COMMIT: &'static str = Self::BEGIN;

    /// The same for a transaction without code of the user, which is never idle for long.
    const BEGIN_OWN: &'static str = Self::BEGIN;

    /// The same for a transaction whose statements wait only a short time for a lock, and see each other's commits.
    const BEGIN_WITH_LOCK_TIMEOUT: &'static str;

    /// The SQL before and after the lock of `retry`. The first limits waits and idle times, and the second lifts the limit
    /// of waits. A database with a single writer needs none.
    const AROUND_RETRY_LOCK: [&'static str; 2] = [""; 2];

    /// Hides the type of a connection.
    fn erase_connection(connection: PoolConnection<Self>) -> Box<dyn PooledSession>;

    /// Waits for an answer of the server. After a cancelled call, the connection can return to the pool.
    fn ping_cancel_safely(
        connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        sqlx::Connection::ping(connection)
    }

    /// Reads the state of the server. It needs no tables.
    fn server_state(
        connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<ServerState>> + Send;

    /// Takes the lock of a database with a single writer. A deferred transaction can wait for it only before it reads.
    fn take_write_lock(
        _connection: &mut Self::Connection,
        _names: &Names,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        async { Ok(()) }
    }

    /// Changes a setting until the end of the transaction; `None` is its default. It needs the capability `has_settings`.
    fn set_local(
        _connection: &mut Self::Connection,
        name: &str,
        _value: Option<&str>,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        std::future::ready(Err(sqlx::Error::InvalidArgument(format!(
            "{} has no setting {name}",
            Self::NAME
        ))))
    }

    /// Changes the settings of a tenant until the end of the transaction. Only a database with `has_settings` has any.
    fn set_tenant(
        _connection: &mut Self::Connection,
        _settings: &Settings,
    ) -> impl Future<Output = SqlResult<EarlierSettings>> + Send {
        async { Ok(EarlierSettings::default()) }
    }

    /// Returns a role to which policies apply, if the connection is that of a superuser. It creates the role if necessary.
    fn test_role(
        _connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<Option<&'static str>>> + Send {
        async { Ok(None) }
    }

    /// Fails if the transaction has ended, or if an earlier statement aborted it. Later writes would not be part of it,
    /// and a COMMIT would silently roll back.
    fn check_transaction(
        connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<()>> + Send;

    /// Fails if a transaction of the runtime has ended implicitly. It can release all savepoints.
    fn check_same_transaction(
        _connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        async { Ok(()) }
    }

    /// Checks the transaction like [`check_transaction`](Self::check_transaction), and commits it. The caller must then
    /// drop the transaction.
    fn commit_checked(
        transaction: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<()>> + Send;

    /// Commits the transaction and begins the next one on its connection, in one round trip if possible. `checked` also
    /// checks the transaction like [`check_transaction`](Self::check_transaction).
    ///
    /// Returns `false` if the transaction was committed but no other could begin. Close the connection then.
    fn commit_and_begin(
        transaction: &mut Self::Connection,
        checked: bool,
    ) -> impl Future<Output = SqlResult<bool>> + Send;

    /// Ends the server process of a transaction, and waits until it has ended. The server rolls the transaction back.
    ///
    /// Without it, a cancelled statement continues on the server and keeps its locks.
    fn end_process(pool: &Pool<Self>, process: i32) -> impl Future<Output = SqlResult<()>> + Send;

    /// Records in a transaction that a unit of work has joined it. The record is gone if the
    /// transaction, or the savepoint around the unit of work, is rolled back.
    fn record_joined(
        connection: &mut Self::Connection,
        unit_of_work: i64,
    ) -> impl Future<Output = SqlResult<()>> + Send;

    /// The units of work that [`record_joined`](Self::record_joined) recorded. Fails if the transaction
    /// was aborted.
    fn joined(
        connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<Vec<i64>>> + Send;

    /// A number that no other open connection to the database has.
    fn session_number(
        connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<i64>> + Send;

    /// Marks the open transaction until its end, or a rollback to an earlier savepoint. Returns the session's number.
    fn add_mark(
        connection: &mut Self::Connection,
        number: i64,
    ) -> impl Future<Output = SqlResult<i64>> + Send;

    /// Whether the transaction has a mark. A mark that is a savepoint is released.
    fn take_mark(
        connection: &mut Self::Connection,
        number: i64,
    ) -> impl Future<Output = SqlResult<bool>> + Send {
        let release = Self::run(
            connection,
            format!("RELEASE SAVEPOINT outbox_unit_{number}"),
        );
        async {
            match release.await {
                Err(sqlx::Error::Database(_)) => Ok(false),
                released => released.map(|()| true),
            }
        }
    }

    /// Whether a statement has failed because a row is newer than the snapshot of its transaction.
    fn is_stale_snapshot(_error: &sqlx::Error) -> bool {
        false
    }

    /// Whether the transaction may have written. It is `true` if the database can't tell.
    fn has_written(
        _connection: &mut Self::Connection,
    ) -> impl Future<Output = SqlResult<bool>> + Send {
        async { Ok(true) }
    }

    /// Runs SQL without arguments, such as `SAVEPOINT`.
    fn run(connection: &mut Self::Connection, sql: String) -> BoxFuture<'_, SqlResult<()>>;

    /// Makes the statements of this transaction fail if they wait longer for a lock, and before the database would look
    /// for a deadlock. Returns `false` if the database can't do that, or if the level is above READ COMMITTED.
    fn limit_lock_waits(
        _connection: &mut Self::Connection,
        _limit: Duration,
    ) -> impl Future<Output = SqlResult<bool>> + Send {
        async { Ok(false) }
    }

    /// Waits until no other batch has the batch lock of this table. A batch locks rows in no order, so two would deadlock.
    fn take_batch_lock(
        _connection: &mut Self::Connection,
        _names: &Names,
        _table: &str,
    ) -> impl Future<Output = SqlResult<()>> + Send {
        async { Ok(()) }
    }
}
