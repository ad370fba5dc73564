//! Puts lost keys back.
//!
//! A subject can have got another key since the loss. The column `subject` is unique, so the row of a further key has
//! the subject, a space and the key id there. No subject contains a space.

use super::KeyStore;
use super::schema::FURTHER_KEYS;
use super::statements::{KeyRow, Lock};
use crate::PersonalDataError;
use crate::service::{KeyId, KeyState, Subject};

const ACTION: &str = "restoring keys";

impl KeyStore {
    /// Adds the keys that `copy` has and this store lacks, and returns their number. Services can keep running.
    ///
    /// `copy` is another state of this store, such as the former primary after a failover. It is only read. **Repeat
    /// the lost erasures first**: a subject that is erased in this store gets no key back, and its lost keys count as
    /// erased. No key of this store is changed.
    ///
    /// If a subject has got another key since the loss, both decrypt, and an erasure destroys both.
    ///
    /// # Errors
    /// [`DamagedKey`](PersonalDataError::DamagedKey) after all other keys were added. The errors of both stores.
    ///
    /// # Cancel safety
    /// Each key is one transaction. Call it again to continue.
    pub async fn restore_keys_from(&self, copy: &Self) -> Result<u64, PersonalDataError> {
        let (mut restored, mut after, mut damaged) = (0, String::new(), None);
        loop {
            let mut connection = copy.acquire(ACTION).await?;
            let rows = connection.keys_after(&after).await?;
            connection.release();
            let Some(last) = rows.last() else {
                return damaged.map_or(Ok(restored), Err);
            };
            after.clone_from(&last.key_id);
            for row in rows {
                match self.restore_key(copy, row).await {
                    Err(error @ PersonalDataError::DamagedKey { .. }) => damaged = Some(error),
                    result => restored += u64::from(result?),
                }
            }
        }
    }

    /// Returns whether it has added a key.
    async fn restore_key(&self, copy: &Self, row: KeyRow) -> Result<bool, PersonalDataError> {
        let subject = Subject::from_column(&row.subject);
        let (Ok(id), Ok(subject)) = (row.key_id.parse::<KeyId>(), subject) else {
            return Err(PersonalDataError::DamagedKey { key_id: row.key_id });
        };
        let mut connection = self.acquire(ACTION).await?;
        if connection.key_by_id(id).await?.is_some() {
            connection.release();
            return Ok(false);
        }
        // A concurrent erasure must not miss the key.
        connection.begin(Lock::Exclusive).await?;
        let current = connection.key_by_subject(&subject).await?;
        let is_erased = current.as_ref().is_some_and(|row| row.is_erased);
        let (KeyState::Active(key), false) = (copy.state_of(Some(row))?, is_erased) else {
            connection.insert_erased(id, &subject).await?;
            return connection.commit().await.map(|()| false);
        };
        let mut name = subject.to_string();
        if current.is_some() {
            connection.require(FURTHER_KEYS).await?;
            name = format!("{subject} {id}");
        }
        let master = self.masters.get(&connection.settings().await?.master_id)?;
        let wrapped = master.wrap_key(&key, &name)?;
        connection
            .insert_key(id, &name, &master.id, &wrapped)
            .await?;
        connection.commit().await.map(|()| true)
    }
}
