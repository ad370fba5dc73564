//! The timeouts of sagas. `task.rs` parks a message for each one that is due, and `backlog.rs` lets it wait for earlier
//! events. `count.rs` reports the running sagas.

mod backlog;
mod count;
mod task;

pub(crate) use self::backlog::SagaBacklog;
pub(crate) use self::count::SagaCountTask;
pub(crate) use self::task::SagaTask;
