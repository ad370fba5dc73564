//! Lists and repairs sagas. `saga/mod.rs` exports the public items.

mod change;
mod error;
mod read;
mod report;

pub use change::SagaAction;
pub use error::SagasError;
pub use read::Sagas;
pub use report::{HistoryEntry, SagaDetails, SagaInput, SagaReport, SagaSummary, ScheduledTimeout};
