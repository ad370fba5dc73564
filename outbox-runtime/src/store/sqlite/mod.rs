//! The database port for SQLite.

mod admin;
mod backend;
mod conversion;
mod dead_letters;
mod dialect;
mod inbox;
mod lease;
mod migrations;
mod parking;
mod reading;
mod relay;
mod restore;
mod retention;
mod schedule;
mod syntax;
mod write;
