use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::broker_check::CheckedBroker;
use super::database_check::check_database;
use super::error::AppError;
#[cfg(feature = "metrics")]
use super::sampling::Sampler;
use super::supervisor::supervise;
use crate::broker::{Routing, StartingApp};
use crate::health::{HealthHandle, Milestone};
use crate::inbox::{Consumer, ConsumerCounts, SUBSCRIPTION};
use crate::relay::{RelayCounts, RelayPart};
use crate::retention::CleanerPart;
use crate::store::Backend;
use crate::unit_of_work::Outbox;

/// Additional time after the deadline, for the parts to report unfinished work.
const REPORT_TIMEOUT: Duration = Duration::from_secs(2);

/// A running [`App`](super::App).
///
/// Use [`shutdown`](Self::shutdown) for a graceful shutdown. Dropping it cancels all work immediately, like a
/// crash.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlite")]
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
    health: HealthHandle,
    counts: Box<dyn Fn() -> AppCounts + Send + Sync>,
    /// The steps after which the app has started.
    start: Vec<Milestone>,
    stop: CancellationToken,
    parts: JoinSet<Result<(), String>>,
    deadline: Duration,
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
pub(super) struct AppParts<DB: Backend> {
    pub(super) outbox: Outbox<DB>,
    pub(super) relay: Option<RelayPart>,
    pub(super) consumer: Option<Consumer<DB>>,
    /// Dropped when the consumers have subscribed.
    pub(super) starting: Option<StartingApp>,
    pub(super) cleaner: Option<CleanerPart>,
    pub(super) brokers: Vec<CheckedBroker>,
    /// That of the relay.
    pub(super) routing: Option<Routing>,
    #[cfg(feature = "metrics")]
    pub(super) sampler: Option<Sampler<DB>>,
    pub(super) health: HealthHandle,
    pub(super) deadline: Duration,
}

/// The readiness key of the app itself.
pub(super) const APP: &str = "app";

impl RunningApp {
    pub(super) fn start<DB: Backend>(app: AppParts<DB>) -> Self {
        let (health, stop) = (app.health, CancellationToken::new());
        let (relay, consumer) = (app.relay.map(Arc::new), app.consumer.map(Arc::new));
        let (mut start, mut parts) = (Vec::new(), JoinSet::new());
        if relay.is_some() {
            start.push(Milestone::Relaying);
        }
        if consumer.is_some() {
            start.push(Milestone::Subscribed);
            health.make_unready(SUBSCRIPTION, "the consumers are not subscribed yet");
        }
        health.make_ready(APP);
        if let Some(routing) = app.routing {
            let watching = app.outbox.clone().watch_routing(routing, health.clone());
            parts.spawn(
                stop.clone()
                    .run_until_cancelled_owned(watching)
                    .map(|_| Ok(())),
            );
        }
        parts.spawn(check_database(app.outbox, health.clone(), stop.clone()).map(Ok));
        for broker in app.brokers {
            let watching = stop
                .clone()
                .run_until_cancelled_owned(broker.watch(health.clone()));
            parts.spawn(watching.map(|_| Ok(())));
        }
        #[cfg(feature = "metrics")]
        if let Some(sampler) = app.sampler {
            parts.spawn(sampler.run(stop.clone()).map(Ok));
        }
        if let Some(relay) = relay.clone() {
            let waits = consumer.is_some();
            parts.spawn(run_relay(relay, waits, health.clone(), stop.clone()));
        }
        if let Some(consumer) = consumer.clone() {
            parts.spawn(run_consumer(consumer, health.clone(), stop.clone()));
        }
        if let Some(starting) = app.starting {
            let (health, stop) = (health.clone(), stop.clone());
            parts.spawn(async move {
                let subscribed = health.reached(&[Milestone::Subscribed]);
                stop.run_until_cancelled(subscribed).await;
                drop(starting);
                Ok(())
            });
        }
        if let Some(cleaner) = app.cleaner {
            parts.spawn(run_cleaner(cleaner, health.clone(), stop.clone()));
        }
        Self {
            health,
            counts: Box::new(move || AppCounts {
                relay: relay.as_deref().map(RelayPart::counts).unwrap_or_default(),
                consumers: consumer
                    .as_deref()
                    .map(Consumer::counts)
                    .unwrap_or_default(),
            }),
            start,
            stop,
            parts,
            deadline: app.deadline,
        }
    }

    /// The health of the app.
    pub fn health(&self) -> HealthHandle {
        self.health.clone()
    }

    /// Waits until the consumers are subscribed and the relay has claimed its shards.
    ///
    /// If the broker is down, it waits for the broker. To find out whether the service can handle requests, use
    /// [`HealthHandle::readiness`] instead.
    ///
    /// ```no_run
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlite")]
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
        self.health.reached(&self.start).await;
    }

    /// Whether [`started`](Self::started) would return immediately.
    pub fn is_started(&self) -> bool {
        self.health.has_reached(&self.start)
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
    /// The unfinished work is cancelled. Its messages are processed after the next start.
    ///
    /// # Cancel safety
    /// Cancelling it cancels all work immediately.
    pub async fn shutdown(mut self) -> Result<(), AppError> {
        self.begin_shutdown();
        let mut unfinished = Vec::new();
        let finished = async {
            while let Some(result) = self.parts.join_next().await {
                match result {
                    Ok(Ok(())) => {}
                    Ok(Err(reason)) => unfinished.push(reason),
                    Err(error) => unfinished.push(error.to_string()),
                }
            }
        };
        let limit = self.deadline.saturating_add(REPORT_TIMEOUT);
        if tokio::time::timeout(limit, finished).await.is_err() {
            unfinished.push(format!("{} part(s) did not stop", self.parts.len()));
            self.parts.shutdown().await;
        }
        if unfinished.is_empty() {
            return Ok(());
        }
        Err(AppError::Deadline {
            deadline: self.deadline,
            unfinished: unfinished.join("; "),
        })
    }

    fn begin_shutdown(&self) {
        self.health
            .make_unready(APP, "the app is stopping or has stopped");
        self.stop.cancel();
    }
}

impl fmt::Debug for RunningApp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RunningApp")
            .field("health", &self.health)
            .field("counts", &self.counts())
            .finish_non_exhaustive()
    }
}

impl Drop for RunningApp {
    fn drop(&mut self) {
        self.begin_shutdown();
    }
}

/// Runs the relay. With `waits`, it waits until the consumers of this app are subscribed. Before that, a broker without
/// durable queues would drop published messages.
async fn run_relay(
    relay: Arc<RelayPart>,
    waits: bool,
    health: HealthHandle,
    stop: CancellationToken,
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

async fn run_consumer<DB: Backend>(
    consumer: Arc<Consumer<DB>>,
    health: HealthHandle,
    stop: CancellationToken,
) -> Result<(), String> {
    supervise("consumer", &health, &stop, || async {
        let result = consumer.run(stop.clone()).await;
        result.map_err(|error| error.to_string())
    })
    .await
}

async fn run_cleaner(
    cleaner: CleanerPart,
    health: HealthHandle,
    stop: CancellationToken,
) -> Result<(), String> {
    supervise("retention", &health, &stop, || async {
        cleaner.run(stop.clone()).await;
        Ok(())
    })
    .await
}
