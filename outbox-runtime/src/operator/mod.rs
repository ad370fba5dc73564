//! What operators see and do. `lib.rs` and `saga/mod.rs` export the public items.
//!
//! Each subject has a folder or a file. `inspect/` only reports; the others also make changes.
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
mod purge;
pub mod republish;
pub(crate) mod sagas;
