//! Sagas: long-running processes over several messages. Start with [`#[saga]`](macro@crate::saga).
//!
//! The methods of a saga use [`SagaContext`]. Operators use [`Sagas`].
//
// - `definition.rs` has the traits that the macro implements.
// - `step.rs` calls a method and changes the saga's row in memory. It has no I/O, so `SagaTest` runs the same code.
// - `handlers.rs` makes the methods handlers of the inbox. `locked.rs` has their statements, and `messages.rs`
//   their inbox keys.
// - `lane_order.rs` puts a timeout behind the events from before its deadline, and `raised.rs` checks raised events.
// - `operations.rs` and `report.rs` are for operators, and `startup.rs` warns about sagas that can't continue.

mod context;
pub(crate) mod definition;
pub(crate) mod handlers;
mod lane_order;
mod locked;
pub(crate) mod messages;
mod operations;
mod raised;
mod report;
pub(crate) mod startup;
pub(crate) mod step;

pub use crate::store::{SagaFilter, SagaStatus};
pub use context::SagaContext;
pub use definition::{Next, Saga, SagaState, Timeout};
pub use operations::{SagaAction, Sagas, SagasError};
pub use report::{
    HistoryEntry, SagaCount, SagaDetails, SagaInput, SagaReport, SagaSummary, ScheduledTimeout,
};
