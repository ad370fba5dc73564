//! The mapping of aggregates to existing tables, on both databases.
#![cfg(all(feature = "sqlite", feature = "postgres"))]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod board;
mod changed_fields;
mod child_columns;
mod children;
mod column_values;
mod common_tables;
mod conflicts;
mod converted_values;
mod crashes;
mod equal_columns;
mod equal_values;
mod finding;
mod foreign_tables;
mod handlers;
mod if_match;
mod json_keys;
mod json_values;
mod json_variants;
mod local_ids;
mod maps;
mod models;
mod money;
mod nulls;
mod only_changes;
mod playlist;
mod queries;
mod random_changes;
mod random_shapes;
#[cfg(feature = "all-tests")]
mod random_values;
mod references;
mod required_events;
mod rules;
mod schemas;
mod shared_tables;
mod sibling_keys;
#[cfg(feature = "all-tests")]
mod skipped_values;
mod snapshots;
mod startup;
mod startup_keys;
mod startup_warnings;
mod statements;
mod steps;
mod stored_aggregates;
mod update;
mod write_order;
mod wrong_discriminator;
