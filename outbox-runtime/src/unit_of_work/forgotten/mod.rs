//! Finds changes that are lost because `add` or `commit` was forgotten, and commits that a retry would repeat.
//!
//! A drop looks the same after a mistake and after an early return, so what happens around it decides:
//!
//! - `scope.rs`: the call of a handler and an attempt of `Outbox::retry` have a result. A drop is a mistake if it is
//!   `Ok`. The scope also notes commits, recognises a lost race of "find or create", and keeps the last conflict.
//! - `handler.rs`: a handler writes only in its own transaction.
//! - `tasks.rs`: elsewhere, the last commit of the same task is the evidence.
//! - `dropped.rs`: the commit of a joined transaction is refused.
//! - `tracker.rs`: the part of a unit of work that informs them.
//! - `report.rs`: the log lines.
//!
//! | dropped | where | result |
//! |---|---|---|
//! | a new aggregate with events, or a unit of work with changes | in a handler or in `retry`, if the result is `Ok` | an error |
//! | a new aggregate with events | in a task whose last unit of work committed without it | warning; info if the aggregate is older than that unit of work, and other changes were committed |
//! | a joined unit of work with staged changes | before `Outbox::commit` | the commit fails |
//! | a unit of work with changes | elsewhere, because an early return looks the same | info |
//!
//! Nothing is logged after a panic, a failed write or a rollback.

mod dropped;
mod handler;
mod report;
mod scope;
mod tasks;
mod tracker;

pub(super) use dropped::{JoinMark, dropped_change};
pub(crate) use handler::in_handler;
pub(super) use handler::{check_own_transaction, independent, note_connection};
pub(crate) use scope::{Notes, scoped, scoped_sync};
pub(super) use scope::{
    is_in_scope, note_begin, note_commit, note_conflict, note_error, scoped_with,
};
pub(super) use tasks::transaction_committed;
pub(super) use tracker::{Changes, Tracker, Writes};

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
