//! Tests of the code that the attributes generate.

#![forbid(unsafe_code)]
#![deny(warnings, missing_docs, unused, rust_2018_idioms)]
#![warn(clippy::pedantic)]
#![allow(clippy::unused_async)]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod aggregates;
mod aliases;
mod compatibility;
#[cfg(feature = "all-tests")]
mod derives;
mod event_enums;
mod events;
mod field_checks;
mod handler_errors;
mod handlers;
mod hygiene;
#[cfg(feature = "all-tests")]
mod key_offsets;
mod storage;
#[cfg(feature = "all-tests")]
mod variant_attributes;
mod wire_names;
