mod brokers;
#[cfg(feature = "event-versions")]
pub(crate) mod facts;
#[cfg(feature = "recurring")]
mod recurring;
mod removed_schedules;
mod retention;
mod start;
mod work;

use std::collections::BTreeSet;
use std::fmt;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use super::checks::tables::check_aggregate_tables;
use super::error::AppError;
use super::running::{APP, RunningApp};
use super::signal::shutdown_signal;
#[cfg(feature = "metrics")]
use super::tasks::sampling;
use crate::broker::{Broker, Publisher, Routing, StartingApp, Subscriber};
use crate::domain::Aggregate;
use crate::handler::{HandlerRegistration, States};
use crate::health::HealthHandle;
use crate::inbox::{ConsumerOptions, Selection, TypedOutbox};
use crate::relay::RelayOptions;
use crate::release::check_policies;
use crate::retention::Retention;
use crate::service::Service;
use crate::store::Backend;
use crate::unit_of_work::Outbox;

const DEFAULT_SHUTDOWN_DEADLINE: Duration = Duration::from_secs(30);

type WantedConsumers = Arc<dyn Fn(&str) -> bool + Send + Sync>;

/// Runs the relay, the consumers and the retention of a service.
///
/// At startup, it finds all handlers in the program and checks the program and its database. Then it runs until
/// SIGINT or SIGTERM. It restarts parts that fail, and waits for a broker that is down. [`health`](Self::health)
/// reports such problems. The relay starts after the consumers are subscribed.
///
/// ```no_run
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::broker::DatabaseBroker;
///
/// #[derive(Clone)]
/// struct Limits { per_order: u32 }
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example() -> Result<(), Box<dyn std::error::Error>> {
/// let outbox = Outbox::new("shop", sqlx::SqlitePool::connect("sqlite:shop.db").await?);
/// outbox.migrate().await?;
/// App::new(outbox.clone())
///     .broker(DatabaseBroker::new(&outbox))
///     .state(Limits { per_order: 10 })
///     .run()
///     .await?;
/// # Ok(())
/// # }
/// ```
pub struct App<DB: Backend> {
    outbox: Outbox<DB>,
    setup: Setup,
}

/// An [`App`] without the type of its database.
struct Setup {
    service: Service,
    typed: Arc<dyn TypedOutbox>,
    publisher: Option<Arc<dyn Publisher>>,
    debezium_slot: Option<String>,
    subscriber: Option<Arc<dyn Subscriber>>,
    /// Makes the relays of an in-process broker wait for this app.
    starting: Option<StartingApp>,
    with_relay: bool,
    with_consumers: bool,
    relay_options: RelayOptions,
    consumer_options: ConsumerOptions,
    /// `None` follows the service.
    retention: Option<Retention>,
    states: States,
    selection: Selection,
    /// The argument of `select_consumers`.
    wanted: Option<WantedConsumers>,
    /// The routing of the broker that the test kit has replaced.
    replaced_routing: Option<Routing>,
    unchecked_tables: BTreeSet<&'static str>,
    deadline: Duration,
    health: HealthHandle,
    /// The schedules, or their problems.
    #[cfg(feature = "recurring")]
    declared: Vec<Result<crate::recurring::Declared, crate::Problem>>,
    #[cfg(feature = "metrics")]
    metrics_interval: Option<Duration>,
}

impl<DB: Backend> App<DB> {
    /// Creates an app for the service of this outbox.
    pub fn new(outbox: Outbox<DB>) -> Self {
        let health = HealthHandle::new();
        health.make_unready(APP, "the app has not started yet");
        outbox.inner.unannounced.disable();
        let setup = Setup {
            service: outbox.inner.service.clone(),
            typed: Arc::new(outbox.clone()),
            publisher: None,
            debezium_slot: None,
            subscriber: None,
            starting: None,
            with_relay: true,
            with_consumers: true,
            relay_options: RelayOptions::default(),
            consumer_options: ConsumerOptions::default(),
            retention: None,
            states: States::default(),
            selection: Box::new(|_| true),
            wanted: None,
            replaced_routing: None,
            unchecked_tables: BTreeSet::new(),
            deadline: DEFAULT_SHUTDOWN_DEADLINE,
            health,
            #[cfg(feature = "recurring")]
            declared: Vec::new(),
            #[cfg(feature = "metrics")]
            metrics_interval: Some(sampling::INTERVAL),
        };
        Self { outbox, setup }
    }

    /// Delivers events through the outbox itself, without another server. It is short for
    /// `.broker(DatabaseBroker::new(&outbox))`, which has the [options](crate::broker::DatabaseBroker).
    #[must_use]
    pub fn database_broker(self) -> Self {
        let broker = crate::broker::DatabaseBroker::new(&self.outbox);
        self.broker(broker)
    }

    /// Sets the broker for the relay and the consumers.
    #[must_use]
    pub fn broker(mut self, broker: impl Broker + 'static) -> Self {
        let broker = Arc::new(broker);
        self.setup.publisher = Some(Arc::clone(&broker) as Arc<dyn Publisher>);
        self.subscriber(broker)
    }

    /// Sets the broker to which the relay publishes.
    #[must_use]
    pub fn publisher(mut self, publisher: impl Publisher + 'static) -> Self {
        self.setup.publisher = Some(Arc::new(publisher));
        self
    }

    /// Lets Debezium publish the events, from this logical replication slot of PostgreSQL.
    ///
    /// The relay still moves scheduled events into the outbox. An event counts as published when Debezium has
    /// confirmed it to the slot. The slot and a publication must exist when the app starts. SQLite is not
    /// supported. A [`broker`](Self::broker) is then used only by the consumers.
    #[must_use]
    pub fn published_by_debezium(mut self, slot: impl Into<String>) -> Self {
        self.setup.debezium_slot = Some(slot.into());
        self
    }

    /// Sets the broker from which the consumers receive messages.
    #[must_use]
    pub fn subscriber(mut self, subscriber: impl Subscriber + 'static) -> Self {
        self.setup.starting = brokers::expect_app(&subscriber);
        self.setup.subscriber = Some(Arc::new(subscriber));
        self
    }

    /// Runs no relay. Another process must publish the events.
    #[must_use]
    pub fn without_relay(mut self) -> Self {
        self.setup.with_relay = false;
        self
    }

    /// Runs no handlers. Another process must handle the messages.
    ///
    /// The app [announces](Outbox::announce_handlers) its [selected](Self::select_consumers) handlers, so that their
    /// events wait if it starts before the workers of its release.
    #[must_use]
    pub fn without_consumers(mut self) -> Self {
        self.setup.with_consumers = false;
        self
    }

    /// Sets the options of the relay.
    #[must_use]
    pub fn relay_options(mut self, options: RelayOptions) -> Self {
        self.setup.relay_options = options;
        self
    }

    /// Sets the options of the consumers.
    #[must_use]
    pub fn consumer_options(mut self, options: ConsumerOptions) -> Self {
        self.setup.consumer_options = options;
        self
    }

    /// Sets which finished rows to delete or archive. Default: published events, journal entries, keys of requests
    /// and the inbox keys that contain the message id after 30 days, or none in a database that was upgraded from
    /// version 0.1.0.
    ///
    /// It is stored for the whole service, and apps without this call follow it. If apps differ, the longest ages apply,
    /// until no instance has declared them for 7 days. To keep all rows, call [`keep_everything`](Self::keep_everything).
    #[must_use]
    pub fn retention(mut self, retention: Retention) -> Self {
        self.setup.retention = Some(retention);
        self
    }

    /// Turns retention off for the whole service. Its tables then grow until you delete rows yourself.
    #[must_use]
    pub fn keep_everything(self) -> Self {
        self.retention(Retention::new().interval(retention::DEFAULT_INTERVAL))
    }

    /// Sets the state that handlers with an argument `State<T>` receive.
    #[must_use]
    pub fn state<T: Clone + Send + Sync + 'static>(mut self, state: T) -> Self {
        self.setup.states.insert(state);
        self
    }

    /// Runs only the consumers for whose name `wanted` returns `true`. Default: all. Use it if the program contains
    /// the handlers of several services.
    #[must_use]
    pub fn select_consumers(
        mut self,
        wanted: impl Fn(&str) -> bool + Send + Sync + 'static,
    ) -> Self {
        let wanted: WantedConsumers = Arc::new(wanted);
        self.setup.wanted = Some(Arc::clone(&wanted));
        self.setup.selection =
            Box::new(move |handler: &HandlerRegistration| wanted(handler.consumer));
        self
    }

    /// Skips the startup checks of the table and the topics of `A`. Use it if the table is in the database of another service.
    #[must_use]
    pub fn without_table_check<A: Aggregate>(mut self) -> Self {
        self.setup.unchecked_tables.insert(A::TYPE);
        self
    }

    /// Sets the time limit for a graceful shutdown. Default: 30 s.
    ///
    /// Handlers get three quarters of it. The rest is for storing the relay's positions and releasing leases.
    #[must_use]
    pub fn shutdown_deadline(mut self, deadline: Duration) -> Self {
        self.setup.deadline = deadline;
        self
    }

    /// Sets the interval for metrics that are sampled from the database, such as the number of parked messages.
    /// Default: 15 s. Minimum: 100 ms. `None` turns them off. See [`telemetry::metrics`](crate::telemetry::metrics).
    #[cfg(feature = "metrics")]
    #[must_use]
    pub fn metrics_interval(mut self, interval: Option<Duration>) -> Self {
        self.setup.metrics_interval =
            interval.map(|interval| interval.max(Duration::from_millis(100)));
        self
    }

    /// Sets the time after which an unfinished database task of the runtime makes the
    /// [`Liveness`](crate::health::Liveness) fail. Default: 5 minutes.
    #[must_use]
    pub fn stuck_after(self, limit: Duration) -> Self {
        self.setup.health.stuck_after(limit);
        self
    }

    /// For the test kit: runs the app with a broker in this process. Also returns the names of its sagas.
    #[cfg(feature = "testing")]
    pub(crate) fn for_tests(mut self, broker: impl Broker + 'static) -> (Vec<&'static str>, Self) {
        self.setup.replaced_routing = self.setup.routing();
        (self.setup.with_relay, self.setup.debezium_slot) = (true, None);
        #[cfg(feature = "sqlx-postgres-wal")]
        self.setup.relay_options.wal.take();
        self.setup.consumer_options = self.setup.consumer_options.for_tests();
        let timeouts = HandlerRegistration::all()
            .filter(|one| one.event_type == crate::saga::messages::TIMEOUT_EVENT);
        let selected =
            timeouts.filter(|one| self.setup.with_consumers && (self.setup.selection)(one));
        (
            selected.map(|one| one.consumer).collect(),
            self.broker(broker),
        )
    }

    #[cfg(feature = "testing")]
    pub(crate) const fn outbox(&self) -> &Outbox<DB> {
        &self.outbox
    }

    /// A handle to the app's health, readiness and liveness.
    pub fn health(&self) -> HealthHandle {
        self.setup.health.clone()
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
    /// With new handlers, it waits up to 20 s until the running instances know them. So you can commit their events when
    /// it has returned.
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
        let health = self.setup.health.clone();
        let skipped = self.setup.unchecked_tables.clone();
        let tables = Box::pin(check_aggregate_tables(&self.outbox, &skipped));
        let policies = Box::pin(check_policies(&self.outbox, &skipped));
        let mut started = self.setup.start(tables, policies).await;
        if let Err(AppError::Database(error)) = started {
            let error = self.outbox.inner.name_limit(error).await;
            started = Err(AppError::Database(error));
        }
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
}

impl<DB: Backend> fmt::Debug for App<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("App")
            .field("outbox", &self.outbox)
            .field("with_relay", &self.setup.with_relay)
            .field("with_consumers", &self.setup.with_consumers)
            .finish_non_exhaustive()
    }
}
