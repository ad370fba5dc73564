//! Reports changes that are lost because `add` or `commit` was forgotten.
//!
//! A drop looks the same after a mistake and after an early return, so what happens around it decides:
//!
//! - `scope.rs`: the call of a handler and an attempt of `Outbox::retry` have a result. A drop is a mistake if it is
//!   `Ok`. The scope also recognises a lost race of "find or create", and keeps the last version conflict.
//! - `tasks.rs`: elsewhere, the last commit of the same task is the evidence.
//! - `dropped.rs`: the commit of a joined transaction is refused.
//! - `tracker.rs`: the part of a unit of work that informs them.
//! - `report.rs`: the log lines.
//!
//! | dropped | where | level |
//! |---|---|---|
//! | a new aggregate with events, or a unit of work with changes | in a handler or in `retry`, if the result is `Ok` | warning |
//! | a new aggregate with events | in a task whose last unit of work committed without it | warning; info if the aggregate is older than that unit of work, and other changes were committed |
//! | a joined unit of work with staged changes | before `Outbox::commit` | the commit fails |
//! | a unit of work with changes | elsewhere, because an early return looks the same | info |
//!
//! Nothing is logged after a panic, a failed write or a rollback.

mod dropped;
mod report;
mod scope;
mod tasks;
mod tracker;

pub(super) use dropped::{JoinMark, dropped_change};
pub(super) use report::Forgotten;
pub(crate) use scope::{Notes, in_handler, scoped};
pub(super) use scope::{note_begin, note_conflict, scoped_with};
pub(super) use scope::{note_connection, note_error, note_joined_write, note_own_commit};
pub(super) use tasks::transaction_committed;
pub(super) use tracker::Tracker;

use crate::domain::{FirstEvent, Unadded};

/// Starts to receive the drops of new aggregates. A program without a unit of work never calls it.
fn observe_aggregates() {
    Unadded::on_drop(aggregate_dropped);
}

fn aggregate_dropped(event: FirstEvent) {
    if !std::thread::panicking() && !scope::aggregate_dropped(event) {
        tasks::aggregate_dropped(event);
    }
}
