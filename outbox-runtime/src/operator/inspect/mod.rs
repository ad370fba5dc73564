//! Read-only operations for operators.
//!
//! [`Outbox::status`](crate::Outbox::status) shows whether anything is stuck, and
//! [`Operations::check_database`](crate::operations::Operations::check_database) checks the setup.

mod activity;
mod backlogs;
mod check;
mod consumer_activity;
mod consumers;
mod delays;
mod events;
mod finding;
mod job_queues;
mod jobs;
mod known_names;
mod other_outboxes;
mod pause;
mod readers;
mod services;
mod status;
mod status_findings;
mod subscribers;
// `outbox-cli` and `outbox-console` share these functions with the runtime.
#[doc(hidden)]
pub mod text;

pub use activity::ActivityPoint;
pub use backlogs::ConsumerBacklog;
pub use check::{DatabaseCheck, TableSize};
pub use consumer_activity::ConsumerActivity;
pub use consumers::{ConsumerStatus, HandlerState, HandlerStatus, ParkedCounts};
pub use events::{EventCursor, EventDetails, EventFilter, EventPage, EventSummary, SearchLimit};
pub use finding::Finding;
pub use job_queues::{JobQueue, QueueKey};
pub use jobs::RateQueue;
pub use known_names::{KnownNames, NameKind};
pub use pause::Pause;
pub use readers::ReaderStatus;
pub use services::{
    AggregateHistory, ConsumerTotals, DeliveryState, EventDelivery, EventTotals, FoundBy,
    MissingEvent, ProblemKind, PublishState, Reconciliation, Repair, Services, Trace, TraceProblem,
    TraceStep, TracedCall, TracedSaga, UnreachableService,
};
#[cfg(feature = "contracts")]
pub use services::{ContractCheck, PayloadCounts};
pub use status::{CallCounts, InstanceStatus, RelayStatus, ShardStatus, Status};
pub use subscribers::SubscriberStatus;

pub use crate::store::RunningMessage;
