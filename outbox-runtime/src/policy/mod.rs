//! Rules about time, without I/O: when to try again, when events are a backlog, and when a schedule ticks.

pub(crate) mod backlog;
pub mod backoff;
pub(crate) mod circuit_breaker;
#[cfg(feature = "recurring")]
pub(crate) mod cron;
pub mod retry;
