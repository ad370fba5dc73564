//! Work that outlasts a transaction: external calls, sagas, scheduled and recurring events, and idempotent requests.

pub(super) mod calls;
pub(super) mod new_calls;
pub(super) mod progress;
pub(super) mod queues;
pub(super) mod rates;
pub(super) mod recurring;
pub(super) mod requests;
pub(super) mod saga_row;
pub(super) mod saga_timeouts;
pub(super) mod sagas;
pub(super) mod schedule;
mod ticks;
mod unique;
