//! An attempt handles a message for one consumer, in one transaction. `steps.rs` has its steps:
//!
//! 1. **Claim.** Insert the inbox row, which shows whether the message is a duplicate (`claim.rs`).
//! 2. **Call** the handler in this transaction, and cancel it at its timeout (`call.rs`).
//! 3. **Commit** the inbox row, the handler's changes and its events.
//! 4. **Record** the result in the span, the log, the metrics and the circuit breaker (`record.rs`).
//!
//! `batch.rs` takes several messages through these steps, with one claim and one commit. `crashes.rs` finds a message
//! that crashes the process, and `loops.rs` handlers that trigger themselves.

mod batch;
mod call;
mod claim;
mod crashes;
mod loops;
mod record;
mod republished;
mod running_handlers;
mod steps;

pub(crate) use self::batch::Batch;
pub(crate) use self::claim::Source;
pub(crate) use self::crashes::{CrashWatch, RunGuard, crashed};
pub(crate) use self::loops::Loops;
pub(crate) use self::record::count_delivered;
pub(crate) use self::republished::check_republished;
pub(crate) use self::steps::Attempts;
pub(crate) use super::effect::Effect;
