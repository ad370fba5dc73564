//! Parked messages for operators: list, show, requeue and discard them.
//!
//! Start with [`Outbox::dead_letters`](crate::Outbox::dead_letters).
//!
//! The relay parks events that it could not publish, and consumers park messages that they could not handle. Both
//! use the same tables. [`DeadLetters`] reads and changes them. Messages can't be edited: a message is published
//! or handled as it was written, and an old version is upcast like any other.
//!
//! - [`list`](DeadLetters::list), [`count`](DeadLetters::count) and [`show`](DeadLetters::show) read.
//! - [`requeue`](DeadLetters::requeue) and [`discard`](DeadLetters::discard) change messages, chosen by id or by
//!   filter. Both need a [`Note`] with the operator and the reason. [`dry_run`](DeadLetters::dry_run) reports what
//!   they would do: it takes the same locks, makes the same checks, and changes nothing.
//!
//! [`Operations`](crate::operations::Operations) also groups the failed messages by their errors, previews a change of
//! many messages, and lists what operators have done.
//!
//! [`Outbox::forget_consumer`](crate::Outbox::forget_consumer) ends a consumer that was removed or renamed.
//!
//! A [`Run`] works in chunks. Each chunk is one transaction, which also writes the notes. If a run is interrupted,
//! finished chunks stay, and a second run does the rest.
//!
//! # Concurrent relays and consumers
//!
//! On PostgreSQL, a chunk locks its messages' shards and lanes in the same order as relays and consumers, so they can't
//! deadlock. If a consumer or another operator uses a lane, its messages are refused with [`Refusal::Locked`], without
//! waiting. On SQLite, the write transaction is the lock. If it is not free within 30 seconds, the call fails with
//! [`Error::Busy`](crate::Error::Busy).
//!
//! The relay holds no lock while it calls the broker. A message that it is retrying at that moment can be changed:
//!
//! - If you discard it, it may still be published.
//! - If you requeue it and the broker accepts it, it is published once. If the broker refuses it,
//!   that attempt is not counted, and the message is retried immediately.
//!
//! Dead messages are not affected, because they are not retried.

mod audit;
mod causes;
mod distinct_errors;
mod filter;
mod final_causes;
mod messages;
mod next_step;
mod preview;
mod report;
mod run;
mod search;

pub use super::note::Note;
pub use crate::store::{
    CauseId, FailedAttempt, OperatorAction, OperatorNote, ParkReason, ParkedContent, ParkedDetails,
    ParkedId, ParkedMessage, ParkedState,
};
pub use audit::{AuditEntry, AuditedAggregate, SettledCall};
pub use causes::{Cause, Causes};
pub use distinct_errors::ErrorCount;
pub use filter::ParkedFilter;
pub use final_causes::FinalCause;
pub use messages::{DeadLetters, MAX_COUNT, Page};
pub use next_step::NextStep;
pub use preview::Preview;
pub use report::{ChunkReport, Outcome, Refusal, RefusalCount, Target, Totals};
pub use run::{Run, Selection};

const READING: &str = "reading parked messages";

/// The error of [`DeadLetters`].
pub type DeadLetterError = crate::operator::error::OperationError;
