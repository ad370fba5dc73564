//! The messages that wait for a batch of a consumer, and when the next batch starts.
//!
//! Many small slices or groups need more statements than a few full ones. So one that is not full gives way to running
//! work: to other batches of its consumer, or to a busy consumer for which its messages would wait next. Without such work,
//! it starts at once.

use std::collections::VecDeque;
use std::sync::Mutex;
use std::time::Duration;

use tokio::sync::{MutexGuard, Notify};
use tokio::time::{Instant, timeout};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::lanes::OpenLane;
use crate::inbox::attempt::Attempts;
use crate::inbox::limits::BatchRoom;
use crate::lock::lock;

/// Maximum time for which a batch gives way. A batch that runs for longer may hang, and delays no other one.
const MAX_DELAY: Duration = Duration::from_millis(50);
/// With two batches, the program prepares one while the database works on the other. One more starts if it is half
/// full.
const ENOUGH_BATCHES: usize = 2;
const CHECK_INTERVAL: Duration = Duration::from_millis(2);

pub(super) struct BatchQueue {
    pub(super) consumer: &'static str,
    /// In the order in which they were received.
    lanes: Mutex<VecDeque<Waiting>>,
    /// Has a token for each task that takes batches.
    workers: TaskTracker,
    max_workers: usize,
    /// The worker that starts the next batch holds it.
    starting: tokio::sync::Mutex<()>,
    /// When the running batches have started.
    running: Mutex<Vec<Instant>>,
    ended: Notify,
}

pub(super) struct Waiting {
    pub(super) lane: OpenLane,
    /// Whether its handler takes slices or is grouped.
    pub(super) combines_statements: bool,
    /// A consumer without batches that gets the message afterwards.
    pub(super) follower: Option<&'static str>,
    /// It counts as waiting for a permit.
    pub(super) _token: TaskTrackerToken,
}

/// Counts a batch as running until it is dropped.
pub(super) struct RunningBatch<'a> {
    queue: &'a BatchQueue,
    started_at: Instant,
    _room: BatchRoom<'a>,
}

impl BatchQueue {
    pub(super) fn new(consumer: &'static str, max_workers: usize) -> Self {
        Self {
            consumer,
            lanes: Mutex::default(),
            workers: TaskTracker::new(),
            max_workers,
            starting: tokio::sync::Mutex::default(),
            running: Mutex::default(),
            ended: Notify::new(),
        }
    }

    /// Adds the current message of a lane. If it returns a token, the caller must start another worker with it.
    pub(super) fn push(&self, waiting: Waiting) -> Option<TaskTrackerToken> {
        let mut lanes = lock(&self.lanes);
        lanes.push_back(waiting);
        (self.workers.len() < self.max_workers).then(|| self.workers.token())
    }

    /// Waits until the next batch should start. The caller keeps the guard until it has taken the batch.
    pub(super) async fn wait_for_start(&self, attempts: &Attempts) -> MutexGuard<'_, ()> {
        let (starting, since) = (self.starting.lock().await, Instant::now());
        while since.elapsed() < MAX_DELAY && self.gives_way(attempts) {
            let _ = timeout(CHECK_INTERVAL, self.ended.notified()).await;
        }
        starting
    }

    fn gives_way(&self, attempts: &Attempts) -> bool {
        let (lanes, size) = (lock(&self.lanes), attempts.batching.size(self.consumer));
        let ready = lanes.len().min(attempts.batching.budget.free());
        if ready >= size || lanes.is_empty() || !lanes.iter().all(|one| one.combines_statements) {
            return false;
        }
        let is_busy = |consumer| {
            let slots = attempts.admission.slots.of(consumer);
            !slots.has_free_slot() && !slots.is_stalled()
        };
        lock(&self.running)
            .iter()
            .filter(|at| at.elapsed() < MAX_DELAY)
            .count()
            >= ENOUGH_BATCHES + usize::from(ready >= size / 2)
            || lanes.len() < size && lanes.iter().all(|one| one.follower.is_some_and(is_busy))
    }

    /// Takes the next batch. If the queue is empty, it returns `None`, and the worker must end.
    pub(super) fn take<'a>(
        &'a self,
        worker: TaskTrackerToken,
        attempts: &'a Attempts,
    ) -> Option<(TaskTrackerToken, Vec<OpenLane>, RunningBatch<'a>)> {
        let (mut lanes, batching) = (lock(&self.lanes), &attempts.batching);
        if lanes.is_empty() {
            // Dropped under the lock, so that the next message starts another worker.
            drop(worker);
            return None;
        }
        // Withdrawn messages don't run, so they need no room. With small batches, each would wait for another ticket.
        let is_withdrawn = |one: &&Waiting| one.lane.current.is_withdrawn();
        let withdrawn = lanes.iter().take_while(is_withdrawn).count();
        let size = batching.size(self.consumer).min(lanes.len() - withdrawn);
        let room = batching.budget.take(size);
        let batch = lanes.drain(..withdrawn + room.messages);
        let batch = batch.map(|one| one.lane).collect();
        let started_at = Instant::now();
        lock(&self.running).push(started_at);
        Some((
            worker,
            batch,
            RunningBatch {
                queue: self,
                started_at,
                _room: room,
            },
        ))
    }

    /// Removes all messages, which are then redelivered.
    pub(super) fn clear(&self) {
        let lanes = std::mem::take(&mut *lock(&self.lanes));
        // The lock ends before the lanes are closed.
        drop(lanes);
    }
}

impl Drop for RunningBatch<'_> {
    fn drop(&mut self) {
        let mut running = lock(&self.queue.running);
        if let Some(index) = running.iter().position(|at| *at == self.started_at) {
            running.swap_remove(index);
        }
        self.queue.ended.notify_one();
    }
}
