//! When to try again: rules without I/O that the relay and the inbox share.

pub mod backoff;
pub(crate) mod circuit_breaker;
pub mod retry;
