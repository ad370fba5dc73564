//! Each statement once, with its values and its result.

use outbox_runtime::dead_letters::Note;
use sqlx::{Executor, query, query_as, query_scalar, raw_sql};

use super::pool::{Connection, Driver, with_driver};
use crate::PersonalDataError;
use crate::service::{KeyId, Subject};

type Result<T> = std::result::Result<T, PersonalDataError>;

/// The file with this name in the folder of the connection's database.
macro_rules! dialect {
    ($connection:expr, $file:literal) => {
        match $connection.driver {
            #[cfg(feature = "sqlx-sqlite")]
            Driver::Sqlite(_) => include_str!(concat!("sqlite/", $file)),
            #[cfg(feature = "sqlx-postgres")]
            Driver::Postgres(_) => include_str!(concat!("postgres/", $file)),
            #[cfg(feature = "sqlx-mysql")]
            Driver::MySql(_) => include_str!(concat!("mysql/", $file)),
        }
    };
}

/// The file with this name in `sql/`. MySQL has its own, because its placeholders have no numbers.
macro_rules! shared {
    ($connection:expr, $file:literal) => {
        match $connection.driver {
            #[cfg(feature = "sqlx-sqlite")]
            Driver::Sqlite(_) => include_str!(concat!("sql/", $file)),
            #[cfg(feature = "sqlx-postgres")]
            Driver::Postgres(_) => include_str!(concat!("sql/", $file)),
            #[cfg(feature = "sqlx-mysql")]
            Driver::MySql(_) => include_str!(concat!("mysql/", $file)),
        }
    };
}

/// Returns all rows of a query. Reading to the end also releases SQLite's read lock.
macro_rules! fetch {
    ($connection:expr, $query:expr) => {
        with_driver!(&mut $connection.driver, |driver| {
            let rows = $query.fetch_all(&mut **driver);
            $connection.operation.run(rows).await?
        })
    };
}

/// Returns the number of changed rows.
macro_rules! execute {
    ($connection:expr, $query:expr) => {
        with_driver!(&mut $connection.driver, |driver| {
            let result = Executor::execute(&mut **driver, $query);
            $connection.operation.run(result).await?.rows_affected()
        })
    };
}

/// The lock of a transaction. On SQLite, each is the write lock.
#[derive(Clone, Copy)]
pub(super) enum Lock {
    /// For changes of keys. The current master key stays the same.
    Shared,
    /// For restored keys, and for a change of the current master key.
    Exclusive,
    /// Shared on PostgreSQL. Exclusive on MySQL, where an erasure reads its row first, and locks neighbouring rows.
    Erasure,
    /// Exclusive on PostgreSQL. MySQL has no row to lock yet, and its statements can be repeated.
    Migration,
}

/// The row of `personal_store`.
pub(super) struct Settings {
    pub(super) compatible_from: i64,
    pub(super) master_id: String,
}

/// A row of `personal_key`.
pub(super) struct KeyRow {
    pub(super) key_id: String,
    pub(super) subject: String,
    /// Empty after the erasure, like `wrapped_key`.
    pub(super) master_id: String,
    pub(super) wrapped_key: Vec<u8>,
    pub(super) is_erased: bool,
}

type KeyColumns = (String, String, Option<String>, Option<Vec<u8>>, bool);

impl From<KeyColumns> for KeyRow {
    fn from((key_id, subject, master_id, wrapped_key, is_erased): KeyColumns) -> Self {
        Self {
            key_id,
            subject,
            master_id: master_id.unwrap_or_default(),
            wrapped_key: wrapped_key.unwrap_or_default(),
            is_erased,
        }
    }
}

impl Connection {
    #[cfg(feature = "sqlx-mysql")]
    const fn is_mysql(&self) -> bool {
        matches!(self.driver, Driver::MySql(_))
    }

    /// Runs before each operation, because a hook of the pool would replace that of the user.
    #[cfg(feature = "sqlx-mysql")]
    pub(super) async fn with_mysql_settings(mut self) -> Result<Self> {
        if self.is_mysql() {
            execute!(self, raw_sql(include_str!("mysql/session.sql")));
        }
        Ok(self)
    }

    #[cfg(feature = "sqlx-mysql")]
    pub(super) async fn can_lose_commits(&mut self) -> Result<bool> {
        if !self.is_mysql() {
            return Ok(false);
        }
        let rows: Vec<(bool,)> = fetch!(self, query_as(include_str!("mysql/durability.sql")));
        Ok(rows.contains(&(true,)))
    }

