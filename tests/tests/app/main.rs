//! Apps: start and shutdown, retention, republishing and the test kit.
//!
//! An app finds all handlers and aggregates of its program, so each test selects its own.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod conflicts;
mod enum_workflows;
mod event_enums;
mod life;
mod refusals;
mod repairs;
mod republish;
mod retention;
mod states;
mod stored_values;
mod testing;
mod unique_ids;
mod without_logger;
