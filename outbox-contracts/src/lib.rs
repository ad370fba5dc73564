#![doc = include_str!("../README.md")]
//
// `contracts.rs` runs the check. `published.rs` has the rules for a published event, with `samples.rs` and `schema/`.
// `older.rs` has those for older versions, and `needs.rs` those for consumers. `probes.rs` corrects schemas with the
// real decoder, and `registered.rs` finds what the test forgot. Only `files.rs` has I/O.
// `description/` has the service description and the map.

mod asyncapi;
mod contracts;
mod description;
mod error;
mod event;
mod field_use;
mod files;
mod json;
mod needs;
mod older;
mod probes;
mod published;
mod registered;
mod samples;
mod schema;

pub use self::contracts::{Contracts, Mode};
pub use self::description::{Description, ServiceMap};
pub use self::error::{ContractError, DangerousChange, Rule, Violation};
