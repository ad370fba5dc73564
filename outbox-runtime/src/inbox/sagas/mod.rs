//! The timeouts of sagas. `task.rs` parks a message for each one that is due, and `timeout_gate.rs` lets it wait for
//! earlier events. `count.rs` reports the running sagas.

mod count;
mod task;
mod timeout_gate;

pub(crate) use self::count::SagaCountTask;
pub(crate) use self::task::SagaTask;
pub(crate) use self::timeout_gate::TimeoutGate;
