//! Work over several steps: sagas and external calls.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod external_calls;
mod failover;
mod failure_events;
mod final_failures;
mod sagas;
