use std::collections::{BTreeSet, HashMap};
use std::future::pending;
use std::panic::resume_unwind;
use std::sync::Arc;

use tokio::task::{Id, JoinError, JoinSet};

use super::lane::{LaneRetries, RETRYING};
use crate::inbox::admission::Probe;
use crate::store::{DueLane, Error};

/// The result of a task: the lanes of a batch that must continue alone.
type Ended = Result<Vec<DueLane>, Error>;

/// The parked lanes that this instance is retrying. Dropping it cancels their tasks.
pub(super) struct RunningLanes {
    retries: Arc<LaneRetries>,
    tasks: JoinSet<Ended>,
    /// The tasks by consumer and lane.
    lanes: HashMap<String, HashMap<String, Id>>,
    ended: Vec<Result<(Id, Ended), JoinError>>,
}

impl RunningLanes {
    pub(super) fn new(retries: LaneRetries) -> Self {
        Self {
            retries: Arc::new(retries),
            tasks: JoinSet::new(),
            lanes: HashMap::new(),
            ended: Vec::new(),
        }
    }

    pub(super) fn count(&self, consumer: &str) -> usize {
        self.lanes.get(consumer).map_or(0, HashMap::len)
    }

    /// The consumers with running lanes.
    pub(super) fn consumers(&self) -> impl Iterator<Item = &str> {
        let running = self.lanes.iter().filter(|(_, lanes)| !lanes.is_empty());
        running.map(|(consumer, _)| consumer.as_str())
    }

    pub(super) fn of(&self, consumer: &str) -> BTreeSet<String> {
        let lanes = self.lanes.get(consumer).into_iter().flat_map(HashMap::keys);
        lanes.cloned().collect()
    }

    pub(super) fn contains(&self, due: &DueLane) -> bool {
        let lanes = self.lanes.get(&due.consumer);
        lanes.is_some_and(|lanes| lanes.contains_key(&due.lane))
    }

    pub(super) fn start(&mut self, due: DueLane, probe: Option<Probe>, rejoins: bool) {
        let (retries, lane) = (Arc::clone(&self.retries), due.lane.clone());
        let running = self.lanes.entry(due.consumer.clone()).or_default();
        let retry = async move {
            retries
                .retry_lane(due, probe, rejoins)
                .await
                .map(|()| Vec::new())
        };
        running.insert(lane, self.tasks.spawn(retry).id());
    }

    pub(super) fn start_batch(&mut self, consumer: String, due: &[DueLane]) {
        let (retries, lanes) = (Arc::clone(&self.retries), due.to_vec());
        let running = self.lanes.entry(consumer.clone()).or_default();
        let task = self.tasks.spawn(async move {
            let retry = Box::pin(retries.retry_together(&consumer, lanes));
            retries.context.service.unless_lost(RETRYING, retry).await
        });
        running.extend(due.iter().map(|due| (due.lane.clone(), task.id())));
    }

    /// Waits until a task has ended. It is cancel safe.
    pub(super) async fn ended(&mut self) {
        match self.tasks.join_next_with_id().await {
            Some(ended) => self.ended.push(ended),
            None => pending().await,
        }
    }

    /// Frees the lanes of the tasks that have ended, and returns whether there were any. It returns only one of their
    /// errors, so that they cause one backoff, and passes a panic on to the runner.
    pub(super) fn collect(&mut self) -> Result<bool, Error> {
        let mut result = Ok(false);
        while let Some(ended) = self
            .ended
            .pop()
            .or_else(|| self.tasks.try_join_next_with_id())
        {
            let task = ended.as_ref().map_or_else(JoinError::id, |(task, _)| *task);
            for lanes in self.lanes.values_mut() {
                lanes.retain(|_, other| *other != task);
            }
            result = result.and(Ok(true));
            match ended.map_err(JoinError::try_into_panic) {
                Ok((_, Ok(alone))) => alone
                    .into_iter()
                    .for_each(|lane| self.start(lane, None, true)),
                Ok((_, Err(error))) => result = Err(error),
                Err(Ok(panic)) => resume_unwind(panic),
                Err(Err(_cancelled)) => {}
            }
        }
        result
    }

    pub(super) async fn finish(&mut self) {
        while self.tasks.join_next().await.is_some() {}
    }
}
