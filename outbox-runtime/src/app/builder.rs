use std::collections::BTreeSet;
use std::fmt;
use std::future::Future;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use super::broker_check::CheckedBroker;
use super::debezium;
use super::error::AppError;
use super::running::{APP, AppParts, RunningApp};
#[cfg(feature = "metrics")]
use super::sampling::{self, Sampler};
use super::signal::shutdown_signal;
use super::unused::warn_about_unused;
use super::{checks, table_check};
use crate::broker::{Broker, Publisher, Subscriber};
use crate::domain::Aggregate;
use crate::error::error_text::NO_PREPARED_STATEMENTS;
use crate::error::problem::Problem;
use crate::handler::{HandlerRegistration, States};
use crate::health::HealthHandle;
use crate::inbox::{Consumer, ConsumerOptions, Handlers, Selection, register_program};
use crate::relay::{Relay, RelayOptions};
use crate::retention::{Cleaner, Retention};
use crate::saga::startup::warn_about_sagas;
use crate::store::{Backend, Error};
use crate::telemetry::metrics;
use crate::unit_of_work::Outbox;

const DEFAULT_SHUTDOWN_DEADLINE: Duration = Duration::from_secs(30);
const DEFAULT_RETENTION_AGE: Duration = Duration::from_secs(30 * 24 * 3_600);
/// Each run executes some statements, even if there is nothing to remove.
const DEFAULT_RETENTION_INTERVAL: Duration = Duration::from_secs(3_600);

/// The result of [`Handlers::collect`].
type CollectedHandlers<DB> = Result<Handlers<DB>, Vec<Problem>>;

/// Runs the relay, the consumers and the retention of a service.
///
/// At startup, it finds all handlers in the program and checks the program and its database. Then it runs until
/// SIGINT or SIGTERM. It restarts parts that fail, and waits for a broker that is down. [`health`](Self::health)
/// reports such problems. The relay starts after the consumers are subscribed.
///
/// ```no_run
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::{app::App, broker::InProcessBroker};
///
/// #[derive(Clone)]
/// struct Limits { per_order: u32 }
///
/// # #[cfg(feature = "sqlite")]
/// # async fn example() -> Result<(), Box<dyn std::error::Error>> {
/// let outbox = Outbox::new("shop", sqlx::SqlitePool::connect("sqlite:shop.db").await?);
/// outbox.migrate().await?;
/// App::new(outbox)
///     .broker(InProcessBroker::new())
///     .state(Limits { per_order: 10 })
///     .run()
///     .await?;
/// # Ok(())
/// # }
/// ```
pub struct App<DB: Backend> {
    outbox: Outbox<DB>,
    publisher: Option<Arc<dyn Publisher>>,
    debezium_slot: Option<String>,
    subscriber: Option<Arc<dyn Subscriber>>,
    with_relay: bool,
    with_consumers: bool,
    relay_options: RelayOptions,
    consumer_options: ConsumerOptions,
    retention: Option<Retention>,
    has_default_retention: bool,
    states: States,
    selection: Selection,
    unchecked_tables: BTreeSet<&'static str>,
    deadline: Duration,
    health: HealthHandle,
    #[cfg(feature = "metrics")]
    metrics_interval: Option<Duration>,
}

impl<DB: Backend> App<DB> {
    /// Creates an app for the service of this outbox.
    pub fn new(outbox: Outbox<DB>) -> Self {
        let health = HealthHandle::new();
        health.make_unready(APP, "the app has not started yet");
        Self {
            outbox,
            publisher: None,
            debezium_slot: None,
            subscriber: None,
            with_relay: true,
            with_consumers: true,
            relay_options: RelayOptions::default(),
            consumer_options: ConsumerOptions::default(),
            retention: Some(
                Retention::for_age(DEFAULT_RETENTION_AGE).interval(DEFAULT_RETENTION_INTERVAL),
            ),
            has_default_retention: true,
            states: States::default(),
            selection: Box::new(|_| true),
            unchecked_tables: BTreeSet::new(),
            deadline: DEFAULT_SHUTDOWN_DEADLINE,
            health,
            #[cfg(feature = "metrics")]
            metrics_interval: Some(sampling::INTERVAL),
        }
    }

    /// Sets the broker for the relay and the consumers.
    #[must_use]
    pub fn broker(mut self, broker: impl Broker + 'static) -> Self {
        let broker = Arc::new(broker);
        self.publisher = Some(Arc::clone(&broker) as Arc<dyn Publisher>);
        self.subscriber = Some(broker);
        self
    }

    /// Sets the broker to which the relay publishes.
    #[must_use]
    pub fn publisher(mut self, publisher: impl Publisher + 'static) -> Self {
        self.publisher = Some(Arc::new(publisher));
        self
    }

