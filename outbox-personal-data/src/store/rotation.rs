//! Replaces a master key. Values and the keys of subjects stay the same; only the wrapping changes.

use tokio::time::{Instant, sleep};

use super::KeyStore;
use super::statements::{KeyRow, Lock};
use crate::PersonalDataError;

const ACTION: &str = "rotating the master key";

/// How a key store uses a master key.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MasterKeyUsage {
    /// The id of the master key, as in [`MasterKeys::ids`](crate::MasterKeys::ids).
    pub id: String,
    /// Number of keys that it wraps.
    pub keys: u64,
    /// Whether it wraps the keys that are created.
    pub is_current: bool,
}

impl MasterKeyUsage {
    /// Whether the store no longer needs this master key. Backups of the store can still need it.
    pub const fn is_unused(&self) -> bool {
        self.keys == 0 && !self.is_current
    }
}

impl KeyStore {
    /// Makes the first master key the current one, and rewraps all keys with it. Returns the number of rewrapped keys.
    ///
    /// All services must have this master key before. They can run, create keys and erase during the rotation. It
    /// commits batches of 100 keys, and pauses after each for as long as the batch took.
    ///
    /// # Errors
    /// [`UnknownMasterKey`](PersonalDataError::UnknownMasterKey) before any change, if a master key in use is missing.
    /// [`DamagedKey`](PersonalDataError::DamagedKey) after all other keys were rewrapped. The errors of the database.
    ///
    /// # Cancel safety
    /// Each key has either its old or its new master key. Call it again to continue.
    pub async fn rotate(&self) -> Result<u64, PersonalDataError> {
        self.check().await?;
        let target = &self.masters.first.id;
        let mut connection = self.acquire(ACTION).await?;
        // Waits for the keys that are being created. Later ones get the new master key.
        connection.begin(Lock::Exclusive).await?;
        connection.set_master(target).await?;
        let in_use = connection.masters_in_use().await?;
        connection.commit().await?;

        let (mut rewrapped, mut damaged) = (0, None);
        for old in in_use.iter().filter(|id| *id != target) {
            let mut after = String::new();
            loop {
                let started = Instant::now();
                let mut connection = self.acquire(ACTION).await?;
                let rows = connection.keys_of_master(old, &after).await?;
                connection.release();
                let Some(last) = rows.last() else { break };
                after.clone_from(&last.key_id);
                rewrapped += self.rewrap(&rows, &mut damaged).await?;
                // SQLite has no queue for its lock, so other connections need a time without a writer.
                sleep(started.elapsed()).await;
            }
        }
        damaged.map_or(Ok(rewrapped), Err)
    }

    /// Counts the keys of each master key: first for this program's master keys in their order, then for others.
    ///
    /// # Errors
    /// The errors of the database.
    ///
    /// # Cancel safety
    /// It changes nothing.
    pub async fn usage(&self) -> Result<Vec<MasterKeyUsage>, PersonalDataError> {
        let mut connection = self.acquire("counting the keys").await?;
        // In this order: a master key that is not current gets no further keys, so a count of 0 is final.
        let current = connection.settings().await?.master_id;
        let counts = connection.count_by_master().await?;
        connection.release();

        let stored = counts.iter().map(|(id, _)| id.as_str());
        let mut usage: Vec<MasterKeyUsage> = Vec::new();
        for id in self.masters.ids().chain([current.as_str()]).chain(stored) {
            if usage.iter().all(|known| known.id != id) {
                let count = counts.iter().find(|(counted, _)| counted == id);
                usage.push(MasterKeyUsage {
                    id: id.to_owned(),
                    keys: count.map_or(0, |(_, count)| count.unsigned_abs()),
                    is_current: id == current,
                });
            }
        }
        Ok(usage)
    }

    /// Skips damaged rows, so that one of them does not keep all later keys on the old master key.
    async fn rewrap(
        &self,
        rows: &[KeyRow],
        damaged: &mut Option<PersonalDataError>,
    ) -> Result<u64, PersonalDataError> {
        let target = &self.masters.first;
        let mut connection = self.acquire(ACTION).await?;
        connection.begin(Lock::Shared).await?;
        let current = connection.settings().await?.master_id;
        if current != target.id {
            return Err(PersonalDataError::configuration(format!(
                "another rotation has made {current:?} the current master key; run one rotation at a time, with the \
                 newest master key first"
            )));
        }
        let mut rewrapped = 0;
        for row in rows {
            let key = match self.masters.unwrap_key(row) {
                Ok(key) => key,
                Err(error) => {
                    damaged.get_or_insert(error);
                    continue;
                }
            };
            let wrapped = target.wrap_key(&key, &row.subject)?;
            rewrapped += connection.rewrap(row, &target.id, &wrapped).await?;
        }
        connection.commit().await?;
        Ok(rewrapped)
    }
}
