//! Handlers with `sequence` and `expires_after`.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod aggregates;
mod forwarded;
mod gaps;
mod kills;
mod late;
#[cfg(feature = "mysql")]
mod on_mysql;
#[cfg(feature = "postgres")]
mod on_postgres;
mod orders;
mod support;
mod tables;
