//! Counts what is in use. `admission/` decides with these counts.
//!
//! A handler needs a *slot* of its consumer (`slots.rs`) and a *permit* of all consumers, which stands for a connection
//! (`connections.rs`). `prefetch_limit.rs` limits the received messages.

mod batch_budget;
mod connections;
mod delivery_limit;
mod prefetch_limit;
mod slots;

pub(crate) use self::batch_budget::{BatchBudget, BatchRoom};
pub(crate) use self::connections::{Connections, MAX_TRANSACTION_AGE, Permit, count_down};
pub(crate) use self::delivery_limit::HandlerDelay;
pub(crate) use self::prefetch_limit::{PrefetchLimit, PrefetchSlot};
pub(crate) use self::slots::{AllSlots, Slot, Slots};
