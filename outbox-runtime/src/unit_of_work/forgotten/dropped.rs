//! Joined units of work that were dropped with changes.
//!
//! A drop can't reach the database. So `join` marks the transaction, and the drop notes that mark here. The mark ends with
//! its transaction, and with a rollback to an earlier savepoint, so it never refuses the commit of other work.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use crate::lock::lock;
use crate::store::{Backend, SqlResult};

/// After an early return, an entry stays until the next commit on its connection.
const MAX_ENTRIES: usize = 1_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct DroppedUnits(Arc<Mutex<VecDeque<Entry>>>);

#[derive(Debug, Clone, Copy)]
struct Entry {
    session: i64,
    number: i64,
    change: &'static str,
}

/// The mark of one unit of work in its transaction.
#[derive(Debug)]
pub(crate) struct JoinMark {
    dropped: DroppedUnits,
    session: i64,
    pub(crate) number: i64,
}

impl DroppedUnits {
    pub(crate) fn mark(&self, session: i64, number: i64) -> JoinMark {
        JoinMark {
            dropped: self.clone(),
            session,
            number,
        }
    }

    /// Returns the type of a change that the commit of this transaction would lose.
    pub(crate) async fn find<DB: Backend>(
        &self,
        transaction: &mut DB::Connection,
    ) -> SqlResult<Option<&'static str>> {
        if lock(&self.0).is_empty() {
            return Ok(None);
        }
        let session = DB::session_number(transaction).await?;
        while let Some(entry) = self.take(session) {
            if DB::take_mark(transaction, entry.number).await? {
                return Ok(Some(entry.change));
            }
        }
        Ok(None)
    }

    fn take(&self, session: i64) -> Option<Entry> {
        let mut entries = lock(&self.0);
        let place = entries.iter().position(|entry| entry.session == session)?;
        entries.remove(place)
    }
}

impl JoinMark {
    pub(super) fn dropped_with(self, change: &'static str) {
        let (session, number) = (self.session, self.number);
        let mut entries = lock(&self.dropped.0);
        entries.truncate(MAX_ENTRIES - 1);
        entries.push_front(Entry {
            session,
            number,
            change,
        });
    }
}
