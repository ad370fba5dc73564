//! Read-only operations for operators.
//!
//! [`Outbox::status`](crate::Outbox::status) shows whether anything is stuck, and
//! [`Outbox::check_database`](crate::Outbox::check_database) checks the setup.

mod check;
mod consumers;
mod finding;
mod services;
mod status;
mod status_findings;

pub(super) use check::supports_operators;
pub use check::{DatabaseCheck, TableSize};
pub use consumers::{ConsumerStatus, HandlerState, HandlerStatus, ParkedCounts};
pub use finding::Finding;
pub use services::{
    ConsumerTotals, DeliveryState, EventDelivery, EventTotals, MissingEvent, PublishState,
    Reconciliation, Repair, ServiceError, Services, Trace, TraceStep, TracedCall, TracedSaga,
    UnreachableService,
};
#[cfg(feature = "contracts")]
pub use services::{ContractCheck, ContractCheckError, PayloadCounts};
pub use status::{CallCounts, InstanceStatus, RelayStatus, ShardStatus, Status};
