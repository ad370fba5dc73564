use std::fmt;
use std::future::Future;
use std::num::NonZeroU16;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, sleep, timeout_at};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tracing::{info, warn};

use super::counters::{ConsumerCounts, Counters};
use super::handlers::{Handlers, Selection};
use super::options::ConsumerOptions;
use super::partitions::{OwnedPartition, Partitions};
use super::pipeline::Pipeline;
use super::registration::{Registration, announce};
use super::subscription_lag::SubscriptionLag;
use super::subscription_reader::SubscriptionReader;
use crate::broker::Subscriber;
use crate::error::error_text;
use crate::error::problem::{self, Problem};
use crate::handler::{HandlerRegistration, States};
use crate::health::{HealthHandle, Milestone};
use crate::store::{Backend, ConsumerList};
use crate::unit_of_work::Outbox;

/// The health and readiness key of the subscription.
pub(crate) const SUBSCRIPTION: &str = "subscription";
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
/// A handler that hangs or fails does not stop the other consumers of the program. If messages of five aggregates fail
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
    pub(super) outbox: Outbox<DB>,
    pub(super) subscriber: Arc<dyn Subscriber>,
    pub(super) states: Arc<States>,
    selection: Selection,
    /// Whether an app has already logged the warnings about the handlers.
    is_part_of_app: bool,
    /// The release for which this program stands in a test.
    pub(super) release: Option<String>,
    pub(super) options: ConsumerOptions,
    pub(super) counters: Counters,
    pub(super) health: HealthHandle,
    pub(super) lag: SubscriptionLag,
}

/// The error of a consumer that could not start or not shut down in time.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::app::shutdown_signal;
/// use outbox_runtime::inbox::{Consumer, ConsumerError};
///
/// # #[cfg(feature = "sqlite")]
/// # async fn example(consumer: Consumer<sqlx::Sqlite>) {
/// match consumer.run_until(shutdown_signal()).await {
///     Err(ConsumerError::Startup(problems)) => eprintln!("{problems:?}"),
///     Err(error) => eprintln!("{error}"),
///     Ok(()) => {}
/// }
/// # }
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ConsumerError {
    /// The options, the handlers or the tables are invalid.
    #[error("{}", problem::list(.0))]
    Startup(Vec<Problem>),
    /// Some handlers were still running at the shutdown deadline. They were cancelled.
    #[error(
        "shutdown timed out after {deadline:?}; {unfinished} message(s) were cancelled and will be redelivered"
    )]
    Deadline {
        /// The time limit.
        deadline: Duration,
        /// The number of ordering keys with unfinished messages.
        unfinished: usize,
    },
}

impl<DB: Backend> Consumer<DB> {
    /// Creates a consumer for all handlers in the program, with the default options.
    pub fn new(outbox: Outbox<DB>, subscriber: impl Subscriber + 'static) -> Self {
        Self {
            counters: Counters::new(outbox.metrics().clone()),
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
            () = self.outbox.watch_connections_later(self.options.lease / 6) => Ok(()),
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
            self.report_subscribed();
            stop.cancelled().await;
            return Ok(());
        }
        if !self.is_part_of_app {
            handlers.warn_about_keys();
        }
        let Some((handlers, list)) = self.register(&handlers, &stop).await? else {
            return Ok(());
        };
        let own = handlers.keys();
        let pipeline = Pipeline::new(self, handlers, &list, stop.clone());
        let _cancel = pipeline.cancel_on_drop();
        let registration = Registration::new(self, &pipeline, own, &list);
        let partitions = self.subscriber.leased_partitions();
        let all = partitions.map_or(0, NonZeroU16::get);
        let lease = Partitions::new(self, registration, all);
        match partitions {
            None => self.run_assigned(&pipeline, group, lease, &stop).await,
            Some(_) => self.run_leased(&pipeline, group, lease, &stop).await,
        }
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
                announce(&self.outbox, handlers).await
            };
            let registered = self
                .outbox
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

    /// Reads what the broker assigns to this instance.
    async fn run_assigned(
        &self,
        pipeline: &Arc<Pipeline<DB>>,
        group: &str,
        mut lease: Partitions<'_, DB>,
        stop: &CancellationToken,
    ) -> Result<(), ConsumerError> {
        let reader = SubscriptionReader {
            consumer: self,
            pipeline,
            group,
            partition: None,
            stop: stop.clone(),
            in_progress: TaskTracker::new(),
            lag: Arc::new(self.lag.add_reader()),
        };
        // There are no partitions to begin or to finish.
        let (begin, finished) = (mpsc::channel(1).0, Notify::new());
        let (subscription, ()) = tokio::join!(reader.run(), lease.run(&begin, &finished, stop));
        let result = finish(pipeline, subscription, lease.expires_at()).await;
        lease.end_lease().await;
        result
    }

    /// Reads the partitions that this instance has leased.
    async fn run_leased(
        &self,
        pipeline: &Arc<Pipeline<DB>>,
        group: &str,
        mut partitions: Partitions<'_, DB>,
        stop: &CancellationToken,
    ) -> Result<(), ConsumerError> {
        let finished = Notify::new();
        let (begin, mut begun) = mpsc::channel(1);
        let mut readers = FuturesUnordered::new();
        {
            let mut sharing = pin!(partitions.run(&begin, &finished, stop));
            loop {
                tokio::select! {
                    () = &mut sharing => break,
                    Some(owned) = begun.recv() => {
                        readers.push(self.read_partition(pipeline, group, owned, &finished));
                    }
                    Some(()) = readers.next() => {}
                }
            }
        }
        // Other instances read the partitions after the end of the lease. Before, the readers must drop their
        // prefetched messages.
        let result = finish(pipeline, readers, partitions.expires_at()).await;
        partitions.end_lease().await;
        result
    }

    /// Reads a partition until it is stopped or lost, and waits until its messages in progress are finished.
    async fn read_partition(
        &self,
        pipeline: &Arc<Pipeline<DB>>,
        group: &str,
        owned: OwnedPartition,
        finished: &Notify,
    ) {
        let reader = SubscriptionReader {
            consumer: self,
            pipeline,
            group,
            partition: Some(owned.partition),
            stop: owned.stop,
            in_progress: TaskTracker::new(),
            lag: owned.lag,
        };
        let subscription = reader.run().await;
        reader.finish(subscription).await;
        owned.finished.cancel();
        finished.notify_one();
    }

    /// Reports that the broker knows the consumer group, so that no message is missed from now on.
    pub(super) fn report_subscribed(&self) {
        self.health.reach(Milestone::Subscribed);
        self.health.make_ready(SUBSCRIPTION);
    }
}

/// Finishes the messages in progress. The subscriptions stay open for their acknowledgements, but not longer than the
/// lease, because other instances then assume that this one reads nothing.
async fn finish<DB: Backend, S>(
    pipeline: &Pipeline<DB>,
    subscriptions: S,
    lease_until: Instant,
) -> Result<(), ConsumerError> {
    let mut finishing = pin!(pipeline.finish());
    let in_time = timeout_at(lease_until, finishing.as_mut()).await;
    drop(subscriptions);
    match in_time {
        Ok(result) => result,
        Err(_) => finishing.await,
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
