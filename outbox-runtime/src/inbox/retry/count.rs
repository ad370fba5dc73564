use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::Notify;
use tokio::time::sleep;

use super::parked_health::ParkedHealth;
use crate::inbox::context::Context;
use crate::inbox::external_calls::UnsettledCalls;
use crate::inbox::handlers::linked_consumer_names;
use crate::store::Error;
use crate::task::{REPORT_TIMEOUT, Task};

/// The number of failed attempts after which a message degrades the health.
const MAX_HEALTHY_ATTEMPTS: u32 = 5;
/// Minimum time between two counts of the parked messages.
const COUNT_INTERVAL: Duration = Duration::from_millis(500);
/// Number of poll intervals after which the messages are counted again, even without a signal of a change.
const RECOUNT: u32 = 3;

/// Reports parked messages and unsettled calls to the health.
pub(crate) struct ParkedCountTask {
    context: Arc<Context>,
    health: ParkedHealth,
    calls: UnsettledCalls,
    pub(super) changed: Arc<Notify>,
}

impl ParkedCountTask {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        let handlers = &context.handlers;
        let mut health = ParkedHealth::new(
            &context.health,
            handlers.consumer_names(),
            linked_consumer_names(),
        );
        health.names = handlers.names.clone();
        Self {
            context: Arc::clone(context),
            health,
            calls: UnsettledCalls::new(context),
            changed: Arc::default(),
        }
    }
}

#[async_trait]
impl Task for ParkedCountTask {
    fn name(&self) -> &'static str {
        "counting parked messages"
    }

    fn timeout(&self) -> Duration {
        REPORT_TIMEOUT
    }

    /// The first signal follows the start of the lease, when the pauses of consumers are known.
    async fn begin(&mut self) {
        self.changed.notified().await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let mut summary = self
            .context
            .service
            .parked_summary(MAX_HEALTHY_ATTEMPTS)
            .await?;
        let known = self.context.consumers();
        for parked in &mut summary {
            if parked
                .consumer
                .as_ref()
                .is_some_and(|name| known.paused.contains(name))
            {
                // They wait for the operator, not for an instance.
                (parked.overdue, parked.unread) = (0, 0);
            }
        }
        self.calls.review(&self.context).await?;
        self.health.update(&summary);
        Ok(self.context.options.poll_interval.saturating_mul(RECOUNT))
    }

    async fn woken(&mut self) {
        sleep(COUNT_INTERVAL).await;
        self.changed.notified().await;
    }
}
