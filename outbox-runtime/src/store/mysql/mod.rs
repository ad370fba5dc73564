//! The database port for MySQL and MariaDB. `docs/decisions/mysql.md` has the reasons.
//!
//! They have no `RETURNING` and no writes in `WITH`. So an operation finds rows, locks them and writes them with several
//! statements in one transaction. `script.rs` runs such a file, and `placeholders.rs` binds its values.

mod admin;
mod arguments;
mod business_keys;
mod connection;
mod conversion;
mod counters;
mod dialect;
mod events;
mod inbox;
mod lease;
mod migrations;
mod mixed_snapshot;
mod parking;
mod placeholders;
mod reading;
mod relay;
mod restore;
mod retention;
mod schedule;
mod script;
mod second_connection;
mod settings;
mod syntax;
mod transaction;
mod truncation;
mod values;
mod write;
