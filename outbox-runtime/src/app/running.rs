use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tracing::Span;

use super::error::AppError;
use super::tasks::broker_check::CheckedBroker;
use super::tasks::database_check::DatabaseCheck;
use super::tasks::routing::RoutingCheck;
#[cfg(feature = "metrics")]
use super::tasks::sampling::Sampler;
use crate::broker::{Routing, StartingApp};
use crate::health::{HealthHandle, Milestone, Problems};
use crate::inbox::{ConsumerCounts, ConsumerPart, SUBSCRIPTION};
use crate::policy::backoff::Backoff;
use crate::relay::{RelayCounts, RelayPart};
use crate::retention::{CleanerPart, Declaration};
use crate::service::Service;
use crate::task::{Runner, supervise};

/// Additional time after the deadline, for the parts to report unfinished work.
const REPORT_TIMEOUT: Duration = Duration::from_secs(2);
/// The interval of the pings that find dead connections.
const WATCH_INTERVAL: Duration = Duration::from_secs(2);

/// A running [`App`](super::App).
///
/// Use [`shutdown`](Self::shutdown) for a graceful shutdown. Dropping it cancels all work immediately, like a
/// crash, and logs an error.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(app: App<sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
/// let running = app.start().await?;
/// // for example, send requests to the service
/// println!("{:?}", running.counts());
/// running.shutdown().await?;
/// # Ok(())
/// # }
/// ```
#[must_use = "dropping it cancels the app"]
pub struct RunningApp {
    counts: Box<dyn Fn() -> AppCounts + Send + Sync>,
    /// The steps after which the app has started.
    start: Vec<Milestone>,
    runner: Runner,
    /// Its error names the unfinished messages.
    consumer: Option<JoinHandle<Option<Result<(), String>>>>,
    deadline: Duration,
    /// Whether its drop is logged as a crash.
    pub(crate) needs_shutdown: bool,
}

/// Counters of an app since its start.
///
/// ```
/// use outbox_runtime::app::RunningApp;
///
/// fn report(app: &RunningApp) {
///     let counts = app.counts();
///     println!("published: {}", counts.relay.published);
///     println!("handled: {}", counts.consumers.handled);
/// }
/// ```
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct AppCounts {
    /// The counters of the relay. Without a relay, they are 0.
    pub relay: RelayCounts,
    /// The counters of the consumers. Without consumers, they are 0.
    pub consumers: ConsumerCounts,
}

/// The parts of an app.
pub(super) struct AppParts {
    pub(super) service: Service,
    pub(super) relay: Option<RelayPart>,
    pub(super) consumer: Option<ConsumerPart>,
    /// Dropped when the consumers have subscribed.
    pub(super) starting: Option<StartingApp>,
    pub(super) cleaner: Option<CleanerPart>,
    pub(super) retention: Option<Declaration>,
    #[cfg(feature = "recurring")]
    pub(super) recurring: crate::recurring::RecurringTask,
    pub(super) brokers: Vec<CheckedBroker>,
    /// That of the relay.
    pub(super) routing: Option<Routing>,
    #[cfg(feature = "metrics")]
    pub(super) sampler: Option<Sampler>,
    pub(super) health: HealthHandle,
    pub(super) deadline: Duration,
    pub(super) span: Span,
}

/// The part of the shutdown deadline that handlers get.
pub(super) fn grace_period(deadline: Duration) -> Duration {
    deadline / 4 * 3
}

/// The readiness key of the app itself.
pub(super) const APP: &str = "app";

impl RunningApp {
    pub(super) fn start(app: AppParts) -> Self {
        let (service, health) = (app.service, app.health);
        let mut runner = Runner::new(
            &service,
            &health,
            CancellationToken::new(),
            Backoff::default(),
        );
        runner.span = app.span;
        let (relay, consumer) = (app.relay.map(Arc::new), app.consumer.map(Arc::new));
        let mut start = Vec::new();
        if relay.is_some() {
            start.push(Milestone::Relaying);
        }
        if consumer.is_some() {
            start.push(Milestone::Subscribed);
            health.make_unready(SUBSCRIPTION, "the consumers are not subscribed yet");
        }
        health.make_ready(APP);
        if let Some(routing) = app.routing {
            runner.start(RoutingCheck(service.clone(), health.clone(), routing));
        }
        let problems = Problems::new(&health);
        runner.start(DatabaseCheck(service.clone(), health.clone(), problems));
        #[cfg(feature = "recurring")]
        runner.start(app.recurring);
        for broker in app.brokers {
            runner.start(broker.into_task(&health));
        }
        #[cfg(feature = "metrics")]
        if let Some(sampler) = app.sampler {
            sampler.start(&runner);
        }
        runner.spawn(watch(service, runner.clone()));
        if let Some(relay) = relay.clone() {
            let waits = consumer.is_some() && !relay.follows_groups();
            runner.spawn(run_relay(relay, waits, runner.clone()));
        }
        if let Some(starting) = app.starting {
            let stop = runner.stop.clone();
            runner.spawn(async move {
                let subscribed = health.reached(&[Milestone::Subscribed]);
                stop.run_until_cancelled(subscribed).await;
                drop(starting);
            });
        }
        if let Some(retention) = app.retention {
            runner.start(retention);
        }
        if let Some(cleaner) = app.cleaner {
            let stop = runner.stop.clone();
            runner.spawn(async move { cleaner.run(stop).await });
        }
        Self {
            consumer: consumer
                .clone()
                .map(|one| runner.spawn(run_consumer(one, runner.clone()))),
            counts: Box::new(move || AppCounts {
                relay: relay.as_deref().map(RelayPart::counts).unwrap_or_default(),
                consumers: consumer
                    .as_deref()
                    .map(ConsumerPart::counts)
                    .unwrap_or_default(),
            }),
            start,
            runner,
            deadline: app.deadline,
            needs_shutdown: true,
        }
    }

