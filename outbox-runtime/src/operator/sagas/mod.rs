//! Lists and repairs sagas. `saga/mod.rs` exports the public items.

mod change;
mod read;
mod report;

pub(super) use change::ChangeSaga;
pub use change::SagaAction;
pub use read::Sagas;
pub use report::{HistoryEntry, SagaDetails, SagaInput, SagaReport, SagaSummary, ScheduledTimeout};

/// The error of [`Sagas`].
pub type SagasError = crate::operator::error::OperationError;
