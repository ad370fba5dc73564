//! The database port for PostgreSQL.

mod admin;
mod backend;
mod combined_write;
mod commit_sql;
mod conversion;
mod dead_letters;
mod dialect;
mod events;
mod inbox;
mod lease;
mod listener;
mod migrations;
mod parking;
mod relay;
mod restore;
mod retention;
mod schedule;
mod syntax;
mod transactions;
#[cfg(feature = "sqlx-postgres-wal")]
pub(super) mod wal;
mod write;
