//! What operators see and do. `lib.rs` and `saga/mod.rs` export the public items.
//!
//! Each subject has a folder or a file. `inspect/` and `check/` only report; the others also make changes. Each operation is a
//! method of `Operations`, in the file of its subject, and fails with `OperationError`. `Outbox` and the handles such as
//! `DeadLetters` only pass calls on to it.
//!
//! A change with a dry run takes a `Mode`. `Mode::DryRun` only returns the report.
//! `Mode::Apply` makes the change, and stores the operator's `Note`. `sagas/change.rs` is an example.

pub(crate) mod check;
pub mod dead_letters;
mod error;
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
pub mod republish;
mod requeue_job;
pub(crate) mod sagas;
pub mod schedules;
#[cfg(feature = "sequences")]
pub mod sequences;
mod tenants;
