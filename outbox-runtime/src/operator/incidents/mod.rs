//! Incidents: the database or the broker is not the one it was, and an operator must decide. Start with [`Incidents`].
//!
//! The runtime repairs a restore or a failover of the producer's database without an operator. It opens an incident
//! only where each repair has a price. An incident is stored, so it outlasts restarts. It degrades the health, and
//! [`Outbox::status`](crate::Outbox::status) reports it, until an operator resolves it.
//
// `coordination/incidents/` detects and stores them.

mod error;
mod open;
mod resolve;

pub use crate::coordination::incidents::{IncidentKind, Resolution};
pub use error::IncidentError;
pub use open::Incident;
pub use resolve::{Incidents, Resolved};
