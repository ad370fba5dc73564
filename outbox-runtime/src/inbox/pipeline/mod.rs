//! The steps of a message from its delivery to its acknowledgement.
//!
//! 1. [`receive`](Pipeline::receive) adds the message to the lane of its ordering key.
//! 2. [`handle_lane`](Pipeline::handle_lane) handles the current message of a lane, and then starts the next one.
//! 3. [`handle`](Pipeline::handle) finds the consumers of a message and decides what happens for each of them
//!    (`recipients.rs`), within the [`ConsumerLimits`].
//! 4. [`attempt`](Pipeline::attempt) claims the message in the inbox, calls the handler and commits, all in one
//!    transaction (`attempt.rs`). If batches are on, several messages share a transaction (`batch.rs`). A handler that
//!    takes too long is cancelled (`handler_timeout.rs`). `crashes.rs` finds a message that crashes the process.
//! 5. A message that failed or can't be handled now is parked (`parking.rs`), and `retry_task.rs` retries it. So is
//!    each message whose handler needs an external call (`external_call.rs`), and each timeout of a saga
//!    (`saga_task.rs`), and each message that the broker may drop soon (`delivery_limit.rs`).
//! 6. When each consumer has handled or parked the message, [`acknowledge`](Pipeline::acknowledge) confirms it to the
//!    broker. `lost_commits.rs` notices if the database forgets it afterwards, and `replays.rs` if the broker does.
//!
//! Futures are boxed if they are rarely needed or passed to another async function. Otherwise, each level would
//! contain and copy them for each message.

mod ambiguous_keys;
mod attempt;
mod batch;
mod batch_queue;
mod call_health;
mod crashes;
mod delivery_limit;
mod external_call;
mod handler_timeout;
mod loops;
mod lost_commits;
mod parked_health;
mod parking;
mod recipients;
mod replays;
mod republished;
mod retry_task;
mod reused_keys;
mod running_handlers;
mod saga_backlog;
mod saga_task;
mod slow_handlers;

use std::collections::{BTreeMap, HashSet};
use std::pin::pin;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::future::join_all;
use tokio::sync::{Notify, OnceCell};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::warn;

use self::batch_queue::BatchQueue;
use self::crashes::CrashWatch;
use self::delivery_limit::HandlerDelay;
use self::loops::Loops;
use self::lost_commits::RecentCommits;
use self::replays::RecentRefusals;
use self::retry_task::RetryTask;
use self::running_handlers::RunningHandlers;
use self::saga_backlog::SagaBacklog;
use super::call_limits::CallLimit;
use super::connections::{Connections, MAX_TRANSACTION_AGE, Permit};
use super::consumer::{Consumer, ConsumerError};
use super::consumer_limits::{ConsumerLimits, HandlerSlot};
use super::counters::Counters;
use super::event_filter::EventFilter;
use super::handlers::Handlers;
use super::known_consumers::KnownConsumers;
use super::lanes::{Lanes, OpenLane, PendingAck, Received, ReceivedMessage};
use super::lost_messages::LostMessages;
use super::options::ConsumerOptions;
use super::prefetch_limit::{PrefetchLimit, PrefetchSlot};
use super::release::hash_executable;
use super::replay_tracker::ReplayTracker;
use crate::broker::Delivery;
use crate::domain::Metadata;
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::handler::States;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::store::{Backend, ConsumerList};
use crate::unit_of_work::Outbox;

/// Time for cancelled tasks to end.
const CANCEL_TIMEOUT: Duration = Duration::from_secs(1);

/// Handles the messages of a running consumer.
pub(super) struct Pipeline<DB: Backend> {
    outbox: Outbox<DB>,
    handlers: Handlers<DB>,
    consumers: Mutex<Arc<KnownConsumers>>,
    /// Identifies the release of this program.
    release: OnceCell<String>,
    states: Arc<States>,
    options: ConsumerOptions,
    counters: Counters,
    health: HealthHandle,
    pub(super) filter: EventFilter,
    pub(super) prefetch: PrefetchLimit,
    pub(super) lost: LostMessages,
    lanes: Arc<Lanes>,
    limits: ConsumerLimits,
    /// The limits of each external call, by its name.
    calls: BTreeMap<&'static str, CallLimit>,
    connections: Connections<DB>,
    /// A queue for each consumer, by its name. Empty if batches are off.
    batches: BTreeMap<&'static str, Arc<BatchQueue>>,
    running: RunningHandlers,
    crashes: CrashWatch,
    delay: HandlerDelay,
    loops: Loops,
    commits: RecentCommits,
    pub(super) replays: ReplayTracker,
    refusals: RecentRefusals,
    /// Whether the last message was a duplicate. After a crash or a lost connection to the broker, many follow each
    /// other.
    expects_duplicates: AtomicBool,
    /// Notifies the [`RetryTask`] of parked messages.
    parked: Notify,
    /// Event types without a handler that were logged.
    logged_events: Mutex<HashSet<String>>,
    tasks: TaskTracker,
    /// Cancelled when the consumer stops. Handlers that are running then can finish.
    stop: CancellationToken,
    /// Cancelled at the shutdown deadline, or when the consumer is dropped. It cancels all tasks.
    cancel: CancellationToken,
}

