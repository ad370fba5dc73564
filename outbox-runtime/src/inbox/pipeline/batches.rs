//! Handles several messages of a consumer in one transaction, with one claim and one commit.
//!
//! If anything in a batch fails, all of it is rolled back, and each message is handled alone. So parked messages,
//! counters and retries are the same as without batches. A batch does not wait for more messages.
//!
//! A message with several consumers is in a batch of each of them, one after another. So a consumer that hangs or fails
//! does not hold up the batches of others.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use time::OffsetDateTime;
use tracing::{info, warn};

use super::batch_queue::BatchQueue;
use super::lanes::{OpenLane, ReceivedMessage};
use crate::handler::HandlerRegistration;
use crate::inbox::attempt::{Attempts, Batch};
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::KeyedMessage;
use crate::inbox::limits::{HandlerSlot, Limits, Permit};
use crate::inbox::options::ConsumerOptions;
use crate::inbox::parking::AttemptHistory;
#[cfg(feature = "sequences")]
use crate::inbox::sequence::batch_order;
use crate::store::Backend;

/// The default size for handlers that take a slice of envelopes.
const DEFAULT_SIZE: usize = 100;

/// Selects the messages that share a transaction.
pub(super) struct Batches<DB: Backend> {
    context: Arc<Context<DB>>,
    attempts: Arc<Attempts<DB>>,
    /// A queue for each consumer with batches, by its name.
    queues: BTreeMap<&'static str, Arc<BatchQueue>>,
}

/// How the messages from a queue are handled.
pub(super) struct Split<DB: Backend> {
    /// The batch: no message, or at least two.
    pub(super) together: Vec<BatchMessage<DB>>,
    pub(super) alone: Vec<OpenLane>,
    /// These must wait, because the batch has the same idempotency key.
    pub(super) later: Vec<OpenLane>,
}

/// A message of a batch, with its handler and idempotency key.
pub(super) struct BatchMessage<DB: Backend> {
    lane: OpenLane,
    handler: Handler<DB>,
    key: String,
}

/// The result of a batch, with the lanes of its messages.
pub(super) enum BatchOutcome {
    Committed(Vec<OpenLane>),
    /// Each message must be handled alone.
    Failed(Vec<OpenLane>, AttemptHistory),
}

impl<DB: Backend> Batches<DB> {
    pub(super) fn new(
        context: &Arc<Context<DB>>,
        limits: &Limits<DB>,
        attempts: &Arc<Attempts<DB>>,
    ) -> Self {
        let options = &context.options;
        let wanted = options.batch.unwrap_or(DEFAULT_SIZE);
        let size = limits.consumers.batch_size(wanted, options.prefetch);
        let queue = |name| Arc::new(BatchQueue::new(name, size, limits.concurrency));
        let handlers = context.handlers.registrations();
        let names = handlers
            .filter(|handler| has_batches(context, handler))
            .map(|handler| handler.consumer);
        let queues: BTreeMap<_, _> = names.map(|name| (name, queue(name))).collect();
        if !queues.is_empty() {
            report_size(options, wanted, size.min(options.prefetch));
        }
        Self {
            context: Arc::clone(context),
            attempts: Arc::clone(attempts),
            queues,
        }
    }

    /// The queue for the next handler of a message. Returns `None` if the message is handled alone.
    pub(super) fn queue_for(&self, received: &ReceivedMessage) -> Option<&Arc<BatchQueue>> {
        if self.queues.is_empty() || self.attempts.crashes.is_watching() {
            return None;
        }
        let handler = self.next_handler(received)?;
        self.queues.get(handler.registration.consumer)
    }

    /// The next handler of a message that has not finished with it. Returns `None` if the message can't be in a batch.
    fn next_handler(&self, received: &ReceivedMessage) -> Option<Handler<DB>> {
        if received.decode_error.is_some() || received.is_near_delivery_limit {
            return None;
        }
        let mut handlers = self.context.handlers.accepting(&received.message.metadata);
        let next = handlers.nth(received.finished_handlers);
        next.filter(|handler| has_batches(&self.context, handler.registration))
    }

    /// Forms a batch from the current messages of these lanes.
    pub(super) fn split(&self, queue: &BatchQueue, lanes: Vec<OpenLane>) -> Split<DB> {
        let (mut together, mut alone, mut later) = (Vec::new(), Vec::new(), Vec::new());
        let mut seen = HashSet::new();
        for lane in lanes {
            let handler = self.next_handler(&lane.current);
            let key = handler.and_then(|handler| handler.key(&lane.current.message).ok());
            let has_values = |(handler, key): &(Handler<DB>, String)| {
                handler.registration.key_without_id(key).is_none()
            };
            match handler.zip(key).filter(has_values) {
                Some((handler, key)) if seen.insert(key.clone()) => {
                    together.push(BatchMessage { lane, handler, key });
                }
                Some(_) => later.push(lane),
                None => alone.push(lane),
            }
        }
        if together.len() <= 1 {
            // It counts as a success, so that a size of 1 can grow.
            queue.succeeded(together.len());
            alone.extend(together.pop().map(|message| message.lane));
        } else if self
            .context
            .handlers
            .sagas()
            .any(|saga| saga == queue.consumer)
        {
            // The keys begin with the saga's id. So all batches lock sagas in the same order, and don't deadlock.
            together.sort_unstable_by(|one, other| one.key.cmp(&other.key));
        }
        #[cfg(feature = "sequences")]
        together.sort_by_cached_key(|one| batch_order(one.handler, &one.lane.current.message));
        Split {
            together,
            alone,
            later,
        }
    }

    /// Makes an attempt with a batch, and adapts the size of the next ones.
    pub(super) async fn run(
        &self,
        queue: &BatchQueue,
        messages: Vec<BatchMessage<DB>>,
        slot: &mut HandlerSlot<'_>,
        permit: Permit,
    ) -> BatchOutcome {
        let guard = self.attempts.crashes.begin_unwatched().await;
        let batch = Batch::begin(&self.attempts, messages.iter().map(BatchMessage::item));
        let result = batch.run(slot).await;
        drop(guard);
        // Others can use the permit during the acknowledgements.
        drop(permit);
        let lanes: Vec<_> = messages.into_iter().map(|message| message.lane).collect();
        match result {
            Ok(()) => {
                queue.succeeded(lanes.len());
                BatchOutcome::Committed(lanes)
            }
            Err(failure) => {
                queue.failed(lanes.len());
                BatchOutcome::Failed(lanes, AttemptHistory::after_batch(&failure))
            }
        }
    }
}

/// Logs if `prefetch` limits the size of batches. It is a warning if the user has set the size.
fn report_size(options: &ConsumerOptions, wanted: usize, size: usize) {
    if size >= wanted {
        return;
    }
    let text = format!(
        "`prefetch` is {}, which limits a batch to {size} messages instead of {wanted}; raise `prefetch`",
        options.prefetch
    );
    match options.batch {
        Some(_) => warn!("{text}"),
        None => info!("{text}"),
    }
}

fn has_batches<DB: Backend>(context: &Context<DB>, handler: &HandlerRegistration) -> bool {
    match context.options.batch {
        // A message that needs an external call is parked.
        Some(size) => size > 1 && handler.after.is_none(),
        None => handler.batch_entry::<DB>().is_some(),
    }
}

impl<DB: Backend> BatchMessage<DB> {
    fn item(&self) -> (KeyedMessage<'_, DB>, Option<OffsetDateTime>) {
        let received = &self.lane.current;
        let keyed = KeyedMessage::new(self.handler, &received.message, &self.key);
        (keyed, received.published_at)
    }
}
