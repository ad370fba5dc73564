//! Repeated requests, and the extractors for axum.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod answers;
mod atomicity;
mod duplicates;
mod headers;
mod kills;
#[cfg(feature = "postgres")]
mod on_postgres;
mod rejections;
mod steps;
mod tables;
