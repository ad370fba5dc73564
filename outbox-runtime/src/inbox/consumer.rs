use std::fmt;
use std::future::Future;
use std::sync::{Arc, Mutex};

use tokio::sync::{Notify, OnceCell};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use super::context::Context;
use super::counters::{ConsumerCounts, Counters};
use super::engine::Engine;
use super::error::ConsumerError;
use super::handlers::{Handlers, KnownConsumers, Selection};
use super::options::ConsumerOptions;
use super::pause_gates::PauseGates;
use super::subscription::{SubscriptionLag, announce, report_subscribed};
use crate::broker::Subscriber;
use crate::error::error_text;
use crate::error::problem::Problem;
use crate::handler::{HandlerRegistration, States};
use crate::health::HealthHandle;
use crate::store::{Backend, ConsumerList};
use crate::unit_of_work::Outbox;

/// The health key of the registration of the consumers.
const REGISTRATION: &str = "registration of the consumers";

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
/// aggregate for all of them, and its partition once the broker's prefetch is full. If messages of five aggregates fail
/// one after another, their consumer is paused until a probe succeeds.
///
/// Programs and releases with different handlers can run side by side. A consumer parks the messages of a handler that
/// only another program has, and that program handles them.
///
/// [`App`](crate::app::App) runs a consumer. Use this type to run consumers without a relay.
///
/// ```no_run
/// # use outbox_runtime::prelude::*;
/// # use outbox_runtime::{broker::InProcessBroker, inbox::Consumer};
/// # #[cfg(feature = "sqlite")]
/// # async fn example(outbox: Outbox<sqlx::Sqlite>, broker: InProcessBroker) -> Result<(), Box<dyn std::error::Error>> {
/// let consumer = Consumer::new(outbox, broker);
/// consumer.run_until(outbox_runtime::app::shutdown_signal()).await?;
/// println!("{:?}", consumer.counts());
/// # Ok(())
/// # }
/// ```
pub struct Consumer<DB: Backend> {
    outbox: Outbox<DB>,
    subscriber: Arc<dyn Subscriber>,
    states: Arc<States>,
    selection: Selection,
    /// Whether an app has already logged the warnings about the handlers.
    is_part_of_app: bool,
    /// The release for which this program stands in a test.
    release: Option<String>,
    options: ConsumerOptions,
    counters: Counters,
    health: HealthHandle,
    lag: SubscriptionLag,
}

impl<DB: Backend> Consumer<DB> {
    /// Creates a consumer for all handlers in the program, with the default options.
    pub fn new(outbox: Outbox<DB>, subscriber: impl Subscriber + 'static) -> Self {
        Self {
            counters: Counters::new(outbox.inner.metrics().clone()),
            outbox,
            subscriber: Arc::new(subscriber),
            states: Arc::default(),
            selection: Box::new(|_| true),
            is_part_of_app: false,
            release: None,
            options: ConsumerOptions::default(),
            health: HealthHandle::default(),
            lag: SubscriptionLag::new(),
        }
    }

    /// Sets the states for the handlers.
    #[must_use]
    pub fn with_states(mut self, states: States) -> Self {
        self.states = Arc::new(states);
        self
    }

    /// Runs only the consumers for whose name `wanted` returns `true`. Default: all.
    #[must_use]
    pub fn select_consumers(
        mut self,
        wanted: impl Fn(&str) -> bool + Send + Sync + 'static,
    ) -> Self {
        self.selection = Box::new(move |handler: &HandlerRegistration| wanted(handler.consumer));
        self
    }

    /// Runs the handlers that an app has selected and checked.
    pub(crate) fn with_selection(mut self, selection: Selection) -> Self {
        (self.selection, self.is_part_of_app) = (selection, true);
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
        self.release = Some(release.to_owned());
        self.selection = Box::new(move |handler: &HandlerRegistration| wanted(handler.function));
        self
    }

    /// Sets the options.
    #[must_use]
    pub fn with_options(mut self, options: ConsumerOptions) -> Self {
        self.options = options.within_limits();
        self
    }

    /// Sets the handle to which the consumer reports its health. Default: a new one.
    #[must_use]
    pub fn with_health(mut self, health: HealthHandle) -> Self {
        self.health = health;
        self
    }

