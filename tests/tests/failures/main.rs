//! What follows when a handler or a call fails for good: failure events and final failures.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

#[cfg(feature = "all-tests")]
mod failure_events;
mod final_failures;
