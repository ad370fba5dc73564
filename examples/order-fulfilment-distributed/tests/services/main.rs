//! The services as processes. `cargo xtask demo` runs them on real brokers.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod bad_input;
mod without_broker;
