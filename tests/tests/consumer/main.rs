//! Consumers: effects, retries, limits, partitions, dead letters, health and metrics.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod ambiguous_keys;
mod batches;
mod crashes;
mod dead_letters;
mod effect;
mod forgotten;
mod hanging;
mod health;
mod limits;
mod loops;
mod lost_commits;
mod metrics;
mod outcomes;
mod parking;
mod partitions;
mod pauses;
mod postgres;
mod renames;
mod replays;
mod reused_keys;
mod rows_written;
mod support;
mod timeouts;
mod versions;
