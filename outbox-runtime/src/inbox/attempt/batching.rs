//! The size of the batches of each consumer, whether its messages are delivered or parked.
//!
//! If anything in a batch fails, all of it is rolled back, and each message is handled alone. So parked messages,
//! counters and retries are the same as without batches. `pipeline/batch_queue.rs` decides when a batch starts.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

use tracing::{info, warn};

use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::{AllSlots, BatchBudget};
use crate::inbox::options::{ConsumerOptions, DEFAULT_BATCH_SIZE};
use crate::lock::lock;

/// The maximum size doubles after this number of full batches without a failure. So if every batch fails, at most a
/// fifth of the attempts is wasted, and after a single failure the size grows quickly.
const GROW_AFTER: usize = 8;
/// Maximum number of batches without groups, after groups that most handlers have left.
const MAX_GROUP_PAUSE: u32 = 64;

pub(crate) struct Batching {
    pub(crate) budget: BatchBudget,
    /// The consumers whose handlers have left their groups.
    pauses: Mutex<BTreeMap<&'static str, GroupPause>>,
    /// The consumers with batches.
    sizes: BTreeMap<&'static str, Mutex<BatchSize>>,
    batch_locks: BTreeMap<&'static str, Arc<OnceLock<&'static str>>>,
}

/// Handlers that leave their group run twice. So while most of them do, groups are tried less and less often.
#[derive(Debug, Default)]
struct GroupPause {
    /// The number of batches of the last pause, and how many of them are left.
    length: u32,
    left: u32,
    is_reported: bool,
}

/// The current maximum size of a batch.
#[derive(Debug, Clone, Copy)]
struct BatchSize {
    current: usize,
    max: usize,
    /// The number of messages without a failure since the last change.
    successes: usize,
}

impl Batching {
    pub(super) fn new(context: &Context, slots: &AllSlots) -> Self {
        let options = &context.options;
        let wanted = options.batch_size;
        let budget = BatchBudget::new(options.prefetch, slots.hanging_batches());
        let size = wanted.min(budget.largest());
        let handlers = context
            .handlers
            .all()
            .filter(|&one| context.has_batches(one));
        let consumers = Vec::from_iter(handlers.map(|one| one.registration.consumer));
        if !consumers.is_empty() {
            report_size(options, wanted, size);
        }
        let consumers = || consumers.iter().copied();
        Self {
            budget,
            pauses: Mutex::default(),
            sizes: consumers()
                .map(|name| (name, Mutex::new(BatchSize::new(size))))
                .collect(),
            batch_locks: consumers().map(|name| (name, Arc::default())).collect(),
        }
    }

    pub(crate) fn consumers(&self) -> impl Iterator<Item = &'static str> {
        self.sizes.keys().copied()
    }

    /// The maximum size of the next batch.
    pub(crate) fn size(&self, consumer: &str) -> usize {
        self.sizes
            .get(consumer)
            .map_or(1, |size| lock(size).current)
    }

    /// The table whose batch lock the batches of a consumer take.
    pub(super) fn batch_lock(&self, consumer: &str) -> Option<Arc<OnceLock<&'static str>>> {
        self.batch_locks.get(consumer).cloned()
    }

    /// Whether the next batch has groups.
    pub(super) fn tries_groups(&self, consumer: &str) -> bool {
        let mut pauses = lock(&self.pauses);
        let Some(pause) = pauses.get_mut(consumer).filter(|pause| pause.left > 0) else {
            return true;
        };
        pause.left -= 1;
        false
    }

    pub(super) fn record_group(&self, handler: Handler, have_left: &[bool]) {
        let stayed = have_left.iter().filter(|has_left| !**has_left).count();
        let mut pauses = lock(&self.pauses);
        let pause = pauses.entry(handler.registration.consumer).or_default();
        pause.length = match stayed > 1 && stayed * 4 >= have_left.len() {
            true => 0,
            false => (pause.length * 2).clamp(1, MAX_GROUP_PAUSE),
        };
        pause.left = pause.length;
        if pause.length == MAX_GROUP_PAUSE / 4 && !std::mem::replace(&mut pause.is_reported, true) {
            info!(
                "`grouped` saves commits for {}, but can't combine its statements: most of its calls need the connection, or the aggregate of another call",
                handler.registration.function
            );
        }
    }

    pub(super) fn reset(&self, consumer: &str) {
        if let Some(mut size) = self.sizes.get(consumer).map(lock) {
            *size = BatchSize::new(size.max);
        }
    }

    /// Adapts the size to the result of a batch. One message counts as a success, so that a size of 1 can grow.
    pub(crate) fn record(&self, consumer: &str, messages: usize, is_committed: bool) {
        match self.sizes.get(consumer) {
            Some(size) if is_committed => lock(size).succeeded(messages),
            Some(size) => lock(size).failed(messages),
            None => {}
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
    match options.batch_size {
        DEFAULT_BATCH_SIZE => info!("{text}"),
        _ => warn!("{text}"),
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
        let mut single = 0;
        let mut wasted = 0;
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
