//! The inbox: a consumer handles each message once, even if the broker redelivers it.
//!
//! An [`App`](crate::App) runs the consumers. Start with [`ConsumerOptions`].
//!
//! Each message has its effect once per consumer, even if it is redelivered. Messages of one aggregate are handled one
//! after another, those of different aggregates at the same time. A message is acknowledged after each of its consumers
//! has committed or parked it.
//!
//! If a handler fails, its transaction is rolled back, and the message is parked: it is stored in the database and
//! retried from there. Later messages of its aggregate wait behind it, and all others continue. After the last
//! attempt, the message is a dead letter, which waits for an operator and degrades the health. See
//! [`RetryPolicy`](crate::retry::RetryPolicy).
//!
//! While a handler hangs or fails, the other consumers of the program usually continue. One that hangs delays its
//! aggregate for all of them, and its partition once the broker's prefetch is full. If new messages of five aggregates
//! fail with transient errors one after another, their consumer's circuit opens until a probe succeeds.
//!
//! Programs and releases with different handlers can run side by side. A consumer parks the messages of a handler that
//! only another program has, and that program handles them.
//!
//! # The parts
//!
//! `part.rs` registers the handlers of the program, and starts an engine (`engine.rs`) that connects these parts.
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
//! | `plan.rs` | chooses the way of a message: alone, one of the shortcuts, or parked |
//! | `parking/` | stores a message that can't be handled now, and decides when it is retried |
//! | `sequence/` | checks whether a message is late, early or expired |
//! | `incidents/` | notices that the database or the broker has lost something |
//! | `limits/` | counts the messages, handlers and connections in use |
//! | `handlers/` | the handlers of this program, and the consumers of all programs |
//! | `load.rs` | measures which consumers are busy, and which have a backlog |
//! | `combined_step.rs` | lets tasks share a statement |
//! | `source.rs` | tells the other parts what the kind of broker can do |
//!
//! To follow a message, read `plan.rs`, `pipeline/dispatch.rs` and `attempt/steps.rs`. To find out why one waits, read
//! `admission/decision.rs`. Only `typed.rs` and the public entry points know the type of the database.
//!
//! Futures are boxed if they are rarely needed or passed to another async function. Otherwise, each level would
//! contain and copy them for each message.

mod admission;
mod attempt;
mod combined_step;
#[cfg(feature = "fault-points")]
mod consumer;
mod context;
mod counters;
mod delays;
mod effect;
mod engine;
#[cfg_attr(
    not(feature = "fault-points"),
    allow(unreachable_pub, reason = "only our tests name its error")
)]
mod error;
pub(crate) mod external_calls;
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
mod plan;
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

pub use crate::store::WaitOutcome;
pub use counters::ConsumerCounts;
pub(crate) use handlers::{Handlers, Selection, resolve_names};
pub use options::{ConsumerOptions, OnUnhandled};
pub(crate) use part::ConsumerPart;
pub(crate) use source::Source;
pub(crate) use subscription::{Announcement, SUBSCRIPTION, read_consumer_list, register_program};
pub(crate) use typed::TypedOutbox;
pub use waiting::TrackedEvents;
pub(crate) use waiting::{awaited, linked_handlers};

// For our tests.
#[cfg(feature = "fault-points")]
#[doc(hidden)]
pub use {crate::handler::States, consumer::Consumer, error::ConsumerError};
