//! What a unit of work promises, on both databases.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]
#![cfg_attr(not(feature = "all-tests"), allow(unused))]

mod atomicity;
mod cancelled;
#[cfg(feature = "postgres")]
mod changed_column;
#[cfg(feature = "all-tests")]
mod commands;
mod concurrency;
#[cfg(feature = "sqlite")]
mod ended;
mod envelopes;
mod extreme_values;
mod fakes;
mod forgotten;
mod joined;
#[cfg(feature = "all-tests")]
mod joined_events;
#[cfg(feature = "all-tests")]
mod large;
#[cfg(feature = "all-tests")]
mod last_attempt;
mod limits;
#[cfg(feature = "all-tests")]
mod missing;
mod not_committed;
mod other_rows;
mod persistence;
mod round_trips;
mod savepoints;
mod stored_values;
#[cfg(feature = "all-tests")]
mod tables;
#[cfg(feature = "all-tests")]
mod times;
#[cfg(feature = "postgres")]
mod unknown_outcome;
