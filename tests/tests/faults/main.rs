//! Exact counts under load, crashes and outages. `tests/README.md` lists the failure that each test covers.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod matrix;
mod proof;
