//! The key store in a database.
//!
//! `pool.rs` connects, `statements.rs` runs the SQL files, `schema.rs` migrates and checks, `rotation.rs` replaces a
//! master key, and `restore.rs` puts lost keys back. `sql/` has the statements that PostgreSQL and SQLite share.

mod master_keys;
mod master_text;
mod pool;
mod restore;
mod rotation;
mod schema;
mod statements;

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::dead_letters::Note;

pub use self::master_keys::{MasterKeyError, MasterKeys};
use self::pool::{Connection, Pool};
pub use self::rotation::MasterKeyUsage;
use self::statements::{KeyRow, Lock};
use crate::service::{DataKey, KeyId, KeyService, KeyState, Subject};
use crate::{Erasure, PersonalDataError, cipher};

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

/// The keys of all subjects in a database, each wrapped (encrypted) with a master key.
///
/// Pass it to [`SubjectKeys::new`](crate::SubjectKeys::new). It has its own pool of up to 8 connections, because a
/// handler that needs a key already holds a connection. Clones share the pool.
#[derive(Clone)]
pub struct KeyStore {
    pool: Pool,
    masters: Arc<MasterKeys>,
    timeout: Duration,
}

impl KeyStore {
    /// Connects to an existing key store. A read-only role is enough.
    ///
    /// `url` begins with `postgres://`, `sqlite:`, `mysql://` or `mariadb://`, and needs the feature of its database.
    ///
    /// On SQLite, the store needs a file of its own. MySQL and MariaDB need
    /// `innodb_flush_log_at_trx_commit = 1`; otherwise, a crash can lose keys and erasures.
    ///
    /// # Errors
    /// [`NotMigrated`](PersonalDataError::NotMigrated) if the database has no key store,
    /// [`UnknownMasterKey`](PersonalDataError::UnknownMasterKey) if it uses a master key that `masters` lacks, and the
    /// errors of the URL and the database.
    ///
    /// # Cancel safety
    /// It changes nothing.
    pub async fn connect(url: &str, masters: MasterKeys) -> Result<Self, PersonalDataError> {
        let store = Self::new(Pool::new(url, false)?, masters);
        store.check().await?;
        Ok(store)
    }

    /// Like [`connect`](Self::connect), but first creates the tables and SQLite's file if they are missing.
    ///
    /// A new store uses the first of `masters`. Several instances can call this at the same time.
    ///
    /// # Errors
    /// Those of [`connect`](Self::connect).
    ///
    /// # Cancel safety
    /// The migration is one transaction. On MySQL, call it again to continue.
    pub async fn migrate(url: &str, masters: MasterKeys) -> Result<Self, PersonalDataError> {
        Self::new(Pool::new(url, true)?, masters)
            .create_if_missing()
            .await
    }

    /// Like [`connect`](Self::connect), with connections like those of `pool`.
    ///
    /// Each new connection has the pool's current options and runs its hooks, so `Pool::set_connect_options` rotates the
    /// store's password too. The store takes no connection from `pool`, which can therefore be that of the outbox.
    ///
    /// # Errors
    /// Those of [`connect`](Self::connect).
    ///
    /// # Cancel safety
    /// It changes nothing.
    pub async fn connect_with<DB: sqlx::Database>(
        pool: &sqlx::Pool<DB>,
        masters: MasterKeys,
    ) -> Result<Self, PersonalDataError> {
        let store = Self::new(Pool::like(pool)?, masters);
        store.check().await?;
        Ok(store)
    }

    /// Like [`connect_with`](Self::connect_with), but first creates the tables if they are missing.
    ///
    /// # Errors
    /// Those of [`connect`](Self::connect).
    ///
    /// # Cancel safety
    /// The migration is one transaction. On MySQL, call it again to continue.
    pub async fn migrate_with<DB: sqlx::Database>(
        pool: &sqlx::Pool<DB>,
        masters: MasterKeys,
    ) -> Result<Self, PersonalDataError> {
        Self::new(Pool::like(pool)?, masters)
            .create_if_missing()
            .await
    }

    /// Sets the timeout of each operation, including the wait for a connection. Default: 10 s.
    #[must_use]
    pub const fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout = timeout;
        self
    }

    fn new(pool: Pool, masters: MasterKeys) -> Self {
        Self {
            pool,
            masters: Arc::new(masters),
            timeout: DEFAULT_TIMEOUT,
        }
    }

    async fn acquire(&self, action: &'static str) -> Result<Connection, PersonalDataError> {
        self.pool.acquire(action, self.timeout).await
    }

    fn state_of(&self, row: Option<KeyRow>) -> Result<KeyState, PersonalDataError> {
        Ok(match row {
            None => KeyState::Missing,
            Some(row) if row.is_erased => KeyState::Erased,
            Some(row) => KeyState::Active(self.masters.unwrap_key(&row)?),
        })
    }
}

#[async_trait]
impl KeyService for KeyStore {
    async fn find_by_id(&self, id: KeyId) -> Result<KeyState, PersonalDataError> {
        let mut connection = self.acquire("reading a key").await?;
        let row = connection.key_by_id(id).await?;
        let is_erased = row.is_none() && connection.has_erased_sibling(id).await?;
        connection.release();
        if is_erased {
            Ok(KeyState::Erased)
        } else {
            self.state_of(row)
        }
    }

    async fn find_by_subject(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        let mut connection = self.acquire("reading a key").await?;
        let row = connection.key_by_subject(subject).await?;
        connection.release();
        self.state_of(row)
    }

    async fn is_used_by_tenant(&self, subject: &Subject) -> Result<bool, PersonalDataError> {
        let mut connection = self.acquire("reading a key").await?;
        let is_used = connection.is_used_by_tenant(subject).await?;
        connection.release();
        Ok(is_used)
    }

    async fn create(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        let mut connection = self.acquire("creating a key").await?;
        // The lock keeps the master key current until the commit, so a rotation can't miss this key.
        connection.begin(Lock::Shared).await?;
        let master = self.masters.get(&connection.settings().await?.master_id)?;
        let key = DataKey::new(master.new_key_id(subject.as_str())?, &*cipher::random()?);
        let wrapped = master.wrap_key(&key, subject.as_str())?;
        (connection.insert_key(key.id, subject.as_str(), &master.id, &wrapped)).await?;
        let row = connection.key_by_subject(subject).await?;
        connection.commit().await?;
        self.state_of(row)
    }

    async fn erase(&self, subject: &Subject, note: &Note) -> Result<Erasure, PersonalDataError> {
        let mut connection = self.acquire("erasing a subject").await?;
        connection.begin(Lock::Erasure).await?;
        let unused_id = self.masters.first.new_key_id(subject.as_str())?;
        let erased_id = connection.erase(unused_id, subject, note).await?;
        connection.erase_further_keys(subject).await?;
        let is_without_key = erased_id == Some(unused_id.to_string());
        // A restore may have lost its key, whose id can come from any of the master keys.
        for master in self.masters.all().skip(1).filter(|_| is_without_key) {
            connection
                .insert_erased(master.new_key_id(subject.as_str())?, subject)
                .await?;
        }
        connection.commit().await?;
        Ok(match erased_id {
            None => Erasure::AlreadyErased,
            Some(_) if is_without_key => Erasure::NoKey,
            Some(_) => Erasure::KeyDestroyed,
        })
    }
}

/// Leaves out the pool, whose options contain the password.
impl fmt::Debug for KeyStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("KeyStore")
            .field("masters", &self.masters)
            .field("timeout", &self.timeout)
            .finish_non_exhaustive()
    }
}
