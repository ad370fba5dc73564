//! What operators see and do. `lib.rs` and `saga/mod.rs` export the public items.
//!
//! Each subject has a folder or a file. `inspect/` and `check/` only report; the others also make changes. That code is generic
//! over the database. `operations.rs` puts it behind one trait, for the `outbox` command and other tools.
//!
//! A change with a dry run is a function `change` that takes a `Mode`. `Mode::DryRun` returns the report of `plan`.
//! `Mode::Apply` makes the change, and stores the operator's `Note`. `sagas/change.rs` is an example.

pub(crate) mod check;
pub mod dead_letters;
pub mod external_calls;
mod forget_consumer;
pub mod incidents;
pub mod inspect;
mod mode;
mod move_consumer;
mod note;
pub mod operations;
mod pause;
mod purge;
mod reader;
pub mod republish;
pub(crate) mod sagas;
pub mod schedules;
#[cfg(feature = "sequences")]
pub mod sequences;
mod tenants;
