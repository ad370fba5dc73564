//! What a unit of work promises, on both databases.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod atomicity;
mod cancelled;
#[cfg(feature = "postgres")]
mod changed_column;
mod concurrency;
#[cfg(feature = "sqlite")]
mod ended;
mod envelopes;
mod extreme_values;
mod fakes;
mod forgotten;
mod joined;
mod joined_events;
mod large;
mod limits;
mod not_committed;
mod other_rows;
mod persistence;
mod round_trips;
mod savepoints;
mod stored_values;
mod tables;
#[cfg(feature = "postgres")]
mod unknown_outcome;
