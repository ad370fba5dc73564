//! The external calls that handlers need before they run. Their messages are parked, and `retry/` takes them up.
//!
//! | file | job |
//! |---|---|
//! | `steps.rs` | claims a call, and stores its result; it says what a crash after each step leaves |
//! | `request.rs` | runs the user's function under its timeout, and records the result |
//! | `new_calls.rs` | the steps of first requests, with one statement for many (`combined_step.rs`) |
//! | `rate/` | the rate limits |
//! | `health.rs` | reports calls without an answer |
//! | `http_errors.rs` | classifies the errors of reqwest |

mod combined_step;
mod health;
#[cfg(feature = "reqwest")]
mod http_errors;
mod new_calls;
mod rate;
mod request;
mod steps;

pub(super) use self::health::report_calls;
pub(super) use self::new_calls::REMOVING;
pub(crate) use self::rate::{TurnTask, check_rate_tables};
pub(super) use self::request::PendingCall;
pub(super) use self::steps::{ExternalCalls, FirstRequest};
