//! Takes a message from its delivery ([`receive`](Pipeline::receive)) to its acknowledgement
//! ([`process`](Pipeline::process)). `inbox/limits/mod.rs` explains slots and permits.
//!
//! 1. The message waits in the lane of its ordering key (`lanes.rs`).
//! 2. `routing.rs` decides who receives it, and `recipients.rs` applies that.
//! 3. Each of them handles or parks it (`dispatch.rs`). Those that could do neither try again (`pending.rs`).
//! 4. It is acknowledged at the broker, and the next message of its lane starts.
//!
//! If batches are on, messages first share a transaction for each of their handlers (`batches.rs`).

mod batch_queue;
mod batches;
mod dispatch;
mod lanes;
mod pending;
mod recipients;
mod routing;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::timeout;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::warn;

use self::batch_queue::BatchQueue;
use self::batches::{BatchOutcome, Batches};
use self::dispatch::Dispatcher;
use self::lanes::{Lanes, OpenLane, PendingAck, Received};
use self::pending::Pending;
use self::recipients::Recipients;
use super::attempt::Attempts;
use super::context::Context;
use super::limits::{HandlerSlot, Limits, Permit, PrefetchSlot};
use super::parking::{AttemptHistory, Parking};
use super::tasks::Tasks;
use crate::broker::Delivery;
use crate::cooperative::Cooperative;
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::store::Backend;

/// Handles the delivered messages of a running consumer.
pub(crate) struct Pipeline<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    lanes: Arc<Lanes>,
    recipients: Recipients<DB>,
    dispatcher: Dispatcher<DB>,
    batches: Batches<DB>,
    tasks: Tasks,
}