impl<DB: Backend> Pipeline<DB> {
    pub(super) fn new(
        consumer: &Consumer<DB>,
        handlers: Handlers<DB>,
        list: &ConsumerList,
        stop: CancellationToken,
    ) -> Arc<Self> {
        let outbox = consumer.outbox.clone();
        let options = consumer.options.clone().with_stored_names(&handlers.names);
        let max_connections = outbox.pool().options().get_max_connections();
        let concurrency = options.concurrency_with(max_connections);
        let names = handlers.consumer_names();
        // On SQLite, a handler that hangs holds the write lock, so a limit has no use.
        let concurrent_handlers = match DB::SINGLE_WRITER {
            true => 1,
            false => concurrency.min(options.prefetch),
        };
        let limits = ConsumerLimits::new(
            (&names, &handlers.names),
            (concurrent_handlers, max_connections as usize),
            &options,
            &consumer.health,
            outbox.metrics(),
        );
        let batch = limits.batch_size(options.batch, options.prefetch);
        let queue = |name| Arc::new(BatchQueue::new(name, batch, concurrency));
        let batches = names.into_iter().filter(|_| options.batch > 1);
        let batches = batches.map(|name| (name, queue(name))).collect();
        let limit =
            |call| CallLimit::new(call, options.backoff, &consumer.health, outbox.metrics());
        let calls = handlers
            .calls()
            .map(|call| (call.name, limit(call)))
            .collect();
        let concurrent_calls: usize = handlers.calls().map(|call| call.concurrency).sum();
        let pipeline = Arc::new(Self {
            consumers: Mutex::new(Arc::new(KnownConsumers::new(list, &handlers.keys()))),
            release: OnceCell::new_with(consumer.release.clone()),
            states: Arc::clone(&consumer.states),
            counters: consumer.counters.with_names(&handlers.names),
            handlers,
            health: consumer.health.clone(),
            filter: EventFilter::new(),
            prefetch: PrefetchLimit::new(options.prefetch, options.prefetch_bytes),
            lost: LostMessages::new(consumer.health.clone(), outbox.metrics().clone()),
            lanes: Arc::default(),
            limits,
            calls,
            connections: Connections::new(
                outbox.clone(),
                concurrency,
                options.timers.connection_margin,
            ),
            batches,
            running: RunningHandlers::new(consumer.health.clone(), outbox.metrics().clone()),
            crashes: CrashWatch::new(list.has_leases),
            delay: HandlerDelay::new(list.has_leases && consumer.subscriber.has_delivery_limit()),
            loops: Loops::new(
                options.loop_threshold,
                consumer.health.clone(),
                outbox.metrics().clone(),
            ),
            commits: RecentCommits::default(),
            replays: ReplayTracker::default(),
            refusals: RecentRefusals::default(),
            outbox,
            options,
            expects_duplicates: AtomicBool::new(false),
            parked: Notify::new(),
            logged_events: Mutex::default(),
            tasks: TaskTracker::new(),
            stop,
            cancel: CancellationToken::new(),
        });
        let concurrent_lanes = concurrency.saturating_add(concurrent_calls);
        pipeline.spawn(RetryTask::new(Arc::clone(&pipeline), concurrent_lanes).run());
        pipeline.spawn(Arc::clone(&pipeline).watch_commits());
        pipeline.spawn(Arc::clone(&pipeline).watch_replays());
        if pipeline.handlers.sagas().next().is_some() {
            pipeline.spawn(Arc::clone(&pipeline).watch_sagas(SagaBacklog::new(consumer)));
        }
        pipeline
    }

    /// Cancels all tasks when the returned guard is dropped.
    pub(super) fn cancel_on_drop(&self) -> DropGuard {
        self.cancel.clone().drop_guard()
    }

    /// The consumers for which messages are handled or parked.
    fn consumers(&self) -> Arc<KnownConsumers> {
        Arc::clone(&lock(&self.consumers))
    }

