//! The queries of operators and of the checks at startup. Only `republish.rs` adds events.

pub(super) mod activity;
pub(super) mod event_lookup;
pub(super) mod flow;
pub(crate) mod payloads;
pub(super) mod positions;
pub(super) mod queue_limits;
pub(super) mod republish;
pub(super) mod status;
mod tenants;
pub(super) mod waiting;
