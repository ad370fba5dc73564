//! The external calls that handlers need before they run. `pipeline/` and `retry/` start them.
//!
//! `steps.rs` makes a request and stores its result, and `request.rs` runs the user's function. First requests have one
//! statement for many (`new_calls.rs`), and need no parked message (`direct.rs`). Other claims have a transaction
//! (`locked.rs`). `claims.rs` renews and releases claims, `rate/` has the rate limits, and `health.rs` reports calls
//! without an answer.

mod claims;
mod direct;
mod health;
#[cfg(feature = "reqwest")]
mod http_errors;
mod locked;
mod new_calls;
mod rate;
mod request;
mod steps;

pub(super) use self::claims::Claims;
pub(super) use self::direct::{Delivered, Direct};
pub(super) use self::health::UnsettledCalls;
pub(super) use self::new_calls::REMOVING;
pub(super) use self::rate::TurnTask;
pub(super) use self::request::PendingCall;
pub(super) use self::steps::{ExternalCalls, FirstRequest};