    /// The health of the app.
    pub fn health(&self) -> HealthHandle {
        self.runner.health.clone()
    }

    /// Waits until the consumers are subscribed and the relay has acquired its shards.
    ///
    /// If the broker is down, it waits for the broker. To find out whether the service can handle requests, use
    /// [`HealthHandle::readiness`] instead.
    ///
    /// ```no_run
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # async fn example(app: App<sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
    /// let running = app.start().await?;
    /// running.started().await;
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn started(&self) {
        self.runner.health.reached(&self.start).await;
    }

    /// Whether [`started`](Self::started) would return immediately.
    pub fn is_started(&self) -> bool {
        self.runner.health.has_reached(&self.start)
    }

    /// The counters of the app.
    pub fn counts(&self) -> AppCounts {
        (self.counts)()
    }

    /// Shuts the app down gracefully: it stops receiving messages, finishes messages in progress and releases its
    /// leases.
    ///
    /// # Errors
    /// [`AppError::Deadline`] if the shutdown takes longer than [`App::shutdown_deadline`](super::App::shutdown_deadline).
    /// The unfinished work is cancelled. Its messages are processed after the next start. It is no error if only jobs are
    /// interrupted, which are external calls with `on_unknown = repeat`: the next instance starts them again.
    ///
    /// # Cancel safety
    /// Cancelling it cancels all work immediately.
    pub async fn shutdown(mut self) -> Result<(), AppError> {
        self.begin_shutdown();
        let mut unfinished = Vec::new();
        let mut deadline = grace_period(self.deadline);
        let limit = self.deadline.saturating_add(REPORT_TIMEOUT);
        if tokio::time::timeout(limit, self.runner.finish())
            .await
            .is_err()
        {
            deadline = self.deadline;
            unfinished.push(format!("{} part(s) did not stop", self.runner.len()));
            self.runner.cancel();
            self.runner.finish().await;
        }
        if let Some(consumer) = self.consumer.take()
            && let Ok(Some(Err(reason))) = consumer.await
        {
            unfinished.push(reason);
        }
        self.needs_shutdown = false;
        if unfinished.is_empty() {
            return Ok(());
        }
        Err(AppError::Deadline {
            deadline,
            unfinished: unfinished.join("; "),
        })
    }

    fn begin_shutdown(&self) {
        self.runner
            .health
            .make_unready(APP, "the app is stopping or has stopped");
        self.runner.stop.cancel();
    }
}

impl fmt::Debug for RunningApp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RunningApp")
            .field("health", &self.runner.health)
            .field("counts", &self.counts())
            .finish_non_exhaustive()
    }
}

impl Drop for RunningApp {
    fn drop(&mut self) {
        if self.needs_shutdown {
            tracing::error!(
                parent: &self.runner.span,
                "the app was dropped before the end of its shutdown, which is a crash: running handlers are cancelled, \
                 and running external calls have unknown results; await `App::run` or `RunningApp::shutdown` before \
                 `main` returns"
            );
        }
        self.begin_shutdown();
        self.runner.cancel();
    }
}

/// Runs the relay. With `waits`, it waits until the consumers of this app are subscribed. Before that, a broker without
/// durable queues would drop published messages.
async fn run_relay(
    relay: Arc<RelayPart>,
    waits: bool,
    Runner { health, stop, .. }: Runner,
) -> Result<(), String> {
    if waits {
        let subscribed = health.reached(&[Milestone::Subscribed]);
        if stop.run_until_cancelled(subscribed).await.is_none() {
            return Ok(());
        }
    }
    supervise("relay", &health, &stop, || async {
        relay.run(stop.clone()).await;
        Ok(())
    })
    .await
}

async fn run_consumer(
    consumer: Arc<ConsumerPart>,
    Runner { health, stop, .. }: Runner,
) -> Result<(), String> {
    supervise("consumer", &health, &stop, || async {
        let result = consumer.run(stop.clone()).await;
        result.map_err(|error| error.without_deadline())
    })
    .await
}

/// Looks for dead connections, and writes the summaries of the log.
async fn watch(service: Service, Runner { health, stop, .. }: Runner) -> Result<(), String> {
    supervise("database check", &health, &stop, || async {
        let watching = join(
            service.watch_connections(WATCH_INTERVAL),
            health.log_summaries(),
        );
        stop.run_until_cancelled(watching).await;
        Ok(())
    })
    .await
}