    pub(super) fn use_consumers(&self, known: KnownConsumers) {
        *lock(&self.consumers) = Arc::new(known);
        // The messages of ended consumers are due.
        self.parked.notify_one();
    }

    /// The release of this program. It is determined when it is first needed.
    async fn release(&self) -> &str {
        let release = self.release.get_or_init(|| async {
            match hash_executable().await {
                Some(hash) => hash,
                None => self.outbox.inner.clock.new_id().simple().to_string(),
            }
        });
        release.await
    }

    /// Receives a delivery. `in_progress` is dropped when the delivery is acknowledged or redelivered.
    pub(super) fn receive(
        self: &Arc<Self>,
        delivery: Delivery,
        slot: PrefetchSlot,
        in_progress: TaskTrackerToken,
    ) {
        if delivery.answer.is_near_delivery_limit() {
            self.delay.extend();
        }
        match self.lanes.receive(delivery, slot, in_progress) {
            Received::First(lane) => self.start(lane),
            Received::Waiting => {}
            Received::Redelivered(message) => {
                for handler in self.handlers.accepting(&message.metadata) {
                    self.counters.duplicate(handler.registration.consumer);
                }
            }
        }
    }

    /// Starts to handle the current message of a lane.
    fn start(self: &Arc<Self>, lane: OpenLane) {
        let Some(queue) = self.batch_queue(&lane.current) else {
            self.spawn(Arc::clone(self).handle_lane(lane, None, false));
            return;
        };
        if let Some(worker) = queue.push(lane, self.connections.register_waiting()) {
            self.spawn(Arc::clone(self).run_batches(Arc::clone(queue), worker));
        }
    }

    /// The batch queue for the next handler of a message. Returns `None` if the message is handled alone.
    fn batch_queue(&self, received: &ReceivedMessage) -> Option<&Arc<BatchQueue>> {
        if self.batches.is_empty() || self.is_watching() {
            return None;
        }
        let handler = self.next_handler(received)?;
        self.batches.get(handler.registration.consumer)
    }

    /// Handles the current message of a lane and starts the next one, unless the consumer stops before.
    async fn handle_lane(
        self: Arc<Self>,
        lane: OpenLane,
        permit: Option<Permit>,
        is_in_doubt: bool,
    ) {
        if permit.is_none() && !lane.current.is_near_delivery_limit {
            self.wait_for_handler_delay().await;
        }
        let permit = match permit {
            Some(permit) => Some(permit),
            None => self.connections.acquire(&self.stop).await,
        };
        let Some(permit) = permit else { return };
        // The future is large. Only lanes with a permit need the memory.
        let handled = Box::pin(self.handle(&lane.current, permit, is_in_doubt));
        if handled.await.is_some() {
            self.finish_lanes(vec![lane]).await;
        }
    }

    /// Acknowledges the current messages of these lanes, and starts the next ones.
    async fn finish_lanes(self: Arc<Self>, mut lanes: Vec<OpenLane>) {
        let deliveries = lanes
            .iter_mut()
            .flat_map(|lane| std::mem::take(&mut lane.current.deliveries));
        let deliveries = deliveries.collect();
        self.acknowledge(deliveries).await;
        let mut redelivered = Vec::new();
        for lane in lanes {
            let (deliveries, next) = lane.advance();
            redelivered.extend(deliveries);
            if let Some(next) = next {
                self.start(next);
            }
        }
        self.acknowledge(redelivered).await;
    }

    /// Lets each consumer of a message either handle or park it. Returns `None` if the consumer stops before.
    async fn handle(
        &self,
        received: &ReceivedMessage,
        mut permit: Permit,
        is_in_doubt: bool,
    ) -> Option<()> {
        let mut pending = self.pending_recipients(received, is_in_doubt);
        let mut problem = None;
        let mut failures = 0;
        loop {
            let (mut delay, mut not_parked) = (Duration::ZERO, None);
            for mut recipient in std::mem::take(&mut pending) {
                if self.stop.is_cancelled() {
                    self.connections.return_unused().await;
                    return None;
                }
                match self.handle_or_park(&mut recipient, received).await {
                    Ok(None) => continue,
                    Ok(Some(wait)) => delay = delay.max(wait),
                    Err(reason) => not_parked = Some(reason),
                }
                pending.push(recipient);
            }
            self.connections.return_unused().await;
            drop(permit);
            if pending.is_empty() {
                return Some(());
            }
            if let Some(reason) = not_parked {
                failures += 1;
                let problem = problem.get_or_insert_with(|| MessageProblem {
                    health: &self.health,
                    metadata: &received.message.metadata,
                });
                problem.report(&reason, failures);
                delay = delay.max(self.options.database_backoff(failures));
            }
            if !delay.is_zero() {
                self.stop.run_until_cancelled(sleep(delay)).await?;
            }
            let mut recipients = pending.iter_mut();
            permit = match recipients.find_map(|one| Some((one.needs_slot_of?, &mut one.slot))) {
                Some((consumer, slot)) => {
                    let (acquired, permit) = self.acquire(consumer).await?;
                    *slot = acquired;
                    permit
                }
                None => self.connections.acquire(&self.stop).await?,
            };
        }
    }

