//! Retries parked messages.
//!
//! `task.rs` finds the lanes that are due, and starts a task for each of them. That task retries the messages of its
//! lane one after another (`lane.rs`). If a handler needs an answer, `external_calls/` gets it first. Lanes with untried
//! messages have one task if their handlers have batches (`batch.rs`). `count.rs` reports the parked messages.

mod batch;
mod count;
mod lane;
mod parked_health;
mod running_lanes;
mod task;

pub(crate) use self::count::ParkedCountTask;
pub(crate) use self::task::RetryTask;
