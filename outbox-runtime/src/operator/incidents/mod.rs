//! Incidents: the database or the broker is not the one it was, and an operator must decide.
//!
//! The runtime repairs a restore or a failover of the producer's database without an operator. It opens an incident
//! only where each repair has a price. An incident is stored, so it outlasts restarts. It degrades the health, and
//! [`Outbox::status`](crate::Outbox::status) reports it, until an operator resolves it with
//! [`Operations::resolve_incident`](crate::operations::Operations::resolve_incident).
//!
//! ```
//! use outbox_runtime::dead_letters::Note;
//! use outbox_runtime::incidents::{IncidentKind, Resolution};
//! use outbox_runtime::operations::{Mode, Operations};
//!
//! async fn repair(outbox: &Operations) -> Result<(), Box<dyn std::error::Error>> {
//!     for incident in outbox.status().await?.incidents {
//!         println!("{}: {}", incident.kind, incident.detail);
//!     }
//!     let mode = Mode::Apply(Note::new("ada", "the slot was lost in a failover")?);
//!     outbox.resolve_incident(IncidentKind::ReplacedSlot, Resolution::Backfill, mode).await?;
//!     Ok(())
//! }
//! ```
//
// `coordination/incidents/` detects and stores them.

mod open;
mod resolve;

pub use crate::coordination::incidents::{IncidentKind, Resolution};
pub use open::Incident;
pub use resolve::Resolved;
