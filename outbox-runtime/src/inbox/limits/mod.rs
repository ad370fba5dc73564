//! Limits how much runs at the same time.
//!
//! A handler needs a *slot* of its consumer (`consumer_limits.rs`) and a *permit* of all consumers, which stands for a
//! connection (`connections.rs`). `prefetch_limit.rs` limits the received messages, and `call_limits.rs` the requests
//! of each external call.

mod call_limits;
mod connections;
mod consumer_circuit;
mod consumer_limits;
mod delivery_limit;
mod prefetch_limit;
mod slow_handlers;

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;

use tokio::time::{sleep_until, timeout};

use self::call_limits::CallLimit;
pub(crate) use self::call_limits::CallSlot;
use self::connections::{Connections, MAX_TRANSACTION_AGE};
pub(crate) use self::connections::{OpenTransaction, Permit, count_down};
pub(crate) use self::consumer_circuit::Retries;
use self::consumer_limits::ConsumerLimits;
pub(crate) use self::consumer_limits::HandlerSlot;
pub(crate) use self::delivery_limit::HandlerDelay;
pub(crate) use self::prefetch_limit::{PrefetchLimit, PrefetchSlot};
use self::slow_handlers::SlowHandler;
use super::context::Context;
use crate::store::Backend;

/// The limits that delivered and parked messages share.
pub(crate) struct Limits<DB: Backend> {
    context: Arc<Context<DB>>,
    /// The number of permits.
    pub(crate) concurrency: usize,
    pub(crate) connections: Connections,
    pub(crate) consumers: ConsumerLimits,
    /// The limits of each external call, by its name.
    pub(crate) calls: BTreeMap<&'static str, CallLimit>,
    pub(crate) delay: HandlerDelay,
}

impl<DB: Backend> Limits<DB> {
    pub(crate) fn new(context: &Arc<Context<DB>>, delay: HandlerDelay) -> Self {
        let (outbox, options, handlers) = (&context.outbox, &context.options, &context.handlers);
        let (health, metrics) = (&context.health, outbox.inner.metrics());
        let max_connections = outbox.pool().options().get_max_connections();
        let concurrency = options.concurrency_with(max_connections);
        // On SQLite, a handler that hangs holds the write lock, so a limit has no use.
        let concurrent_handlers = match DB::CAPABILITIES.has_single_writer {
            true => 1,
            false => concurrency.min(options.prefetch),
        };
        let consumers = ConsumerLimits::new(
            (&handlers.consumer_names(), &handlers.names),
            (concurrent_handlers, max_connections as usize),
            options,
            health,
            metrics,
        );
        let limit = |call| CallLimit::new(call, options.backoff, health, metrics);
        let calls = handlers.calls().map(|call| (call.name, limit(call)));
        let margin = options.timers.connection_margin;
        Self {
            context: Arc::clone(context),
            concurrency,
            connections: Connections::new(outbox.inner.service.clone(), concurrency, margin),
            consumers,
            calls: calls.collect(),
            delay,
        }
    }

    /// Waits for a permit. Returns `None` after the stop.
    pub(crate) fn acquire_permit(&self) -> impl Future<Output = Option<Permit>> {
        self.connections.acquire(&self.context.stop)
    }

    /// Waits for a slot of a consumer, and then for a permit. There is no slot if the consumer is stalled. Returns
    /// `None` after the stop.
    ///
    /// The caller must not hold a permit, because other consumers may need it.
    pub(crate) async fn acquire(
        &self,
        consumer: &str,
    ) -> Option<(Option<HandlerSlot<'_>>, Permit)> {
        self.wait_for_handler_delay().await;
        let mut waiting = Some(self.connections.register_waiting());
        let mut slot = pin!(self.consumers.of(consumer).wait_for_slot());
        let slot = async {
            if let Ok(slot) = timeout(MAX_TRANSACTION_AGE, slot.as_mut()).await {
                return slot;
            }
            // The transactions that were kept for this message are too old now.
            waiting = None;
            self.connections.return_unused();
            slot.await
        };
        let slot = self.context.stop.run_until_cancelled(slot).await;
        let permit = self.acquire_permit().await;
        drop(waiting);
        if permit.is_none() {
            self.connections.return_unused();
        }
        Some((slot.flatten(), permit?))
    }

    /// Waits until handlers may start, or until the consumer stops. The caller must not hold a permit.
    pub(crate) async fn wait_for_handler_delay(&self) {
        let stop = &self.context.stop;
        while let Some(end) = self.delay.end().filter(|_| !stop.is_cancelled()) {
            self.connections.return_kept();
            Box::pin(stop.run_until_cancelled(sleep_until(end))).await;
        }
    }

    /// Runs a handler, and counts it while it is slow.
    pub(crate) async fn note_if_slow<T>(
        &self,
        consumer: &str,
        handler: impl Future<Output = T>,
    ) -> T {
        let mut handler = pin!(handler);
        if !self.consumers.has_slots() {
            return handler.await;
        }
        let slow_after = self.context.options.timers.stalled_after;
        if let Ok(result) = timeout(slow_after, handler.as_mut()).await {
            return result;
        }
        let _slow = SlowHandler::new(&self.consumers, &self.connections, consumer);
        handler.await
    }
}
