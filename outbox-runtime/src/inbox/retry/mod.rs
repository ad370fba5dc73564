//! Retries parked messages.
//!
//! `task.rs` finds the lanes that are due, and starts a task for each of them. That task retries the messages of its
//! lane one after another (`lane.rs`). If a handler needs an external call, the retry makes it first
//! (`external_call.rs`). Lanes with untried messages share a task if their handlers have batches (`batch.rs`).
//! The first requests of calls share their statements (`new_calls.rs`). `count.rs` reports the parked messages.
//! `rate/` has the rate limits of calls.

mod batch;
mod call_health;
mod call_request;
mod count;
mod external_call;
#[cfg(feature = "reqwest")]
mod http_errors;
mod lane;
mod new_calls;
mod parked_health;
mod rate;
mod running_lanes;
mod shared_step;
mod task;

pub(crate) use self::count::ParkedCountTask;
pub(crate) use self::rate::{TurnTask, check_rate_tables};
pub(crate) use self::task::RetryTask;
