//! The relay: delivery, order, several instances, parking, backpressure and scheduled events.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]
#![cfg_attr(not(feature = "all-tests"), allow(unused))]

mod commit_order;
#[cfg(feature = "all-tests")]
mod delivery;
mod history;
mod instances;
mod parking;
#[cfg(feature = "all-tests")]
mod pressure;
#[cfg(feature = "all-tests")]
mod scheduled;
#[cfg(feature = "all-tests")]
mod statement_costs;
#[cfg(feature = "all-tests")]
mod statement_files;
#[cfg(feature = "all-tests")]
mod wake_up;
