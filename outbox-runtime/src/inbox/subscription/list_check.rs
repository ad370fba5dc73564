use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::{Instant, sleep};
use tracing::warn;

use super::registration::{join, read_consumer_list, register_handlers};
use crate::inbox::context::Context;
use crate::inbox::handlers::MissingHandlers;
use crate::service::store_write;
use crate::store::{ConsumerList, Error, MAX_UNSEEN, MIN_UPTIME, RegisteredHandler, Signal};
use crate::task::{REPORT_TIMEOUT, Task};

/// The interval at which the list is checked for missing handlers, in durations of the lease.
const CHECK_LEASES: u32 = 2;

/// Records that the handlers of this program exist, and reports or ends those that no instance has.
pub(crate) struct ListCheckTask {
    context: Arc<Context>,
    missing: MissingHandlers,
    started_at: Instant,
}

#[async_trait]
impl Task for ListCheckTask {
    fn name(&self) -> &'static str {
        "checking the list of consumers"
    }

    fn timeout(&self) -> Duration {
        REPORT_TIMEOUT
    }

    async fn begin(&mut self) {
        sleep(self.interval()).await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let (service, handlers) = (&self.context.service, &self.context.handlers);
        let list = read_consumer_list(service, &handlers.group).await?;
        let list = register_handlers(service, &handlers.group, &handlers.keys(), list).await?;
        self.missing.update(&list);
        self.end_unseen(&list).await?;
        Ok(self.interval())
    }
}

impl ListCheckTask {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            missing: MissingHandlers::new(&context.health),
            started_at: Instant::now(),
        }
    }

    fn interval(&self) -> Duration {
        self.context.options.lease * CHECK_LEASES
    }

    /// Ends the handlers that no instance has had for a long time. The messages of a paused consumer keep waiting.
    async fn end_unseen(&self, list: &ConsumerList) -> Result<(), Error> {
        let is_unseen =
            |handler: &&RegisteredHandler| !handler.is_running && handler.unseen_for >= MAX_UNSEEN;
        let unseen = list.current().filter(is_unseen);
        let unseen = unseen.filter(|one| list.pause_of(&one.key.consumer).is_none());
        let unseen: BTreeSet<_> = unseen.map(|one| one.key.consumer.as_str()).collect();
        if self.started_at.elapsed() < MIN_UPTIME || unseen.is_empty() {
            return Ok(());
        }
        let ended = store_write!(
            self.context.service,
            "ending unused handlers",
            end_handlers(None, MAX_UNSEEN)
        )?;
        if ended {
            warn!(
                consumers = join(&unseen),
                "no instance has had handlers of these consumers for 7 days; they get no more messages"
            );
            self.context.service.signal(Signal::Consumers);
        }
        Ok(())
    }
}
