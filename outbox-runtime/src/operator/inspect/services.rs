//! Follows events through the databases of several services.
//!
//! `delivery.rs` decides what became of an event at each consumer. `tracer.rs` uses that for one business process, and
//! `reconcile.rs` for a time range. `locate.rs` finds the process of an id, `branch.rs` the part of one aggregate,
//! and `problems.rs` where it is stuck. `other_processes.rs` adds the rest of an
//! aggregate. `contracts.rs` checks a release against the databases.

mod branch;
#[cfg(feature = "contracts")]
mod contracts;
mod database;
mod delivery;
mod locate;
mod other_processes;
mod problems;
mod reconcile;
mod repairs;
mod trace;
mod tracer;

use std::time::Duration;

use serde::Serialize;

#[cfg(feature = "contracts")]
pub use self::contracts::{ContractCheck, PayloadCounts};
use self::database::Database;
pub use self::delivery::{DeliveryState, EventDelivery, PublishState, TracedCall};
pub use self::locate::FoundBy;
pub use self::other_processes::AggregateHistory;
pub use self::problems::{ProblemKind, TraceProblem};
pub use self::reconcile::{ConsumerTotals, EventTotals, MissingEvent, Reconciliation};
pub use self::repairs::Repair;
pub use self::trace::{Trace, TraceStep, TracedSaga};
use crate::operator::operations::Operations;

/// The databases of several services, which can be of different kinds.
///
/// ```
/// use outbox_runtime::inspect::Services;
/// use outbox_runtime::prelude::*;
///
/// async fn print_order<A: Backend, B: Backend>(ordering: Outbox<A>, payment: Outbox<B>) {
///     let mut services = Services::new();
///     services.add("ordering", ordering.operations());
///     services.add("payment", payment.operations());
///     for step in services.trace("order-17").await.steps {
///         println!("{}{}", "  ".repeat(step.depth), step.input);
///     }
/// }
/// ```
///
/// # Cancel safety
/// All methods are cancel safe: they only read.
#[derive(Debug)]
pub struct Services {
    databases: Vec<Database>,
    unreachable: Vec<UnreachableService>,
    grace: Duration,
}

/// A service whose database could not be read. Its events and consumers are not in the result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct UnreachableService {
    /// The service's name.
    pub service: String,
    /// The reason.
    pub error: String,
}

impl Services {
    /// Creates an empty set.
    pub const fn new() -> Self {
        Self {
            databases: Vec::new(),
            unreachable: Vec::new(),
            grace: Duration::from_secs(60),
        }
    }

    /// Sets the time that an event may need to reach a consumer. After it, the event is missing. Default: 1 minute.
    #[must_use]
    pub const fn grace(mut self, grace: Duration) -> Self {
        self.grace = grace;
        self
    }

    /// Adds a service, or replaces the one with this name.
    pub fn add(&mut self, name: impl Into<String>, operations: Operations) {
        let name = name.into();
        self.databases.retain(|other| other.name != name);
        self.databases.push(Database { name, operations });
    }

    /// Adds a service without a connection, so that the results name it.
    pub fn add_unreachable(&mut self, name: impl Into<String>, error: impl Into<String>) {
        let service = name.into();
        let error = error.into();
        self.unreachable.push(UnreachableService { service, error });
    }
}

impl Default for Services {
    fn default() -> Self {
        Self::new()
    }
}