    /// Waits for a slot of a consumer, and then for a permit. There is no slot if the consumer is stalled. Returns
    /// `None` after the stop.
    ///
    /// The caller must not hold a permit, because other consumers may need it.
    async fn acquire(&self, consumer: &str) -> Option<(Option<HandlerSlot<'_>>, Permit)> {
        self.wait_for_handler_delay().await;
        let mut waiting = Some(self.connections.register_waiting());
        let mut slot = pin!(self.limits.of(consumer).wait_for_slot());
        let slot = async {
            if let Ok(slot) = timeout(MAX_TRANSACTION_AGE, slot.as_mut()).await {
                return slot;
            }
            // The transactions that were kept for this message are too old now.
            waiting = None;
            self.connections.return_unused().await;
            slot.await
        };
        let slot = self.stop.run_until_cancelled(slot).await;
        let permit = self.connections.acquire(&self.stop).await;
        drop(waiting);
        if permit.is_none() {
            self.connections.return_unused().await;
        }
        Some((slot.flatten(), permit?))
    }

    /// Acknowledges deliveries at the broker.
    async fn acknowledge(&self, deliveries: Vec<PendingAck>) {
        let limit = self.options.broker_timeout;
        let acks = deliveries.into_iter().map(|delivery| ack(delivery, limit));
        join_all(acks).await;
    }

    /// Waits until all received messages are finished, and cancels them at the shutdown deadline.
    pub(super) async fn finish(&self) -> Result<(), ConsumerError> {
        let deadline = self.options.shutdown_deadline;
        let start = Instant::now();
        self.tasks.close();
        if timeout(deadline, self.tasks.wait()).await.is_ok() {
            let _ = timeout(CANCEL_TIMEOUT, self.end_cancelled_attempts()).await;
            self.finish_replays(deadline.saturating_sub(start.elapsed()))
                .await;
            return Ok(());
        }
        let unfinished = self.tasks.len().max(self.lanes.len());
        self.cancel.cancel();
        let cancelled = async {
            self.tasks.wait().await;
            self.end_cancelled_attempts().await;
        };
        let _ = timeout(CANCEL_TIMEOUT, cancelled).await;
        Err(ConsumerError::Deadline {
            deadline,
            unfinished,
        })
    }

    /// Spawns a task that ends at the shutdown deadline.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let cancel = self.cancel.clone();
        self.tasks
            .spawn(cancel.run_until_cancelled_owned(Box::pin(task)));
    }
}

async fn ack(delivery: PendingAck, limit: Duration) {
    if fault::at(Point::BeforeAck).await.is_err() {
        return;
    }
    let reason = match timeout(limit, delivery.ack()).await {
        Ok(Ok(())) => return,
        Ok(Err(error)) => error_text::of_error(&error),
        Err(_) => format!("no response within {limit:?}"),
    };
    warn!(
        reason,
        "can't acknowledge a message; its redelivery will have no effect"
    );
}

/// A health problem that ends when the message is finished or redelivered.
struct MessageProblem<'a> {
    health: &'a HealthHandle,
    metadata: &'a Metadata,
}

impl MessageProblem<'_> {
    fn report(&self, reason: &str, failures: u32) {
        let (event, version) = (&self.metadata.event_type, self.metadata.schema_version);
        let text = "can neither be handled nor parked, and is retried";
        warn!(message_id = %self.metadata.message_id, reason, failures, "a message {text}");
        // Without the message's id, the health counts messages with the same reason.
        let reason = format!("a message of {event} v{version} {text}: {reason}");
        self.health.degrade(&self.part(), reason);
    }

    fn part(&self) -> String {
        format!("message {}", self.metadata.message_id)
    }
}

impl Drop for MessageProblem<'_> {
    fn drop(&mut self) {
        self.health.recover(&self.part());
    }
}
