//! The relay: delivery, order, several instances, parking, backpressure and scheduled events.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod commit_order;
mod delivery;
mod history;
mod instances;
mod parking;
mod pressure;
mod scheduled;
mod statement_costs;
mod statement_files;
mod wake_up;