impl<DB: Backend> Pipeline<DB> {
    pub(crate) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        attempts: &Arc<Attempts<DB>>,
        parking: &Arc<Parking<DB>>,
        tasks: &Tasks,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            lanes: Arc::default(),
            recipients: Recipients::new(context),
            dispatcher: Dispatcher::new(context, limits, attempts, parking),
            batches: Batches::new(context, limits, attempts),
            tasks: tasks.clone(),
        }
    }

    /// The number of lanes with messages.
    pub(crate) fn open_lanes(&self) -> usize {
        self.lanes.len()
    }

    /// Receives a delivery. `in_progress` is dropped when the delivery is acknowledged or redelivered.
    pub(crate) fn receive(
        self: &Arc<Self>,
        delivery: Delivery,
        slot: PrefetchSlot,
        in_progress: TaskTrackerToken,
    ) {
        if delivery.answer.is_near_delivery_limit() {
            self.limits.delay.extend();
        }
        match self.lanes.receive(delivery, slot, in_progress) {
            Received::First(lane) => self.start(lane),
            Received::Waiting => {}
            Received::Redelivered(message) => {
                for handler in self.context.handlers.accepting(&message.metadata) {
                    self.context
                        .counters
                        .duplicate(handler.registration.consumer);
                }
            }
        }
    }

    /// Starts to handle the current message of a lane, alone or in a batch.
    fn start(self: &Arc<Self>, lane: OpenLane) {
        let Some(queue) = self.batches.queue_for(&lane.current) else {
            let history = AttemptHistory::default();
            return self
                .tasks
                .spawn(Arc::clone(self).process(lane, None, history));
        };
        if let Some(worker) = queue.push(lane, self.limits.connections.register_waiting()) {
            self.tasks
                .spawn(Arc::clone(self).run_batches(Arc::clone(queue), worker));
        }
    }

    /// Lets each consumer handle or park the current message of a lane, and only then acknowledges it. If the consumer
    /// stops before, the lane is dropped, and its messages are redelivered.
    async fn process(
        self: Arc<Self>,
        lane: OpenLane,
        permit: Option<Permit>,
        history: AttemptHistory,
    ) {
        let (context, limits, dispatcher) = (&self.context, &self.limits, &self.dispatcher);
        let received = &lane.current;
        if permit.is_none() && !received.is_near_delivery_limit {
            limits.wait_for_handler_delay().await;
        }
        let permit = match permit {
            Some(permit) => Some(permit),
            None => limits.acquire_permit().await,
        };
        let Some(mut permit) = permit else { return };
        // The future is large. Only lanes with a permit need the memory.
        let handled = Box::pin(async {
            let mut pending = Pending::new(self.recipients.find(received), history);
            loop {
                for mut recipient in pending.begin_round() {
                    if context.stop.is_cancelled() {
                        limits.connections.return_unused();
                        return None;
                    }
                    let outcome = dispatcher.handle_or_park(&mut recipient, received).await;
                    pending.add_outcome(recipient, outcome);
                }
                limits.connections.return_unused();
                drop(permit);
                if pending.is_empty() {
                    return Some(());
                }
                permit = pending.wait(context, limits, received).await?;
            }
        });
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

    /// Acknowledges deliveries at the broker.
    async fn acknowledge(&self, deliveries: Vec<PendingAck>) {
        let limit = self.context.options.broker_timeout;
        let acks = deliveries.into_iter().map(|delivery| ack(delivery, limit));
        join_all(acks.map(Cooperative::new)).await;
    }

    /// Handles batches until the queue is empty or the consumer stops.
    async fn run_batches(self: Arc<Self>, queue: Arc<BatchQueue>, mut worker: TaskTrackerToken) {
        let limits = &self.limits;
        while let Some((slot, permit)) = limits.acquire(queue.consumer).await {
            let Some((token, lanes)) = queue.take(worker) else {
                return limits.connections.return_unused();
            };
            worker = token;
            let must_park = limits.consumers.of(queue.consumer).must_park();
            let pass = self.context.gates.pass(queue.consumer);
            match slot.filter(|_| !must_park && pass.is_some()) {
                // The future is large.
                Some(slot) => Box::pin(self.process_batch(&queue, lanes, slot, permit)).await,
                // The messages are parked.
                None => self.start_alone(lanes, Some(permit), AttemptHistory::default()),
            }
        }
        // Dropped before the queue is cleared. Otherwise, a later message would start no worker and stay in the queue.
        drop(worker);
        queue.clear();
        limits.connections.return_unused();
    }

    /// Handles the current messages of these lanes together if possible, otherwise one by one.
    async fn process_batch(
        self: &Arc<Self>,
        queue: &BatchQueue,
        lanes: Vec<OpenLane>,
        mut slot: HandlerSlot<'_>,
        permit: Permit,
    ) {
        let split = self.batches.split(queue, lanes);
        let permit = if split.together.is_empty() {
            Some(permit)
        } else {
            match self
                .batches
                .run(queue, split.together, &mut slot, permit)
                .await
            {
                BatchOutcome::Committed(lanes) => self.finish_batch(lanes),
                BatchOutcome::Failed(lanes, history) => self.start_alone(lanes, None, history),
            }
            None
        };
        // Each of the others needs its own slot.
        drop(slot);
        self.start_alone(split.alone, permit, AttemptHistory::default());
        for lane in split.later {
            self.start(lane);
        }
    }

    /// Starts to handle the current messages of these lanes one by one. The first one can use a permit.
    fn start_alone(
        self: &Arc<Self>,
        lanes: Vec<OpenLane>,
        mut permit: Option<Permit>,
        history: AttemptHistory,
    ) {
        for lane in lanes {
            self.tasks
                .spawn(Arc::clone(self).process(lane, permit.take(), history));
        }
    }

    /// Continues with the next consumer of each message, and finishes those that have no other one.
    fn finish_batch(self: &Arc<Self>, lanes: Vec<OpenLane>) {
        let mut finished = Vec::with_capacity(lanes.len());
        for mut lane in lanes {
            lane.current.finished_handlers += 1;
            let (metadata, handlers) = (
                &lane.current.message.metadata,
                lane.current.finished_handlers,
            );
            match self.context.has_recipients(metadata, handlers) {
                true => self.start(lane),
                false => finished.push(lane),
            }
        }
        if !finished.is_empty() {
            self.tasks.spawn(Arc::clone(self).finish_lanes(finished));
        }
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
