//! The inbox: a consumer handles each message once, even if the broker redelivers it.
//!
//! An [`App`](crate::App) runs the consumers. Start with [`ConsumerOptions`].
//!
//! # The parts
//!
//! [`Consumer`] registers the handlers of the program, and starts an engine (`engine.rs`) that connects these parts.
//! Each imports only from those below it. All share the context (`context.rs`), with the gates that stop a consumer
//! while an operator has paused it (`pause_gates.rs`).
//!
//! | folder | job |
//! |---|---|
//! | `waiting/` | lets a request wait for a consumer; it needs no engine |
//! | `delays.rs` | stores how long messages wait, for operators |
//! | `sagas/` | parks a message for each timeout of a saga that is due |
//! | `retry/` | retries parked messages |
//! | `subscription/` | receives messages while the instance has its lease |
//! | `pipeline/` | takes a message from its delivery to its acknowledgement |
//! | `external_calls/` | makes the call that a handler needs before it runs |
//! | `attempt/` | one transaction: reserve the key, call the handler, commit, record the result |
//! | `sharing/` | loads and commits for many attempts together |
//! | `prechecks/` | all checks between a new key and the user's code |
//! | `admission/` | decides whether a message runs, waits or is parked |
//! | `parking/` | stores a message that can't be handled now, and decides when it is retried |
//! | `sequence/` | checks whether a message is late, early or expired |
//! | `incidents/` | notices that the database or the broker has lost something |
//! | `limits/` | counts the messages, handlers and connections in use |
//! | `handlers/` | the handlers of this program, and the consumers of all programs |
//! | `load.rs` | measures which consumers are busy, and which have a backlog |
//! | `combined_step.rs` | lets tasks share a statement |
//! | `source.rs` | tells the other parts what the kind of broker can do |
//!
//! To follow a message, read `pipeline/dispatch.rs` and `attempt/steps.rs`. To find out why one waits, read
//! `admission/decision.rs`. Only `typed.rs` and the public entry points know the type of the database.
//!
//! Futures are boxed if they are rarely needed or passed to another async function. Otherwise, each level would
//! contain and copy them for each message.

mod admission;
mod attempt;
mod combined_step;
mod consumer;
mod context;
mod counters;
mod delays;
mod effect;
mod engine;
mod error;
mod external_calls;
mod failure;
#[cfg(test)]
mod fixtures;
mod handlers;
mod incidents;
mod keys;
mod limits;
mod load;
mod observed_ack;
mod options;
mod parking;
mod part;
mod pause_gates;
mod pipeline;
mod prechecks;
mod retry;
mod running;
mod sagas;
#[cfg(feature = "sequences")]
mod sequence;
mod sharing;
mod source;
mod subscription;
mod typed;
mod waiting;

pub use crate::handler::States;
pub use crate::store::WaitOutcome;
pub use consumer::Consumer;
pub use counters::ConsumerCounts;
pub use error::ConsumerError;
pub(crate) use handlers::{Handlers, Selection, resolve_names};
pub use options::{ConsumerOptions, OnUnhandled};
pub(crate) use part::ConsumerPart;
#[cfg(feature = "sequences")]
pub(crate) use sequence::check_sequence_table;
pub(crate) use source::Source;
pub(crate) use subscription::{Announcement, SUBSCRIPTION, read_consumer_list, register_program};
pub(crate) use typed::TypedOutbox;
pub use waiting::TrackedEvents;
pub(crate) use waiting::{awaited, linked_handlers};
