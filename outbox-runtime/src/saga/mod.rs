//! Sagas: long-running processes over several messages. Start with [`#[saga]`](macro@crate::saga).
//!
//! The methods of a saga use [`SagaContext`]. Operators use [`Sagas`].
//
// - `definition.rs` has the traits that the macro implements.
// - `methods.rs` selects the methods for a message.
// - `step.rs` calls a method and changes the saga's row in memory. It has no I/O, so `SagaTest` runs the same code.
// - `handlers.rs` makes the methods handlers of the inbox. `locked.rs` has their statements, and `messages.rs`
//   their inbox keys.
// - `lane_order.rs` puts a timeout behind the events from before its deadline, and `raised.rs` checks raised events.
// - `counts.rs` counts the running sagas, and `startup.rs` warns about those that can't continue.
// - `operator/sagas/` has the items for operators.

mod context;
pub(crate) mod counts;
pub(crate) mod definition;
pub(crate) mod handlers;
mod lane_order;
pub(crate) mod locked;
pub(crate) mod messages;
pub(crate) mod methods;
pub(crate) mod raised;
pub(crate) mod startup;
pub(crate) mod step;

pub use crate::operator::sagas::{
    HistoryEntry, SagaAction, SagaDetails, SagaInput, SagaReport, SagaSummary, Sagas, SagasError,
    ScheduledTimeout,
};
pub use crate::store::{SagaFilter, SagaStatus};
pub use context::SagaContext;
pub use counts::SagaCount;
pub use definition::{Next, Saga, SagaState, Timeout};
