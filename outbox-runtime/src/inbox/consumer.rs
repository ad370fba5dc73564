use std::fmt;
use std::future::Future;
use std::marker::PhantomData;
use std::sync::Arc;

use super::counters::ConsumerCounts;
use super::error::ConsumerError;
use super::options::ConsumerOptions;
use super::part::ConsumerPart;
use crate::broker::Subscriber;
use crate::handler::{HandlerRegistration, States};
use crate::health::HealthHandle;
use crate::store::Backend;
use crate::task::run_until;
use crate::unit_of_work::Outbox;

/// Receives messages from a broker and runs the program's handlers.
///
/// Each message has its effect once per consumer, even if it is redelivered. Messages of one aggregate are handled one
/// after another, those of different aggregates at the same time. A message is acknowledged after each of its consumers
/// has committed or parked it.
///
/// If a handler fails, its transaction is rolled back, and the message is parked: it is stored in the database and
/// retried from there. Later messages of its aggregate wait behind it, and all others continue. After the last
/// attempt, the message is a dead letter, which waits for an operator and degrades the health. See
/// [`RetryPolicy`](crate::retry::RetryPolicy).
///
/// While a handler hangs or fails, the other consumers of the program usually continue. One that hangs delays its
/// aggregate for all of them, and its partition once the broker's prefetch is full. If new messages of five aggregates
/// fail with transient errors one after another, their consumer's circuit opens until a probe succeeds.
///
/// Programs and releases with different handlers can run side by side. A consumer parks the messages of a handler that
/// only another program has, and that program handles them.
///
/// [`App`](crate::app::App) runs a consumer. Use this type to run consumers without a relay.
///
/// ```no_run
/// # use outbox_runtime::prelude::*;
/// # use outbox_runtime::{broker::InProcessBroker, inbox::Consumer};
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(outbox: Outbox<sqlx::Sqlite>, broker: InProcessBroker) -> Result<(), Box<dyn std::error::Error>> {
/// let consumer = Consumer::new(outbox, broker);
/// consumer.run_until(outbox_runtime::app::shutdown_signal()).await?;
/// println!("{:?}", consumer.counts());
/// # Ok(())
/// # }
/// ```
pub struct Consumer<DB: Backend> {
    part: ConsumerPart,
    database: PhantomData<fn() -> DB>,
}

impl<DB: Backend> Consumer<DB> {
    /// Creates a consumer for all handlers in the program, with the default options.
    pub fn new(outbox: Outbox<DB>, subscriber: impl Subscriber + 'static) -> Self {
        Self {
            part: ConsumerPart::new(Arc::new(outbox), Arc::new(subscriber)),
            database: PhantomData,
        }
    }

    /// Sets the states for the handlers.
    #[must_use]
    pub fn with_states(mut self, states: States) -> Self {
        self.part.states = Arc::new(states);
        self
    }

    /// Runs only the consumers for whose name `wanted` returns `true`. Default: all.
    #[must_use]
    pub fn select_consumers(
        mut self,
        wanted: impl Fn(&str) -> bool + Send + Sync + 'static,
    ) -> Self {
        self.part.selection =
            Box::new(move |handler: &HandlerRegistration| wanted(handler.consumer));
        self
    }

    /// For tests: stands for a release that has only the handler functions for whose path `wanted` returns `true`.
    #[doc(hidden)]
    #[must_use]
    pub fn as_release(
        mut self,
        release: &str,
        wanted: impl Fn(&str) -> bool + Send + Sync + 'static,
    ) -> Self {
        self.part.release = Some(release.to_owned());
        self.part.selection =
            Box::new(move |handler: &HandlerRegistration| wanted(handler.function));
        self
    }

    /// Sets the options.
    #[must_use]
    pub fn with_options(mut self, options: ConsumerOptions) -> Self {
        self.part.options = options;
        self
    }

    /// Sets the handle to which the consumer reports its health. Default: a new one.
    #[must_use]
    pub fn with_health(mut self, health: HealthHandle) -> Self {
        self.part.health = health;
        self
    }

    /// The counters since its start.
    pub fn counts(&self) -> ConsumerCounts {
        self.part.counts()
    }

    /// A handle to its health.
    pub fn health(&self) -> HealthHandle {
        self.part.health.clone()
    }

    /// Runs the consumer until `shutdown` resolves. Then it finishes the messages in progress. The broker redelivers
    /// the others.
    ///
    /// If the broker or the database is down, the health is degraded and the consumer tries again.
    ///
    /// # Errors
    /// [`ConsumerError::Startup`] if the options or the handlers are invalid, if tables are missing, or if the tables
    /// belong to the consumers of another service. [`ConsumerError::Deadline`] if handlers do not finish within
    /// [`ConsumerOptions::shutdown_deadline`].
    ///
    /// # Cancel safety
    /// Cancelling it cancels all handlers. Their transactions are rolled back, and their messages are redelivered.
    pub async fn run_until(
        &self,
        shutdown: impl Future<Output = ()> + Send,
    ) -> Result<(), ConsumerError> {
        run_until(shutdown, |stop| self.part.run(stop)).await
    }
}

impl<DB: Backend> fmt::Debug for Consumer<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Consumer")
            .field("outbox", self.part.typed.untyped())
            .field("options", &self.part.options)
            .finish_non_exhaustive()
    }
}
