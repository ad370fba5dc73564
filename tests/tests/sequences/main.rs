//! Handlers with `sequence` and `expires_after`.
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
mod aggregates;
#[cfg(feature = "all-tests")]
mod forwarded;
#[cfg(feature = "all-tests")]
mod gaps;
#[cfg(feature = "all-tests")]
mod kills;
#[cfg(feature = "all-tests")]
mod late;
#[cfg(feature = "mysql")]
mod on_mysql;
#[cfg(feature = "postgres")]
mod on_postgres;
#[cfg(feature = "all-tests")]
mod orders;
mod support;
#[cfg(feature = "all-tests")]
mod tables;
