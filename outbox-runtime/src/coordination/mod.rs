//! What the relays, consumers and cleaners of all instances agree on through the database.
//!
//! `lease.rs` decides which instance owns a part of the work. `incidents/` detects and stores the problems that need an
//! operator. `broker.rs` keeps a relay without the service's broker from publishing.

pub(crate) mod broker;
pub(crate) mod incidents;
pub(crate) mod lease;
mod subscriptions;
