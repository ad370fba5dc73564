//! Which messages are in one transaction, whether they are delivered or parked.
//!
//! If anything in a batch fails, all of it is rolled back, and each message is handled alone. So parked messages,
//! counters and retries are the same as without batches. `pipeline/batch_queue.rs` decides when a batch starts.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

use tracing::{info, warn};

use super::reserve::Item;
use crate::domain::Message;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::{AllSlots, BatchBudget};
use crate::inbox::options::ConsumerOptions;
use crate::lock::lock;

/// The default size for slices and groups.
const DEFAULT_SIZE: usize = 100;
/// The maximum size doubles after this number of full batches without a failure. So if every batch fails, at most a
/// fifth of the attempts is wasted, and after a single failure the size grows quickly.
const GROW_AFTER: usize = 8;
/// Maximum number of batches without groups, after groups that most handlers have left.
const MAX_GROUP_PAUSE: u32 = 64;

pub(crate) struct Batching {
    pub(crate) budget: BatchBudget,
    /// The consumers whose handlers have left their groups.
    pauses: Mutex<BTreeMap<&'static str, GroupPause>>,
    option: Option<usize>,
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
        let wanted = options.batch.unwrap_or(DEFAULT_SIZE);
        let budget = BatchBudget::new(options.prefetch, slots.hanging_batches());
        let size = wanted.min(budget.largest());
        let mut batching = Self {
            budget,
            pauses: Mutex::default(),
            option: options.batch,
            sizes: BTreeMap::new(),
            batch_locks: BTreeMap::new(),
        };
        let handlers = context
            .handlers
            .all()
            .filter(|&one| batching.applies_to(one));
        let sizes =
            handlers.map(|one| (one.registration.consumer, Mutex::new(BatchSize::new(size))));
        batching.sizes = sizes.collect();
        batching.batch_locks = batching
            .consumers()
            .map(|name| (name, Arc::default()))
            .collect();
        if !batching.sizes.is_empty() {
            report_size(options, wanted, size);
        }
        batching
    }

    pub(crate) fn consumers(&self) -> impl Iterator<Item = &'static str> {
        self.sizes.keys().copied()
    }

    pub(crate) fn applies_to(&self, handler: Handler) -> bool {
        let is_wanted = self
            .option
            .map_or(handler.combines_statements(), |size| size > 1);
        is_wanted && handler.registration.after.is_none()
    }

    /// The idempotency key of a message that can be in a batch. No two messages of a batch may have the same.
    pub(crate) fn key(&self, handler: Handler, message: &Message) -> Option<String> {
        let key = self.applies_to(handler).then(|| handler.key(message))?.ok();
        key.filter(|key| handler.registration.key_without_id(key).is_none())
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

/// Sorts a batch, so that all batches lock sagas and streams in the same order, and don't deadlock.
pub(super) fn sort(context: &Context, consumer: &str, items: &mut [Item<'_>]) {
    if context.handlers.sagas().any(|saga| saga == consumer) {
        // The keys begin with the saga's id.
        items.sort_unstable_by_key(|item| item.key);
    }
    #[cfg(feature = "sequences")]
    items
        .sort_by_cached_key(|item| crate::inbox::sequence::batch_order(item.handler, item.message));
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
    match options.batch {
        Some(_) => warn!("{text}"),
        None => info!("{text}"),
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