    pub(super) async fn begin(&mut self, lock: Lock) -> Result<()> {
        let sql = match (&self.driver, lock) {
            #[cfg(feature = "sqlx-sqlite")]
            (Driver::Sqlite(_), _) => include_str!("sqlite/begin.sql"),
            #[cfg(feature = "sqlx-postgres")]
            (Driver::Postgres(_), Lock::Shared | Lock::Erasure) => concat!(
                include_str!("postgres/begin.sql"),
                include_str!("postgres/lock_shared.sql")
            ),
            #[cfg(feature = "sqlx-postgres")]
            (Driver::Postgres(_), Lock::Exclusive | Lock::Migration) => concat!(
                include_str!("postgres/begin.sql"),
                include_str!("postgres/lock_exclusive.sql")
            ),
            #[cfg(feature = "sqlx-mysql")]
            (Driver::MySql(_), Lock::Shared) => concat!(
                include_str!("mysql/begin.sql"),
                include_str!("mysql/lock_shared.sql")
            ),
            #[cfg(feature = "sqlx-mysql")]
            (Driver::MySql(_), Lock::Exclusive | Lock::Erasure) => concat!(
                include_str!("mysql/begin.sql"),
                include_str!("mysql/lock_exclusive.sql")
            ),
            #[cfg(feature = "sqlx-mysql")]
            (Driver::MySql(_), Lock::Migration) => include_str!("mysql/begin.sql"),
        };
        execute!(self, raw_sql(sql));
        Ok(())
    }

    pub(super) async fn commit(mut self) -> Result<()> {
        let sql = "COMMIT";
        #[cfg(feature = "sqlx-mysql")]
        let sql = match self.is_mysql() {
            true => include_str!("mysql/commit.sql"),
            false => sql,
        };
        execute!(self, raw_sql(sql));
        self.release();
        Ok(())
    }

    /// Whether the database has the tables of the key store, is only in memory, and blocks while a handler runs.
    pub(super) async fn inspect(&mut self) -> Result<(bool, bool, bool)> {
        let sql = dialect!(self, "inspect.sql");
        let mut rows: Vec<(bool, bool, bool)> = fetch!(self, query_as(sql));
        Ok(rows.pop().unwrap_or_default())
    }

    pub(super) async fn create_tables(&mut self) -> Result<()> {
        let sql = dialect!(self, "0001_personal_keys.sql");
        execute!(self, raw_sql(sql));
        Ok(())
    }

    pub(super) async fn insert_settings(&mut self, master_id: &str) -> Result<()> {
        let sql = shared!(self, "settings_insert.sql");
        execute!(self, query(sql).bind(master_id));
        Ok(())
    }

    pub(super) async fn settings(&mut self) -> Result<Settings> {
        let sql = include_str!("sql/settings_read.sql");
        let mut rows: Vec<(i64, String)> = fetch!(self, query_as(sql));
        let (compatible_from, master_id) = rows.pop().ok_or(PersonalDataError::NotMigrated)?;
        Ok(Settings {
            compatible_from,
            master_id,
        })
    }

    pub(super) async fn set_master(&mut self, master_id: &str) -> Result<()> {
        let sql = shared!(self, "settings_set_master.sql");
        execute!(self, query(sql).bind(master_id));
        Ok(())
    }

    /// The ids of the master keys that wrap at least one key.
    pub(super) async fn masters_in_use(&mut self) -> Result<Vec<String>> {
        let sql = shared!(self, "masters_in_use.sql");
        Ok(fetch!(self, query_scalar(sql)))
    }

    pub(super) async fn count_by_master(&mut self) -> Result<Vec<(String, i64)>> {
        let sql = include_str!("sql/masters_count.sql");
        Ok(fetch!(self, query_as(sql)))
    }

    pub(super) async fn key_by_id(&mut self, id: KeyId) -> Result<Option<KeyRow>> {
        let sql = shared!(self, "key_by_id.sql");
        self.key_by(sql, &id.to_string()).await
    }

    pub(super) async fn key_by_subject(&mut self, subject: &Subject) -> Result<Option<KeyRow>> {
        let sql = shared!(self, "key_by_subject.sql");
        self.key_by(sql, subject.as_str()).await
    }

    async fn key_by(&mut self, sql: &'static str, value: &str) -> Result<Option<KeyRow>> {
        let mut rows: Vec<KeyColumns> = fetch!(self, query_as(sql).bind(value));
        Ok(rows.pop().map(KeyRow::from))
    }

