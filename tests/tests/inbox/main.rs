//! Consumers: effects, retries, limits, partitions, dead letters, health and metrics.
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
mod ambiguous_keys;
#[cfg(feature = "all-tests")]
mod batches;
#[cfg(feature = "all-tests")]
mod crashes;
mod dead_letters;
mod effect;
#[cfg(feature = "all-tests")]
mod forgotten;
#[cfg(feature = "all-tests")]
mod hanging;
#[cfg(feature = "all-tests")]
mod health;
#[cfg(feature = "all-tests")]
mod limits;
#[cfg(feature = "all-tests")]
mod loops;
#[cfg(feature = "all-tests")]
mod lost_commits;
#[cfg(feature = "all-tests")]
mod metrics;
mod outcomes;
mod parking;
#[cfg(feature = "all-tests")]
mod partitions;
#[cfg(feature = "all-tests")]
mod pauses;
#[cfg(feature = "all-tests")]
mod postgres;
#[cfg(feature = "all-tests")]
mod renames;
#[cfg(feature = "all-tests")]
mod replays;
mod reused_keys;
mod rows_written;
mod support;
#[cfg(feature = "all-tests")]
mod timeouts;
#[cfg(feature = "all-tests")]
mod versions;
