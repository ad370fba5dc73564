use std::collections::VecDeque;
use std::sync::Mutex;

use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::lanes::OpenLane;
use crate::lock::lock;

/// The messages that wait for a batch of a consumer, in the order in which they were received.
pub(super) struct BatchQueue {
    pub(super) consumer: &'static str,
    /// Each lane counts as waiting for a permit.
    lanes: Mutex<VecDeque<(OpenLane, TaskTrackerToken)>>,
    /// Has a token for each task that takes batches.
    workers: TaskTracker,
    max_workers: usize,
}

impl BatchQueue {
    pub(super) fn new(consumer: &'static str, max_workers: usize) -> Self {
        Self {
            consumer,
            lanes: Mutex::default(),
            workers: TaskTracker::new(),
            max_workers,
        }
    }

    /// Adds the current message of a lane. If it returns a token, the caller must start another worker with it.
    pub(super) fn push(
        &self,
        lane: OpenLane,
        waiting: TaskTrackerToken,
    ) -> Option<TaskTrackerToken> {
        let mut lanes = lock(&self.lanes);
        lanes.push_back((lane, waiting));
        (self.workers.len() < self.max_workers).then(|| self.workers.token())
    }

    /// Takes the next batch. If the queue is empty, it returns `None`, and the worker must end.
    pub(super) fn take(
        &self,
        worker: TaskTrackerToken,
        size: usize,
    ) -> Option<(TaskTrackerToken, Vec<OpenLane>)> {
        let mut lanes = lock(&self.lanes);
        if lanes.is_empty() {
            // Dropped under the lock, so that the next message starts another worker.
            drop(worker);
            return None;
        }
        let count = size.min(lanes.len());
        let batch = lanes.drain(..count).map(|(lane, _)| lane);
        Some((worker, batch.collect()))
    }

    /// Removes all messages, which are then redelivered.
    pub(super) fn clear(&self) {
        let lanes = std::mem::take(&mut *lock(&self.lanes));
        // The lock ends before the lanes are closed.
        drop(lanes);
    }
}