    /// The next batch of the keys that a master key wraps.
    pub(super) async fn keys_of_master(
        &mut self,
        master_id: &str,
        after: &str,
    ) -> Result<Vec<KeyRow>> {
        let sql = shared!(self, "keys_of_master.sql");
        let rows: Vec<KeyColumns> = fetch!(self, query_as(sql).bind(master_id).bind(after));
        Ok(rows.into_iter().map(KeyRow::from).collect())
    }

    pub(super) async fn insert_key(
        &mut self,
        id: KeyId,
        subject: &str,
        master_id: &str,
        wrapped: &[u8],
    ) -> Result<()> {
        let sql = shared!(self, "key_insert.sql");
        execute!(self, {
            let query = query(sql).bind(id.to_string()).bind(subject);
            query.bind(master_id).bind(wrapped)
        });
        Ok(())
    }

    /// The next batch of all rows.
    pub(super) async fn keys_after(&mut self, after: &str) -> Result<Vec<KeyRow>> {
        let sql = shared!(self, "keys_after.sql");
        let rows: Vec<KeyColumns> = fetch!(self, query_as(sql).bind(after));
        Ok(rows.into_iter().map(KeyRow::from).collect())
    }

    pub(super) async fn has_erased_sibling(&mut self, id: KeyId) -> Result<bool> {
        let sql = shared!(self, "key_erased_sibling.sql");
        let rows: Vec<bool> = fetch!(self, query_scalar(sql).bind(id.to_string()));
        Ok(rows.contains(&true))
    }

    pub(super) async fn is_used_by_tenant(&mut self, subject: &Subject) -> Result<bool> {
        let sql = shared!(self, "tenant_exists.sql");
        // `A` is the character after `@`.
        let (after, before) = (format!("{subject}@"), format!("{subject}A"));
        let rows: Vec<bool> = fetch!(self, query_scalar(sql).bind(after).bind(before));
        Ok(rows.contains(&true))
    }

    pub(super) async fn insert_erased(&mut self, id: KeyId, subject: &Subject) -> Result<()> {
        let sql = shared!(self, "key_insert_erased.sql");
        execute!(self, query(sql).bind(id.to_string()).bind(subject.as_str()));
        Ok(())
    }

    pub(super) async fn erase_further_keys(&mut self, subject: &Subject) -> Result<()> {
        let sql = shared!(self, "keys_erase_further.sql");
        execute!(self, query(sql).bind(subject.as_str()));
        Ok(())
    }

    /// Refuses programs that don't know this migration.
    pub(super) async fn require(&mut self, migration: i64) -> Result<()> {
        let sql = shared!(self, "settings_require.sql");
        execute!(self, query(sql).bind(migration));
        Ok(())
    }

    /// Returns 0 if the row was erased or rewrapped after it was read, and otherwise 1.
    pub(super) async fn rewrap(
        &mut self,
        row: &KeyRow,
        master_id: &str,
        wrapped: &[u8],
    ) -> Result<u64> {
        let sql = shared!(self, "key_rewrap.sql");
        Ok(execute!(self, {
            let query = query(sql).bind(row.key_id.as_str());
            let query = query.bind(row.master_id.as_str());
            query.bind(master_id).bind(wrapped)
        }))
    }

    /// Returns the key id of the erased row, which is `unused_id` if there was none. `None`: it was erased before.
    pub(super) async fn erase(
        &mut self,
        unused_id: KeyId,
        subject: &Subject,
        note: &Note,
    ) -> Result<Option<String>> {
        let sql = dialect!(self, "erase.sql");
        // MySQL has no `RETURNING`.
        #[cfg(feature = "sqlx-mysql")]
        if self.is_mysql() {
            let id = match self.key_by_subject(subject).await? {
                Some(row) if row.is_erased => return Ok(None),
                Some(row) => row.key_id,
                None => unused_id.to_string(),
            };
            execute!(self, {
                let query = query(sql).bind(id.as_str()).bind(subject.as_str());
                query.bind(note.operator()).bind(note.reason())
            });
            return Ok(Some(id));
        }
        let mut rows: Vec<String> = fetch!(self, {
            let query = query_scalar(sql).bind(unused_id.to_string());
            let query = query.bind(subject.as_str());
            query.bind(note.operator()).bind(note.reason())
        });
        Ok(rows.pop())
    }
}
