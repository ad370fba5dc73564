//! The external calls that handlers need before they run, such as a payment or a mail.
//!
//! A call can't be part of the handler's transaction, because a rollback does not undo it. So it has its own row in
//! `inbox_call`, and the handler runs afterwards, with the stored answer.
//!
//! | file | job |
//! |---|---|
//! | `direct.rs` | the direct way, which `pipeline/` starts |
//! | `steps.rs` | the parked way, which `retry/` starts, and the steps from the claim on, which both ways share |
//! | `new_calls.rs`, `locked.rs` | the statements of these steps: a shared one for first requests, and transactions for all cases |
//! | `sender.rs` | finds the call of a message, and keeps other events with its key from getting its answer |
//! | `handover.rs` | lets the next call have a slot while an answer is being stored |
//! | `request.rs` | runs the user's function |
//! | `claims.rs` | renews and releases claims |
//! | `rate/` | rate limits |
//! | `queue/` | lets the keys of a queue take turns, within its limits |
//! | `unique.rs` | lets one run finish the waiting jobs of its key |
//! | `health.rs` | reports calls without an answer |

#[cfg(feature = "reqwest")]
mod call_client;
mod claims;
mod direct;
mod handover;
mod health;
mod locked;
mod new_calls;
mod queue;
mod rate;
mod request;
mod sender;
mod steps;
mod unique;

#[cfg(feature = "reqwest")]
pub use self::call_client::{CallClient, CallResponse};
pub(super) use self::claims::Claims;
pub(super) use self::direct::{Delivered, Direct};
pub(super) use self::health::UnsettledCalls;
pub(super) use self::new_calls::REMOVING;
pub(super) use self::rate::TurnTask;
pub(super) use self::request::PendingCall;
pub(super) use self::steps::{ExternalCalls, Sent};
