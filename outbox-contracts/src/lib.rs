#![doc = include_str!("../README.md")]
//
// `contracts.rs` runs the check. `published.rs` has the rules for a published event, with `samples.rs` and `schema/`.
// `needs.rs` has those for consumers, and `registered.rs` finds what the test forgot. Only `files.rs` has I/O.

mod asyncapi;
mod contracts;
mod error;
mod event;
mod files;
mod json;
mod needs;
mod published;
mod registered;
mod samples;
mod schema;

pub use self::contracts::{Contracts, Mode};
pub use self::error::{ContractError, Rule, Violation};
