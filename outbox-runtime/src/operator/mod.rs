//! What operators see and do. `lib.rs` and `saga/mod.rs` export the public items.
//!
//! Each subject has a folder or a file. `inspect/` only reports; the others also make changes, and store a `Note` with
//! each of them.

pub mod dead_letters;
pub mod external_calls;
mod forget_consumer;
pub mod incidents;
pub mod inspect;
mod note;
mod purge;
pub mod republish;
pub(crate) mod sagas;
