//! The aggregates whose changes wait for a shared commit of this instance.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex};

use tokio::sync::Notify;

use crate::lock::lock;
use crate::store::{IdValue, TableMapping};

/// The hash of a table's name and an id. Two types of aggregates can have the same table. Rows with equal hashes are
/// kept apart without need, which does no harm.
pub(super) type RowKey = u64;

pub(super) fn row_key(table: &TableMapping, id: &str) -> RowKey {
    BuildHasherDefault::<DefaultHasher>::new().hash_one((&*table.root.name, id))
}

#[derive(Default)]
pub(crate) struct PendingCommits {
    rows: Mutex<HashSet<RowKey>>,
    ended: Notify,
    /// Notified when the next commit should not wait for more members.
    pub(crate) due: Notify,
}

/// The aggregates of one unit of work. They are pending until it is dropped.
pub(crate) struct PendingRows {
    all: Arc<PendingCommits>,
    rows: Vec<RowKey>,
}

impl PendingCommits {
    /// Returns `None` if another unit of work has changed one of the rows, after the end of its commit.
    pub(crate) async fn add(self: &Arc<Self>, rows: Vec<RowKey>) -> Option<PendingRows> {
        let taken = {
            let mut pending = lock(&self.rows);
            let Some(&taken) = rows.iter().find(|row| pending.contains(row)) else {
                pending.extend(&rows);
                return Some(PendingRows {
                    all: Arc::clone(self),
                    rows,
                });
            };
            taken
        };
        self.wait_for(taken).await;
        None
    }

    /// A load would get a version that is about to be replaced. The wait is short, because the commit waits for no lock.
    pub(crate) async fn before_load(&self, table: &TableMapping, ids: &[&dyn IdValue]) {
        for id in ids {
            if !lock(&self.rows).is_empty() {
                self.wait_for(row_key(table, &id.to_string())).await;
            }
        }
    }

    async fn wait_for(&self, row: RowKey) {
        loop {
            let ended = self.ended.notified();
            if !lock(&self.rows).contains(&row) {
                return;
            }
            self.due.notify_one();
            ended.await;
        }
    }
}

impl Drop for PendingRows {
    fn drop(&mut self) {
        for row in &self.rows {
            lock(&self.all.rows).remove(row);
        }
        self.all.ended.notify_waiters();
    }
}
