//! Publishes events of the outbox again, for one consumer.
//!
//! A broker can lose messages: a stream or topic with limits removes them even if a slow consumer has not read them,
//! and a server can lose its disk. The outbox still has the events, until retention removes them.
//! [`Outbox::republish`](crate::Outbox::republish) adds them to the end of the outbox again, with headers that name
//! one consumer and its group. All other consumers skip them.
//!
//! # Events that were already handled
//!
//! The consumer recognises them by its inbox, as any duplicate. So a range can be generous, and an interrupted run
//! can be repeated. But retention removes old keys from the inbox, and an event that occurred before that may have
//! been handled without a trace. Such events are refused, and also those that an operator has
//! [discarded](crate::dead_letters), unless you call [`Republish::allow_repeated_effects`]. The consumer checks it again
//! when the event arrives, and makes it a dead letter.
//!
//! [`Republished::duplicates`] counts the events that the consumer skips. No option makes it handle them again. To
//! rebuild a read model, deploy a consumer with a new name and a new table, and republish the events for it.
//!
//! # Order
//!
//! The events keep their order, but arrive after newer events of their aggregates. A handler that depends on the order
//! sees it in [`Metadata::republished_for`](crate::Metadata::republished_for).
//!
//! An event is *passed* if the consumer lacks it, but has handled or parked a later event of its aggregate. A request
//! after its compensation is an example. [`Republished::passed`] counts them, and [`Republish::skip_passed`] leaves them
//! out. Don't use it for a handler with `gap = wait`, whose stream waits for them.

mod inbox;
mod plan;
mod report;
mod request;
mod run;

pub use report::Republished;
pub use request::RepublishRequest;
pub use run::Republish;

/// The error of a [`Republish`].
pub type RepublishError = crate::operator::error::OperationError;
