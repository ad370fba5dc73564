//! Rules about time, without I/O: when to try again, and when a schedule ticks.

pub mod backoff;
pub(crate) mod circuit_breaker;
#[cfg(feature = "recurring")]
pub(crate) mod cron;
pub mod retry;