    /// Lets Debezium publish the events, from this logical replication slot of PostgreSQL.
    ///
    /// The relay still moves scheduled events into the outbox. An event counts as published when Debezium has
    /// confirmed it to the slot. The slot and a publication must exist when the app starts. SQLite is not
    /// supported. A [`broker`](Self::broker) is then used only by the consumers.
    #[must_use]
    pub fn published_by_debezium(mut self, slot: impl Into<String>) -> Self {
        self.debezium_slot = Some(slot.into());
        self
    }

    /// Sets the broker from which the consumers receive messages.
    #[must_use]
    pub fn subscriber(mut self, subscriber: impl Subscriber + 'static) -> Self {
        self.subscriber = Some(Arc::new(subscriber));
        self
    }

    /// Runs no relay. Another process must publish the events.
    #[must_use]
    pub fn without_relay(mut self) -> Self {
        self.with_relay = false;
        self
    }

    /// Runs no handlers. Another process must handle the messages.
    #[must_use]
    pub fn without_consumers(mut self) -> Self {
        self.with_consumers = false;
        self
    }

    /// Sets the options of the relay.
    #[must_use]
    pub fn relay_options(mut self, options: RelayOptions) -> Self {
        self.relay_options = options;
        self
    }

    /// Sets the options of the consumers.
    #[must_use]
    pub fn consumer_options(mut self, options: ConsumerOptions) -> Self {
        self.consumer_options = options.within_limits();
        self
    }

    /// Sets which finished rows to delete or archive. Default: published events, journal entries, inbox keys and
    /// keys of requests after 30 days, or none in a database that was upgraded from version 0.1.0.
    ///
    /// One instance of the service at a time does the work, even one without a relay or consumers. So use the same
    /// retention in all processes of a service. To keep all rows, call [`keep_everything`](Self::keep_everything).
    #[must_use]
    pub fn retention(mut self, retention: Retention) -> Self {
        (self.retention, self.has_default_retention) = (Some(retention), false);
        self
    }

    /// Turns retention off. The outbox and inbox tables then grow until you delete rows yourself.
    #[must_use]
    pub fn keep_everything(mut self) -> Self {
        self.retention = None;
        self
    }

