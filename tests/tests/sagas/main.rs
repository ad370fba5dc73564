//! Sagas with duplicates, early and late messages, races, deployments and killed processes.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]
#![cfg_attr(not(feature = "all-tests"), allow(unused))]

#[cfg(feature = "all-tests")]
mod compensations;
#[cfg(feature = "all-tests")]
mod deadlines;
#[cfg(feature = "nats")]
mod deadlines_on_nats;
mod kills;
#[cfg(feature = "all-tests")]
mod kit;
#[cfg(feature = "all-tests")]
mod operators;
#[cfg(feature = "all-tests")]
mod pauses;
mod races;
#[cfg(feature = "all-tests")]
mod releases;
#[cfg(feature = "all-tests")]
mod renames;
mod service;
mod shop;
#[cfg(feature = "all-tests")]
mod steps;
#[cfg(feature = "all-tests")]
mod without_start;

#[cfg(feature = "all-tests")]
#[path = ""]
mod slow {
    mod failover;
}
