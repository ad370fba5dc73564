use std::fmt;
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

/// Runs the handlers of the program without an [`App`](crate::app::App), for our tests.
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

    /// Stands for a release that has only the handler functions for whose path `wanted` returns `true`.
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