    /// Sets the state that handlers with an argument `State<T>` receive.
    #[must_use]
    pub fn state<T: Clone + Send + Sync + 'static>(mut self, state: T) -> Self {
        self.states.insert(state);
        self
    }

    /// Runs only the consumers for whose name `wanted` returns `true`. Default: all. Use it if the program contains
    /// the handlers of several services.
    #[must_use]
    pub fn select_consumers(
        mut self,
        wanted: impl Fn(&str) -> bool + Send + Sync + 'static,
    ) -> Self {
        self.selection = Box::new(move |handler: &HandlerRegistration| wanted(handler.consumer));
        self
    }

    /// Skips the startup check of the table of `A`. Use it if the table is in the database of another service.
    #[must_use]
    pub fn without_table_check<A: Aggregate>(mut self) -> Self {
        self.unchecked_tables.insert(A::TYPE);
        self
    }

    /// Sets the time limit for a graceful shutdown. Default: 30 s.
    ///
    /// Handlers get three quarters of it. The rest is for storing the relay's positions and releasing leases.
    #[must_use]
    pub fn shutdown_deadline(mut self, deadline: Duration) -> Self {
        self.deadline = deadline;
        self
    }

    /// Sets the interval for metrics that are sampled from the database, such as the number of parked messages.
    /// Default: 15 s. Minimum: 100 ms. `None` turns them off. See [`telemetry::metrics`](crate::telemetry::metrics).
    #[cfg(feature = "metrics")]
    #[must_use]
    pub fn metrics_interval(mut self, interval: Option<Duration>) -> Self {
        self.metrics_interval = interval.map(|interval| interval.max(Duration::from_millis(100)));
        self
    }

    /// Sets the time after which an unfinished database task of the runtime makes the
    /// [`Liveness`](crate::health::Liveness) fail. Default: 5 minutes.
    #[must_use]
    pub fn stuck_after(self, limit: Duration) -> Self {
        self.health.stuck_after(limit);
        self
    }

    /// For the test kit: runs the app with a broker in this process. Also returns its outbox.
    #[cfg(feature = "testing")]
    pub(crate) fn for_tests(mut self, broker: impl Broker + 'static) -> (Outbox<DB>, Self) {
        (self.with_relay, self.debezium_slot) = (true, None);
        #[cfg(feature = "postgres-wal")]
        self.relay_options.wal.take();
        self.consumer_options = self.consumer_options.for_tests();
        (self.outbox.clone(), self.broker(broker))
    }

    /// A handle to the app's health, readiness and liveness.
    pub fn health(&self) -> HealthHandle {
        self.health.clone()
    }

    /// Runs the app until the process receives SIGINT (Ctrl-C) or SIGTERM, then shuts it down
    /// gracefully.
    ///
    /// To run a web server in the same process, see [`shutdown_signal`].
    ///
    /// # Errors
    /// The errors of [`start`](Self::start) and [`RunningApp::shutdown`]. Return them from `main`, so that the
    /// program exits with a non-zero code.
    ///
    /// # Cancel safety
    /// Cancelling it cancels all work immediately, like a crash.
    pub async fn run(self) -> Result<(), AppError> {
        self.run_until(shutdown_signal()).await
    }

    /// Runs the app until `shutdown` resolves, then shuts it down gracefully. Use it in tests and in programs that
    /// do not stop on a signal. Services use [`run`](Self::run).
    ///
    /// If `shutdown` resolves during the startup checks, the app does not start.
    ///
    /// # Errors
    /// The errors of [`start`](Self::start) and [`RunningApp::shutdown`].
    ///
    /// # Cancel safety
    /// Cancelling it cancels all work immediately, like a crash.
    pub async fn run_until(
        self,
        shutdown: impl Future<Output = ()> + Send,
    ) -> Result<(), AppError> {
        let mut shutdown = pin!(shutdown);
        let running = tokio::select! {
            biased;
            started = self.start() => started?,
            () = &mut shutdown => return Ok(()),
        };
        shutdown.await;
        running.shutdown().await
    }

    /// Checks the program and its database, and starts the relay and the consumers.
    ///
    /// If it fails, all problems are logged at level ERROR and reported in health and readiness. The liveness fails,
    /// too, so that an orchestrator restarts a program that ignores the error.
    ///
    /// # Errors
    /// [`AppError::Startup`] with all problems, such as a missing broker, state, table, column or migration.
    /// [`AppError::Database`] if the database can't be read.
    ///
    /// # Cancel safety
    /// If it is cancelled, the app does not start.
    pub async fn start(self) -> Result<RunningApp, AppError> {
        let health = self.health.clone();
        let started = DB::start_compiled_app(self).await;
        if let Err(error) = &started {
            let reasons = error.reasons();
            for reason in &reasons {
                tracing::error!("{reason}");
            }
            health.fail_start(reasons);
            health.make_ready(APP);
        }
        started
    }

    pub(crate) async fn check_and_start(mut self) -> Result<RunningApp, AppError> {
        let group = self.consumer_options.group_of(self.outbox.service());
        let mut handlers = Handlers::<DB>::collect(group, &self.selection, &self.states);
        // Without consumers, the tables can belong to another group.
        let group = self.is_consuming(&handlers).then_some(group);
        let problems = self.check(&handlers, group).await?;
        if !problems.is_empty() {
            return Err(AppError::Startup(problems));
        }
        if let (Some(_), Ok(handlers)) = (group, &mut handlers) {
            handlers.warn_about_keys();
            // After all checks, because a program that can't start must not register its handlers. With a stricter
            // isolation level, two instances can conflict.
            let outbox = &self.outbox;
            let registered = outbox.retry(|| register_program(outbox, handlers)).await;
            *handlers = registered.map_err(|error| match error {
                Error::OtherService { .. }
                | Error::RenamedHandler { .. }
                | Error::ConsumerNameInUse { .. } => AppError::of_problem(error),
                error => AppError::Database(error),
            })?;
        }
        warn_about_unused();
        checks::warn_about_unknown_events(&self.outbox)
            .await
            .map_err(AppError::Database)?;
        warn_about_sagas(&self.outbox)
            .await
            .map_err(AppError::Database)?;
        // The programs of format 1 rely on inbox keys that are never deleted.
        let was_format_1 = self.outbox.complete_upgrade().await;
        if was_format_1.map_err(AppError::Database)? && self.has_default_retention {
            self.retention = None;
        }
        match &self.retention {
            Some(retention) => tracing::info!("retention: keeping {retention}"),
            None => tracing::info!("retention is off: keeping all rows"),
        }
        let publisher = self
            .publisher
            .as_ref()
            .filter(|_| self.debezium_slot.is_none());
        let routing = publisher.and_then(Publisher::routing);
        if let Some(routing) = &routing {
            self.outbox.store_app_routing(routing).await;
        }
        let brokers = CheckedBroker::all(
            self.subscriber.as_ref().filter(|_| self.with_consumers),
            publisher.filter(|_| self.with_relay),
        );
        metrics::describe();
        #[cfg(feature = "metrics")]
        let sampler = self.metrics_interval.map(|interval| Sampler {
            interval,
            outbox: self.outbox.clone(),
            consumers: handlers.as_ref().map(Handlers::labels).unwrap_or_default(),
            subscriber: self.subscriber.clone().filter(|_| group.is_some()),
        });
        let outbox = self.outbox.clone();
        let consumer = self.subscriber.filter(|_| self.with_consumers).map(|from| {
            Consumer::new(self.outbox.clone(), from)
                .with_states(self.states)
                .with_selection(self.selection)
                .with_options(
                    self.consumer_options
                        .shutdown_deadline(self.deadline / 4 * 3),
                )
                .with_health(self.health.clone())
        });
        // `check` has already reported invalid options.
        let cleaner = self
            .retention
            .map(|retention| Cleaner::new(self.outbox.clone(), retention))
            .transpose()
            .map_err(AppError::of_problem)?
            .map(|cleaner| cleaner.with_health(self.health.clone()));
        let relay = match (self.debezium_slot, self.publisher) {
            _ if !self.with_relay => None,
            (Some(slot), _) => Some(Relay::published_by_debezium(self.outbox, slot)),
            (None, publisher) => publisher.map(|to| Relay::new(self.outbox, to)),
        };
        let relay_options = self.relay_options.shutdown_deadline(self.deadline);
        let relay = relay
            .map(|relay| relay.with_options(relay_options))
            .transpose()
            .map_err(AppError::of_problem)?
            .map(|relay| relay.with_health(self.health.clone()));
        Ok(RunningApp::start(AppParts {
            outbox,
            relay,
            consumer,
            cleaner,
            brokers,
            routing: routing.filter(|_| self.with_relay),
            #[cfg(feature = "metrics")]
            sampler,
            health: self.health,
            deadline: self.deadline,
        }))
    }

    async fn check(
        &self,
        handlers: &CollectedHandlers<DB>,
        group: Option<&str>,
    ) -> Result<Vec<Problem>, AppError> {
        let mut problems = checks::check_names();
        if self.with_relay && self.publisher.is_none() && self.debezium_slot.is_none() {
            problems.push(Problem::new(
                "the relay has no broker to publish to; call `.broker(..)` or `.publisher(..)`, or \
                 `.without_relay()` if another process publishes the events",
            ));
        }
        let checks = [
            self.relay_options.check(),
            self.consumer_options.check(),
            self.retention.as_ref().map_or(Ok(()), Retention::check),
        ];
        let errors = checks.into_iter().filter_map(Result::err);
        problems.extend(errors.map(|error| Problem::new(error.to_string())));
        if self.with_consumers {
            problems.extend(self.check_handlers(handlers));
        }
        let in_database = self.check_database(group.and(handlers.as_ref().ok())).await;
        problems.extend(in_database.map_err(AppError::Database)?);
        problems.sort_by_key(Problem::location);
        Ok(problems)
    }

    async fn check_database(&self, own: Option<&Handlers<DB>>) -> Result<Vec<Problem>, Error> {
        if !DB::keeps_prepared_statements(self.outbox.pool()).await? {
            return Ok(vec![Problem::new(NO_PREPARED_STATEMENTS)]);
        }
        let mut problems = checks::check_tables_of_outbox(&self.outbox, own).await?;
        if problems.is_empty() && (self.with_relay || self.debezium_slot.is_some()) {
            problems = checks::check_settings(&self.outbox).await?;
            if let Some(slot) = &self.debezium_slot {
                problems.extend(debezium::check(&self.outbox, slot).await?);
            }
        }
        let skipped = &self.unchecked_tables;
        problems.extend(table_check::check_aggregate_tables(&self.outbox, skipped).await?);
        Ok(problems)
    }

    /// Whether the app runs consumers.
    fn is_consuming(&self, handlers: &CollectedHandlers<DB>) -> bool {
        self.with_consumers && handlers.as_ref().is_ok_and(|found| !found.is_empty())
    }

    fn check_handlers(&self, handlers: &CollectedHandlers<DB>) -> Vec<Problem> {
        match handlers {
            Err(problems) => problems.clone(),
            Ok(handlers) if !handlers.is_empty() && self.subscriber.is_none() => {
                vec![Problem::new(
                    "the handlers have no broker to receive messages from; call `.broker(..)` or \
                     `.subscriber(..)`, or `.without_consumers()` if another process handles the messages",
                )]
            }
            Ok(_) => Vec::new(),
        }
    }
}

impl<DB: Backend> fmt::Debug for App<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("App")
            .field("outbox", &self.outbox)
            .field("with_relay", &self.with_relay)
            .field("with_consumers", &self.with_consumers)
            .finish_non_exhaustive()
    }
}
