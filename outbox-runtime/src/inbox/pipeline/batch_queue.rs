use std::collections::VecDeque;
use std::sync::Mutex;

use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::lanes::OpenLane;
use crate::lock::lock;

/// The maximum size doubles after this number of full batches without a failure. So if every batch fails, at most a
/// fifth of the attempts is wasted, and after a single failure the size grows quickly.
const GROW_AFTER: usize = 8;

/// The messages that wait for a batch of a consumer, in the order in which they were received.
pub(super) struct BatchQueue {
    pub(super) consumer: &'static str,
    inner: Mutex<Inner>,
    /// Has a token for each task that takes batches.
    workers: TaskTracker,
    max_workers: usize,
}

struct Inner {
    /// Each lane counts as waiting for a permit.
    lanes: VecDeque<(OpenLane, TaskTrackerToken)>,
    size: BatchSize,
}

/// The current maximum size of a batch.
#[derive(Debug, Clone, Copy)]
struct BatchSize {
    current: usize,
    max: usize,
    /// The number of messages without a failure since the last change.
    successes: usize,
}

impl BatchQueue {
    pub(super) fn new(consumer: &'static str, max_size: usize, max_workers: usize) -> Self {
        Self {
            consumer,
            inner: Mutex::new(Inner {
                lanes: VecDeque::new(),
                size: BatchSize::new(max_size),
            }),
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
        let mut inner = lock(&self.inner);
        inner.lanes.push_back((lane, waiting));
        (self.workers.len() < self.max_workers).then(|| self.workers.token())
    }

    /// Takes the next batch. If the queue is empty, it returns `None`, and the worker must end.
    pub(super) fn take(
        &self,
        worker: TaskTrackerToken,
    ) -> Option<(TaskTrackerToken, Vec<OpenLane>)> {
        let mut inner = lock(&self.inner);
        if inner.lanes.is_empty() {
            // Dropped under the lock, so that the next message starts another worker.
            drop(worker);
            return None;
        }
        let count = inner.size.current.min(inner.lanes.len());
        let batch = inner.lanes.drain(..count).map(|(lane, _)| lane);
        Some((worker, batch.collect()))
    }

    /// Removes all messages, which are then redelivered.
    pub(super) fn clear(&self) {
        let lanes = std::mem::take(&mut lock(&self.inner).lanes);
        // The lock ends before the lanes are closed.
        drop(lanes);
    }

    /// Records a committed batch.
    pub(super) fn succeeded(&self, messages: usize) {
        lock(&self.inner).size.succeeded(messages);
    }

    /// Records a batch that was rolled back.
    pub(super) fn failed(&self, messages: usize) {
        lock(&self.inner).size.failed(messages);
    }
}

impl BatchSize {
    const fn new(max: usize) -> Self {
        Self {
            current: max,
            max,
            successes: 0,
        }
    }

    fn succeeded(&mut self, messages: usize) {
        self.successes = self.successes.saturating_add(messages);
        if self.successes >= self.current.saturating_mul(GROW_AFTER) {
            self.successes = 0;
            self.current = self.current.saturating_mul(2).min(self.max);
        }
    }

    fn failed(&mut self, messages: usize) {
        self.successes = 0;
        self.current = self.current.min(messages / 2).max(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_halve_the_size_and_successes_double_it() {
        let mut size = BatchSize::new(100);
        for expected in [50, 25, 12, 6, 3, 1, 1] {
            size.failed(size.current);
            assert_eq!(size.current, expected);
        }
        let mut handled = 0;
        while size.current < 100 {
            size.succeeded(size.current);
            handled += size.current;
        }
        assert_eq!(size.current, 100);
        assert!(handled < 2_000, "{handled}");
    }

    #[test]
    fn few_attempts_are_wasted_if_every_batch_fails() {
        let mut size = BatchSize::new(100);
        let (mut single, mut wasted) = (0, 0);
        for _ in 0..10_000 {
            if size.current == 1 {
                single += 1;
                size.succeeded(1);
            } else {
                wasted += size.current;
                size.failed(size.current);
            }
        }
        assert!(
            wasted * 4 < single + wasted,
            "{wasted} wasted, {single} single"
        );
    }

    #[test]
    fn the_size_of_a_failed_batch_counts() {
        let mut size = BatchSize::new(100);
        size.failed(4);
        assert_eq!(size.current, 2);
    }
}
