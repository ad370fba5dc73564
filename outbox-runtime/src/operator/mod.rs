//! What operators see and do. `lib.rs` and `saga/mod.rs` export the public items.
//!
//! Each subject has a folder or a file. `inspect/` only reports; the others also make changes. That code is generic
//! over the database. `operations.rs` puts it behind one trait, for the `outbox` command and other tools.
//!
//! A change with a dry run takes a `Mode`. Its function `plan` makes the checks and the report. A dry run ends there.
//! `Mode::Apply` continues, and stores the operator's `Note` with the change.

pub mod dead_letters;
pub mod external_calls;
mod forget_consumer;
pub mod incidents;
pub mod inspect;
mod mode;
mod note;
pub mod operations;
mod purge;
mod reader;
pub mod republish;
pub(crate) mod sagas;
