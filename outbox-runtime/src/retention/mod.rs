//! Deletes or archives finished rows by age, in small steps.
//!
//! An [`App`](crate::App) does it by default. Start with [`Retention`].
//!
//! In the outbox, only events below the positions of all shards are finished. Relays no longer need them. The inbox
//! keeps the keys of all parked messages, so that a requeue has no second effect.
//!
//! By default, an inbox key that does not contain the message id, such as `{event.order_id}`, stays forever. It expires
//! only if the program declares a lifetime with [`Retention::for_age`] or [`Retention::inbox`].
//!
//! A business key can be used again after its event was deleted. A message that is redelivered after its inbox key was
//! deleted is handled again. So keep inbox keys longer than your broker keeps messages, and events as long as their
//! business keys must be unique.
//
// `declared.rs` stores the retention of a service, `ages.rs` compares it with that of a process, and `passes.rs` applies it.
// `keys.rs` is its pass over the inbox. `operator/purge.rs` has the methods of `Cleaner` for operators.

mod ages;
mod cleaner;
mod declared;
mod keys;
mod options;
mod passes;

pub(crate) use ages::Ages;
pub use cleaner::Cleaner;
pub(crate) use declared::Declaration;
pub use options::{Keep, Removed, Retention};
pub(crate) use passes::CleanerPart;
