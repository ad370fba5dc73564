//! What a process remembers about its reading of a stream, from one subscription to the next.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex};

use super::entry::EntryId;
use super::failure::Failure;
use crate::broker::adapter::UnreadableTopics;
use crate::lock::lock;

pub(super) type ProgressHandle = Arc<Mutex<Progress>>;

/// The progress by stream and group.
#[derive(Default)]
pub(super) struct AllProgress(Mutex<HashMap<(String, String), ProgressHandle>>);

impl AllProgress {
    pub(super) fn of(&self, stream: &str, group: &str) -> ProgressHandle {
        let mut all = lock(&self.0);
        let progress = all.entry((stream.to_owned(), group.to_owned()));
        Arc::clone(progress.or_default())
    }
}

/// Decides whether a group has missed entries that Redis lost, and reports errors that repeat.
#[derive(Default)]
pub(super) struct Progress {
    last_read: Option<EntryId>,
    /// Whether entries may follow `last_read`, or wait for redelivery.
    is_behind: bool,
    unhandled: BTreeSet<EntryId>,
    /// Lost entries up to this one were handled or reported.
    settled: Option<EntryId>,
    /// The number of consecutive failures of each step, with the last one.
    failures: BTreeMap<Step, (u32, Failure)>,
    /// The stream, and the problems of the current subscription.
    health: (String, UnreadableTopics),
}

/// A request that can fail although subscribing succeeds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Read,
    Wait,
    Acknowledge,
}

impl Progress {
    pub(super) const fn last_read(&self) -> Option<EntryId> {
        self.last_read
    }

    /// Begins a subscription. `is_lost`: Redis has lost the last entry that was read. Returns whether unhandled entries
    /// were lost with it.
    pub(super) fn restart(&mut self, is_lost: bool) -> bool {
        self.is_behind |= !self.unhandled.is_empty();
        self.unhandled.clear();
        if is_lost {
            let last_read = self.last_read.take();
            if !self.is_behind {
                self.settled = last_read;
            }
        }
        is_lost && self.is_behind
    }

    /// Records entries that were read. `is_behind`: more may follow.
    pub(super) fn read(&mut self, last: Option<EntryId>, is_behind: bool) {
        (self.last_read, self.is_behind) = (self.last_read.max(last), is_behind);
    }

    pub(super) fn deliver(&mut self, id: Option<EntryId>) {
        self.unhandled.extend(id);
    }

    pub(super) fn finish(&mut self, id: Option<EntryId>) {
        if let Some(id) = id {
            self.unhandled.remove(&id);
        }
    }

    /// Whether the marker of a loss up to the entry `lost` means a new gap.
    pub(super) fn is_new_gap(&mut self, lost: EntryId) -> bool {
        let is_new = self.settled < Some(lost);
        self.settled = self.settled.max(Some(lost));
        is_new
    }

    /// Reports repeated errors as problems of this subscription.
    pub(super) fn report_to(&mut self, stream: &str, problems: &UnreadableTopics) {
        self.health = (stream.to_owned(), problems.clone());
        self.report();
    }

    /// Records the result of a step. A new subscription would otherwise count as healthy until the step fails again.
    pub(super) fn record(&mut self, step: Step, failure: Option<&Failure>) {
        let former = self.failures.remove(&step);
        if let Some(failure) = failure {
            let count = former.map_or(1, |(count, _)| count.saturating_add(1));
            self.failures.insert(step, (count, failure.clone()));
            self.report();
        } else if former.is_some() {
            self.report();
        }
    }

    fn report(&self) {
        let (stream, problems) = &self.health;
        match self.failures.values().find(|(count, _)| *count > 1) {
            Some((_, failure)) => problems.insert(stream, failure),
            None => problems.remove(stream),
        }
    }
}
