//! The key store in a database.
//!
//! `pool.rs` connects, `statements.rs` runs the SQL files, `schema.rs` migrates and checks, and `rotation.rs` replaces a
//! master key. `sql/` has the statements that are the same on both databases.

mod master_keys;
mod master_text;
mod pool;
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

/// The keys of all subjects in PostgreSQL or SQLite, each wrapped (encrypted) with a master key.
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
    /// `url` begins with `postgres://` or `sqlite:`. On SQLite, the store needs a file of its own.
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
    /// The migration is one transaction.
    pub async fn migrate(url: &str, masters: MasterKeys) -> Result<Self, PersonalDataError> {
        let store = Self::new(Pool::new(url, true)?, masters);
        match store.check().await {
            Err(PersonalDataError::NotMigrated) => {
                store.create_tables().await?;
                store.check().await?;
            }
            result => result?,
        }
        Ok(store)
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
        connection.release();
        self.state_of(row)
    }

    async fn find_by_subject(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        let mut connection = self.acquire("reading a key").await?;
        let row = connection.key_by_subject(subject).await?;
        connection.release();
        self.state_of(row)
    }

    async fn create(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        let key = DataKey::generate()?;
        let mut connection = self.acquire("creating a key").await?;
        // The lock keeps the master key current until the commit, so a rotation can't miss this key.
        connection.begin(Lock::Shared).await?;
        let master = self.masters.get(&connection.settings().await?.master_id)?;
        let wrapped = master.wrap_key(&key, subject.as_str())?;
        (connection.insert_key(key.id, subject, &master.id, &wrapped)).await?;
        let row = connection.key_by_subject(subject).await?;
        connection.commit().await?;
        self.state_of(row)
    }

    async fn erase(&self, subject: &Subject, note: &Note) -> Result<Erasure, PersonalDataError> {
        let unused_id = KeyId::new(*cipher::random()?);
        let mut connection = self.acquire("erasing a subject").await?;
        connection.begin(Lock::Shared).await?;
        let erased_id = connection.erase(unused_id, subject, note).await?;
        connection.commit().await?;
        Ok(match erased_id {
            None => Erasure::AlreadyErased,
            Some(id) if id == unused_id.to_string() => Erasure::NoKey,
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
