//! Creates the tables, and checks a key store at startup.

use super::KeyStore;
use super::statements::Lock;
use crate::PersonalDataError;

/// The migration from which a subject can have several keys. It changes no table, and only a restored key needs it.
pub(super) const FURTHER_KEYS: i64 = 2;
/// The last migration that this program knows.
const MIGRATION: i64 = FURTHER_KEYS;

impl KeyStore {
    pub(super) async fn check(&self) -> Result<(), PersonalDataError> {
        let mut connection = self.acquire("connecting").await?;
        let (has_tables, is_in_memory, is_locked_by_handlers) = connection.inspect().await?;
        if is_in_memory {
            return Err(PersonalDataError::configuration(
                "a key store in memory loses its keys; use a file, or `test_keys!` in tests",
            ));
        }
        if is_locked_by_handlers {
            return Err(PersonalDataError::configuration(
                "the key store's SQLite file contains an outbox, whose handlers hold the write lock; use a file of its \
                 own",
            ));
        }
        if !has_tables {
            connection.release();
            return Err(PersonalDataError::NotMigrated);
        }
        let settings = connection.settings().await?;
        if settings.compatible_from > MIGRATION {
            let required = settings.compatible_from;
            return Err(PersonalDataError::MigrationTooNew { required });
        }
        #[cfg(feature = "sqlx-mysql")]
        if connection.can_lose_commits().await? {
            tracing::warn!(
                "a crash of the key store's server can lose keys, whose values are then unreadable; set \
                 innodb_flush_log_at_trx_commit = 1 and sync_binlog = 1"
            );
        }
        let in_use = connection.masters_in_use().await?;
        connection.release();
        for master_id in in_use.iter().chain([&settings.master_id]) {
            self.masters.get(master_id)?;
        }
        Ok(())
    }

    pub(super) async fn create_if_missing(self) -> Result<Self, PersonalDataError> {
        match self.check().await {
            Err(PersonalDataError::NotMigrated) => {
                self.create_tables().await?;
                self.check().await?;
            }
            result => result?,
        }
        Ok(self)
    }

    async fn create_tables(&self) -> Result<(), PersonalDataError> {
        let mut connection = self.acquire("creating the tables").await?;
        connection.begin(Lock::Migration).await?;
        let (has_tables, ..) = connection.inspect().await?;
        if !has_tables {
            connection.create_tables().await?;
        }
        connection.insert_settings(&self.masters.first.id).await?;
        connection.commit().await
    }
}