    /// The counters since its start.
    pub fn counts(&self) -> ConsumerCounts {
        self.counters.counts()
    }

    /// A handle to its health.
    pub fn health(&self) -> HealthHandle {
        self.health.clone()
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
        let stop = CancellationToken::new();
        let mut run = DB::run_compiled_consumer(self, stop.clone());
        tokio::select! {
            result = &mut run => return result,
            () = shutdown => stop.cancel(),
        }
        run.await
    }

    /// Runs the consumer until `stop` is cancelled.
    pub(crate) async fn run(&self, stop: CancellationToken) -> Result<(), ConsumerError> {
        tokio::select! {
            result = self.run_unwatched(stop) => result,
            () = self.outbox.inner.watch_connections_later(self.options.lease / 6) => Ok(()),
        }
    }

    async fn run_unwatched(&self, stop: CancellationToken) -> Result<(), ConsumerError> {
        self.options
            .check()
            .map_err(|error| ConsumerError::Startup(vec![Problem::new(error.to_string())]))?;
        let group = self.options.group_of(self.outbox.service());
        let handlers = Handlers::<DB>::collect(group, &self.selection, &self.states)
            .map_err(ConsumerError::Startup)?;
        if handlers.is_empty() {
            info!("the program has no handlers, so the consumer does nothing");
            report_subscribed(&self.health);
            stop.cancelled().await;
            return Ok(());
        }
        if !self.is_part_of_app {
            handlers.warn_about_keys();
        }
        let Some((handlers, list)) = self.register(&handlers, &stop).await? else {
            return Ok(());
        };
        if let Some(broker) = self.subscriber.__group_storage().in_process() {
            broker.add_inbox(group);
        }
        let context = self.context(handlers, &list, stop);
        let engine = Engine::start(context, &self.subscriber, &self.lag, &list);
        // The future is large.
        Box::pin(engine.run(&list)).await
    }

    /// Registers the handlers, and waits until the other instances know them. If the database is down, it tries again.
    /// Returns `None` if the consumer was stopped before.
    async fn register(
        &self,
        handlers: &Handlers<DB>,
        stop: &CancellationToken,
    ) -> Result<Option<(Handlers<DB>, ConsumerList)>, ConsumerError> {
        let mut failures = 0;
        loop {
            let registered = async {
                self.outbox.check_migrations().await?;
                #[cfg(feature = "sequences")]
                super::check_sequence_table(&self.outbox, handlers).await?;
                announce(&self.outbox, handlers).await
            };
            let registered = self
                .outbox
                .inner
                .unless_lost("registering the consumers", registered);
            let error = match stop.run_until_cancelled(registered).await {
                None => return Ok(None),
                Some(Ok(registered)) => {
                    self.health.recover(REGISTRATION);
                    return Ok(Some(registered));
                }
                Some(Err(error)) => error,
            };
            let reason = error_text::of_error(&error);
            if !error.is_transient() {
                return Err(ConsumerError::Startup(vec![Problem::new(reason)]));
            }
            failures += 1;
            warn!(reason, failures, "can't register the consumers; retrying");
            self.health.degrade(REGISTRATION, reason);
            let wait = sleep(self.options.database_backoff(failures));
            if stop.run_until_cancelled(wait).await.is_none() {
                return Ok(None);
            }
        }
    }

    fn context(
        &self,
        handlers: Handlers<DB>,
        list: &ConsumerList,
        stop: CancellationToken,
    ) -> Context<DB> {
        Context {
            outbox: self.outbox.clone(),
            options: self.options.clone().with_stored_names(&handlers.names),
            health: self.health.clone(),
            counters: self.counters.with_names(&handlers.names),
            states: Arc::clone(&self.states),
            consumers: Mutex::new(Arc::new(KnownConsumers::new(list, &handlers.keys()))),
            gates: PauseGates::new(&handlers.consumer_names(), list),
            handlers,
            release: OnceCell::new_with(self.release.clone()),
            parked: Notify::new(),
            stop,
        }
    }
}

impl<DB: Backend> fmt::Debug for Consumer<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Consumer")
            .field("outbox", &self.outbox)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}
