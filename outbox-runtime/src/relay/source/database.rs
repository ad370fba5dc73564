//! With the database broker, consumer groups read the outbox, and the relay follows the slowest one.
//!
//! So the backlog and the retention of any release wait for the groups, and a relay with another broker continues at the
//! first event that a group has not handled.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use async_trait::async_trait;
use tokio::time::Instant;

use crate::broker::{PublishError, Publisher};
use crate::domain::{Message, Shard};
use crate::error::error_text::Reason;
use crate::log_reader::PeriodicTask;
use crate::relay::context::Context;
use crate::service::{store_read, store_write};
use crate::store::{Error, partition_of};

const FOLLOWING: &str = "reading the positions of the consumer groups";

/// The ids that all groups have handled. Positions never pass them.
#[derive(Debug, Clone)]
pub(in crate::relay) struct Subscriptions {
    handled: BTreeMap<Shard, i64>,
    has_start: Arc<HasStart>,
    has_first_id: bool,
    pub(in crate::relay) task: PeriodicTask,
    /// Whether the group of the own inbox reads the outbox.
    pub(in crate::relay) has_own_group: bool,
}

/// Whether the start of the groups is stored. Events that a former relay has parked are above it, so they are delivered.
#[derive(Debug, Default)]
struct HasStart(AtomicBool);

#[async_trait]
impl Publisher for HasStart {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let result = |_| match self.0.load(Ordering::Relaxed) {
            true => Ok(()),
            false => Err(PublishError::transient(Reason(
                "the relay has not switched to `DatabaseBroker` yet".to_owned(),
            ))),
        };
        messages.iter().map(result).collect()
    }
}

impl Subscriptions {
    pub(in crate::relay) fn new() -> Self {
        Self {
            handled: BTreeMap::new(),
            has_start: Arc::default(),
            has_first_id: false,
            task: PeriodicTask::new("the relay can't follow the consumer groups", Instant::now()),
            has_own_group: true,
        }
    }

    /// The publisher for parked events.
    pub(in crate::relay) fn publisher(&self) -> Arc<dyn Publisher> {
        Arc::clone(&self.has_start) as _
    }

    pub(in crate::relay) fn limit(&self, shard: Shard) -> i64 {
        self.handled.get(&shard).copied().unwrap_or(0)
    }

    /// Whether a query is needed. `read` is the highest id of each shard that was read.
    pub(super) fn is_behind(&self, mut read: impl Iterator<Item = (Shard, i64)>) -> bool {
        !self.has_start.0.load(Ordering::Relaxed) || read.any(|(shard, id)| id > self.limit(shard))
    }

    pub(in crate::relay) fn forget(&mut self) {
        self.handled.clear();
    }

    pub(in crate::relay) async fn update(&mut self, context: &Context, read: BTreeMap<Shard, i64>) {
        match context.in_time(FOLLOWING, self.query(context, read)).await {
            Ok(()) => (self.task).succeeded(Instant::now() + context.limits.poll_max / 2, context),
            Err(error) => self.task.failed(&error, context),
        }
    }

    async fn query(
        &mut self,
        context: &Context,
        mut read: BTreeMap<Shard, i64>,
    ) -> Result<(), Error> {
        let service = &context.service;
        if !self.has_start.0.load(Ordering::Relaxed) {
            service.adopt_groups(self.has_own_group).await?;
            self.has_start.0.store(true, Ordering::Relaxed);
        }
        if !self.has_first_id && read.values().any(|id| *id > 0) {
            store_write!(service, FOLLOWING, store_first_id())?;
            self.has_first_id = true;
        }
        let lowest = store_read!(service, FOLLOWING, lowest_positions(None))?;
        for (&shard, id) in &mut read {
            let of_partition = lowest.iter().find(|one| one.0 == partition_of(shard));
            *id = of_partition
                .and_then(|one| one.1)
                .map_or(*id, |handled| handled.min(*id));
        }
        self.handled = read;
        Ok(())
    }
}
