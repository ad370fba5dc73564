//! Joined units of work that were dropped with changes.
//!
//! A drop can't reach the database. So `join` marks the transaction, and the drop notes that mark here. The mark ends with
//! its transaction, and with a rollback to an earlier savepoint, so it never refuses the commit of other work.

use std::collections::VecDeque;
use std::sync::Mutex;

use crate::lock::lock;
use crate::store::{Backend, SqlResult};

/// After an early return, an entry stays until the next commit on its connection.
const MAX_ENTRIES: usize = 1_000;

/// Each mark with the type of its change. Another `Outbox` on the same pool can commit the transaction.
static DROPPED: Mutex<VecDeque<(JoinMark, &str)>> = Mutex::new(VecDeque::new());

/// The mark of one unit of work in its transaction.
#[derive(Debug)]
pub(crate) struct JoinMark {
    pub(crate) access: i64,
    pub(crate) number: i64,
}

impl JoinMark {
    pub(super) fn dropped_with(self, change: &'static str) {
        let mut entries = lock(&DROPPED);
        entries.truncate(MAX_ENTRIES - 1);
        entries.push_front((self, change));
    }
}

/// Returns the type of a change that the commit of this transaction would lose.
pub(crate) async fn dropped_change<DB: Backend>(
    transaction: &mut DB::Connection,
) -> SqlResult<Option<&'static str>> {
    if lock(&DROPPED).is_empty() {
        return Ok(None);
    }
    let access = DB::session_number(transaction).await?;
    while let Some((mark, change)) = take(access) {
        if DB::take_mark(transaction, mark.number).await? {
            return Ok(Some(change));
        }
    }
    Ok(None)
}

fn take(access: i64) -> Option<(JoinMark, &'static str)> {
    let mut entries = lock(&DROPPED);
    let place = entries.iter().position(|(mark, _)| mark.access == access)?;
    entries.remove(place)
}
