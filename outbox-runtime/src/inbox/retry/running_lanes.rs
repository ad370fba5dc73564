use std::collections::HashMap;

use tokio::task::{Id, JoinError, JoinSet};

use crate::store::{DueLane, Error};

/// The lowest value of `max_lanes`.
const MIN_LANES: usize = 100;

/// The parked lanes that this instance is retrying, each in a task. Dropping it cancels them.
pub(super) struct RunningLanes {
    tasks: JoinSet<Result<(), Error>>,
    /// The tasks by consumer and lane.
    lanes: HashMap<String, HashMap<String, Id>>,
    /// Maximum number of tasks of a consumer, at least twice the concurrency.
    pub(super) max_lanes: usize,
}

impl RunningLanes {
    pub(super) fn new(concurrency: usize) -> Self {
        Self {
            tasks: JoinSet::new(),
            lanes: HashMap::new(),
            max_lanes: MIN_LANES.max(concurrency.saturating_mul(2)),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.tasks.is_empty()
    }

    /// Whether to query further lanes of a consumer. With more than half of `max_lanes`, some tasks wait for others.
    pub(super) fn needs_lanes(&self, consumer: &str) -> bool {
        self.lanes.get(consumer).map_or(0, HashMap::len) <= self.max_lanes / 2
    }

    /// Spawns the retry of a lane, unless it is running or its consumer has `max_lanes`.
    pub(super) fn start<F>(&mut self, due: DueLane, retry: impl FnOnce(DueLane) -> F)
    where
        F: Future<Output = Result<(), Error>> + Send + 'static,
    {
        let running = self.lanes.entry(due.consumer.clone()).or_default();
        if running.len() < self.max_lanes && !running.contains_key(&due.lane) {
            let lane = due.lane.clone();
            running.insert(lane, self.tasks.spawn(retry(due)).id());
        }
    }

    /// Waits until a task has ended, and returns its result. Returns `None` without tasks. It is cancel safe.
    pub(super) async fn join_next(&mut self) -> Option<Result<(), Error>> {
        let ended = self.tasks.join_next_with_id().await?;
        Some(self.remove(ended))
    }

    /// Like [`join_next`](Self::join_next), without waiting.
    pub(super) fn try_join_next(&mut self) -> Option<Result<(), Error>> {
        let ended = self.tasks.try_join_next_with_id()?;
        Some(self.remove(ended))
    }

    fn remove(&mut self, ended: Result<(Id, Result<(), Error>), JoinError>) -> Result<(), Error> {
        let (task, result) = ended.unwrap_or_else(|error| (error.id(), Ok(())));
        for lanes in self.lanes.values_mut() {
            lanes.retain(|_, other| *other != task);
        }
        result
    }
}
