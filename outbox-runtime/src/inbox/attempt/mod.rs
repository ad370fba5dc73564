//! An attempt handles one message or a batch for one consumer, in one transaction. `steps.rs` has its steps:
//!
//! 1. **Reserve.** Insert the inbox rows, which show whether a message is a duplicate (`reserve.rs`). New ones pass
//!    `inbox/prechecks/`.
//! 2. **Call** each handler in this transaction, and cancel it at its timeout (`call.rs`).
//! 3. **Commit** the inbox rows, the handlers' changes and their events.
//! 4. **Record** the result in the spans, the log, the metrics and the circuit (`record.rs`).
//!
//! On a busy instance, `shared.rs` calls first, and reserves the key with a commit that other messages share.
//!
//! `facts.rs` collects what `inbox/plan.rs` needs. `batching.rs` sizes the batches, and `calls.rs` divides one into
//! calls. `loops.rs` finds handlers that trigger themselves. `early_commit.rs` repairs an attempt whose handler has committed its inbox row.

mod batching;
mod call;
mod calls;
mod early_commit;
mod facts;
mod loops;
mod record;
mod reserve;
mod running_handlers;
mod shared;
mod steps;

pub(crate) use self::reserve::Item;
pub(crate) use self::steps::Attempts;
