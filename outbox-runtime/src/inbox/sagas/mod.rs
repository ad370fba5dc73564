//! The timeouts of sagas. `task.rs` parks a message for each one that is due, and `backlog.rs` lets it wait for earlier
//! events.

mod backlog;
mod task;

pub(crate) use self::backlog::SagaBacklog;
pub(crate) use self::task::SagaTask;
