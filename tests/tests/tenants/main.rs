//! Services with tenants: no message of one is taken for another's.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod declarations;
mod isolation;
mod joined;
mod keys;
mod persons;
mod policies;
mod seeded;
mod shop;
mod startup;
