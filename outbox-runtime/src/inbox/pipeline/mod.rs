//! Takes a message from its delivery ([`receive`](Pipeline::receive)) to its acknowledgement
//! ([`process`](Pipeline::process)).
//!
//! 1. The message waits in the lane of its ordering key (`lanes.rs`).
//! 2. `routing.rs` decides who receives it, and `recipients.rs` applies that.
//! 3. Each of them handles or parks it (`dispatch.rs`). Those that could do neither try again.
//! 4. It is acknowledged at the broker, and the next message of its lane starts.
//!
//! Messages first have one batch for each of their handlers that has batches, one after another. So a consumer that
//! hangs or fails does not hold up the batches of others.

mod batch_queue;
mod dispatch;
mod lanes;
mod recipients;
mod routing;

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use futures_util::future::join_all;
use tokio::time::{Instant, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::Level;

use self::batch_queue::{BatchQueue, Waiting};
use self::dispatch::{Dispatch, Pending};
use self::lanes::{Arrival, Lanes, OpenLane, PendingAck, Received, ReceivedMessage};
use self::recipients::Recipients;
use super::admission::{Ticket, Work};
use super::attempt::Attempts;
use super::context::Context;
use super::external_calls::ExternalCalls;
use super::handlers::Handler;
use super::limits::{Permit, PrefetchSlot};
use super::parking::EarlierAttempts;
use super::plan::{Facts, Way, plan};
use crate::broker::Delivery;
use crate::broker::audience::Audience;
use crate::cooperative::Cooperative;
use crate::domain::MessageId;
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::policy::backlog::EventCounts;
use crate::task::Runner;

/// Handles the delivered messages of a running consumer.
pub(crate) struct Pipeline {
    context: Arc<Context>,
    attempts: Arc<Attempts>,
    calls: Arc<ExternalCalls>,
    lanes: Arc<Lanes>,
    recipients: Recipients,
    /// A queue for each consumer with batches.
    queues: BTreeMap<&'static str, Arc<BatchQueue>>,
    tasks: Runner,
}

impl Pipeline {
    pub(crate) fn new(
        attempts: &Arc<Attempts>,
        calls: &Arc<ExternalCalls>,
        tasks: &Runner,
    ) -> Self {
        let context = &attempts.context;
        let queue = |name| {
            (
                name,
                Arc::new(BatchQueue::new(name, context.connections.concurrency)),
            )
        };
        Self {
            context: Arc::clone(context),
            attempts: Arc::clone(attempts),
            calls: Arc::clone(calls),
            lanes: Arc::default(),
            recipients: Recipients::new(context),
            queues: attempts.batching.consumers().map(queue).collect(),
            tasks: tasks.clone(),
        }
    }

    /// The number of lanes with messages.
    pub(crate) fn open_lanes(&self) -> usize {
        self.lanes.len()
    }

    /// See [`Lanes::count`].
    pub(crate) fn count(&self) -> (EventCounts, usize) {
        self.lanes.count()
    }

    /// See [`Lanes::arrivals`].
    pub(crate) fn arrivals<J: Copy>(
        &self,
        job_of: impl Fn(MessageId) -> Option<J>,
    ) -> Vec<(Arrival, Option<J>)> {
        self.lanes.arrivals(job_of)
    }

    /// Receives a delivery. See [`Lanes::receive`].
    pub(crate) fn receive(
        self: &Arc<Self>,
        delivery: Delivery,
        slot: PrefetchSlot,
        in_progress: TaskTrackerToken,
        withdrawn: &CancellationToken,
    ) {
        if delivery.answer.is_near_delivery_limit() {
            self.attempts.admission.delay.extend();
        }
        match self.lanes.receive(delivery, slot, in_progress, withdrawn) {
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
        let handler = self.batch_handler(&lane.current);
        let Some(queue) = handler.and_then(|one| self.queues.get(one.registration.consumer)) else {
            return self.start_alone([lane], None, EarlierAttempts::default());
        };
        let follower = lane
            .current
            .handlers(&self.context)
            .find(|&one| !self.context.has_batches(one));
        let waiting = Waiting {
            lane,
            combines_statements: handler.is_some_and(Handler::combines_statements),
            follower: follower.map(|one| one.registration.consumer),
            _token: self.context.connections.register_waiting(),
        };
        if let Some(worker) = queue.push(waiting) {
            self.tasks
                .spawn(Arc::clone(self).run_batches(Arc::clone(queue), worker));
        }
    }

    /// The next handler of a message that has not finished with it. Returns `None` if the message can't be in a batch.
    fn batch_handler(&self, received: &ReceivedMessage) -> Option<Handler> {
        if self.queues.is_empty() || received.decode_error.is_some() || received.is_withdrawn() {
            return None;
        }
        let next = received
            .handlers(&self.context)
            .nth(received.finished_handlers)?;
        let facts = Facts {
            is_near_delivery_limit: received.is_near_delivery_limit,
            ..self.attempts.facts(next, &received.message.metadata)
        };
        (plan(&facts) == Way::Batch).then_some(next)
    }

    /// Lets each consumer handle or park the current message of a lane, and only then acknowledges it. If the consumer
    /// stops before, the lane is dropped, and its messages are redelivered.
    async fn process(
        self: Arc<Self>,
        mut lane: OpenLane,
        permit: Option<Permit>,
        earlier: EarlierAttempts,
    ) {
        if self
            .dispatch(&lane.current, permit, earlier)
            .await
            .is_none()
        {
            return;
        }
        if lane.current.is_withdrawn() {
            lane.current.deliveries.clear();
        }
        self.finish_lanes(vec![lane]).await;
    }

    async fn dispatch(
        &self,
        received: &ReceivedMessage,
        mut permit: Option<Permit>,
        earlier: EarlierAttempts,
    ) -> Option<()> {
        let context = &self.context;
        let attempts = &*self.attempts;
        let dispatch = Dispatch {
            attempts,
            received,
            lanes: &self.lanes,
            calls: &self.calls,
            tasks: &self.tasks,
        };
        let shares = || {
            let next = received.handlers(context).nth(received.finished_handlers);
            next.is_some_and(|one| plan(&dispatch.facts(one, earlier, false)) == Way::Shared)
        };
        if permit.is_none() && !shares() {
            let waiting = self.first_permit(received);
            match received.withdrawn.run_until_cancelled(waiting).await {
                Some(acquired) => permit = Some(acquired?),
                // A connection may have been kept for it.
                None => context.connections.return_unused(),
            }
        }
        if received.is_withdrawn() {
            return Some(());
        }
        let pending = Pending::all(self.recipients.find(received), earlier);
        // The future is large. Lanes that wait for their first permit don't need the memory.
        Box::pin(dispatch.run(pending, permit)).await
    }

    /// Waits for a permit. Returns `None` after the stop.
    ///
    /// Permits are given out in the order of arrival. If all messages of a slow consumer's backlog queued for them, an
    /// urgent event would wait for 200 slow handlers. So only one of those messages queues at a time.
    async fn first_permit(&self, received: &ReceivedMessage) -> Option<Permit> {
        let context = &self.context;
        let slots = &self.attempts.admission.slots;
        let audience = received.audience.as_deref();
        let is_behind = audience.and_then(Audience::behind).is_some();
        let slow = received
            .handlers(context)
            .take_while(|_| is_behind)
            .map(|handler| handler.registration.consumer)
            .find(|consumer| !context.load.is_fast(consumer));
        let _first = match slow {
            Some(consumer) => {
                let _waiting = context.connections.register_waiting();
                Some(Box::pin(slots.of(consumer).next_of_backlog.lock()).await)
            }
            None => None,
        };
        context.connections.acquire(&context.stop).await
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
        let acks = deliveries
            .into_iter()
            .map(|delivery| ack(delivery, &self.context));
        join_all(acks.map(Cooperative::new)).await;
    }

    /// Handles batches until the queue is empty or the consumer stops.
    async fn run_batches(self: Arc<Self>, queue: Arc<BatchQueue>, mut worker: TaskTrackerToken) {
        let admission = &self.attempts.admission;
        let consumer = queue.consumer;
        loop {
            let starting = queue.wait_for_start(&self.attempts).await;
            let Some(ticket) = admission.admit(consumer, None, Work::Ordinary, None).await else {
                break;
            };
            let Some((token, lanes, _running)) = queue.take(worker, &self.attempts) else {
                return;
            };
            drop(starting);
            worker = token;
            match ticket.may_run() {
                // The future is large.
                true => Box::pin(self.process_batch(consumer, lanes, ticket)).await,
                false => self.start_alone(lanes, ticket.finish().await, EarlierAttempts::default()),
            }
        }
        // Dropped before the queue is cleared. Otherwise, a later message would start no worker and stay in the queue.
        drop(worker);
        queue.clear();
        self.context.connections.return_unused();
    }

    /// Handles the current messages of these lanes together if possible, otherwise one by one.
    async fn process_batch<'a>(
        self: &'a Arc<Self>,
        consumer: &str,
        lanes: Vec<OpenLane>,
        mut ticket: Ticket<'a>,
    ) {
        let attempts = &self.attempts;
        let mut seen = HashSet::new();
        let mut together = Vec::new();
        let mut alone = Vec::new();
        let mut later = Vec::new();
        for lane in lanes {
            let handler = self.batch_handler(&lane.current);
            let key = handler.and_then(|one| one.key_in_batch(&lane.current.message));
            match handler.zip(key) {
                Some((handler, key)) if seen.insert(key.clone()) => {
                    together.push((lane, handler, key))
                }
                Some(_) => later.push(lane),
                None => alone.push(lane),
            }
        }
        let permit = if together.len() <= 1 {
            attempts.batching.record(consumer, together.len(), true);
            alone.extend(together.pop().map(|(lane, ..)| lane));
            ticket.finish().await
        } else {
            let running = ticket.start_unwatched().await;
            let items: Vec<_> = together
                .iter()
                .map(|(lane, handler, key)| lane.current.item(*handler, Some(key), false))
                .collect();
            let since = Instant::now();
            let result = attempts.run(&running, &items, None).await;
            self.context.load.add(consumer, since, items.len());
            // Others can use the permit during the acknowledgements.
            drop(ticket);
            let lanes = together.into_iter().map(|(lane, ..)| lane);
            match result {
                Ok(()) => self.finish_batch(lanes.collect()),
                Err(failure) => {
                    self.start_alone(lanes, None, EarlierAttempts::after_batch(&failure))
                }
            }
            None
        };
        self.start_alone(alone, permit, EarlierAttempts::default());
        for lane in later {
            self.start(lane);
        }
    }

    /// Starts to handle the current messages of these lanes one by one. The first one can use a permit.
    fn start_alone(
        self: &Arc<Self>,
        lanes: impl IntoIterator<Item = OpenLane>,
        mut permit: Option<Permit>,
        earlier: EarlierAttempts,
    ) {
        for lane in lanes {
            self.tasks
                .spawn(Arc::clone(self).process(lane, permit.take(), earlier));
        }
    }

    /// Continues with the next consumer of each message, and finishes those that have no other one.
    fn finish_batch(self: &Arc<Self>, lanes: Vec<OpenLane>) {
        let mut finished = Vec::with_capacity(lanes.len());
        for mut lane in lanes {
            lane.current.finished_handlers += 1;
            let received = &lane.current;
            let context = &*self.context;
            let has_next = received
                .handlers(context)
                .nth(received.finished_handlers)
                .is_some();
            match has_next || !received.consumers_elsewhere(context).is_empty() {
                true => self.start(lane),
                false => finished.push(lane),
            }
        }
        if !finished.is_empty() {
            self.tasks.spawn(Arc::clone(self).finish_lanes(finished));
        }
    }
}

async fn ack(delivery: PendingAck, context: &Context) {
    let limit = context.options.broker_timeout;
    if fault::at(Point::BeforeAck).await.is_err() {
        return;
    }
    let reason = match timeout(limit, delivery.ack()).await {
        Ok(Ok(())) => return,
        Ok(Err(error)) => error_text::of_error(&error),
        Err(_) => format!("no response within {limit:?}"),
    };
    let text = format!("can't acknowledge a message; its redelivery will have no effect: {reason}");
    context.health.log(Level::WARN, "acknowledgements", text);
}
