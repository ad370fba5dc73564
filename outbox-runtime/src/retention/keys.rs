//! A pass over the inbox, which does not read again what earlier passes have kept.
//!
//! Keys without the message id, those of `inbox_of` and those of cancelled jobs stay for years. So each [`KeyRule`] has a
//! stored position, below which a pass visits only single times:
//!
//! - the *marks* of keys that had to wait, because they were locked or their message was parked
//! - the times of the keys whose cancellations have ended

use std::collections::BTreeSet;
use std::time::Duration;

use crate::domain::KeyWriter;
use crate::service::{Service, store_read, store_write};
use crate::store::{Error, KeyRange, KeyRule, RemovalRequest, RemovalResult};

const READING: &str = "reading old inbox keys";
const STORING: &str = "storing the position of retention";
/// The number of keys that are worth a new position. Fewer are read again.
const MIN_ADVANCE: i64 = 100;
/// The position stays this far in the past, because a key gets its time before its handler runs and commits.
const MIN_LAG: Duration = Duration::from_hours(1);
/// A cancellation ends at the earliest this long after its key was stored.
const MIN_CANCELLATION: Duration = Duration::from_hours(366 * 24);

pub(super) struct KeyPass<'a> {
    service: &'a Service,
    rule: KeyRule,
    /// The name of the rule in the table of marks.
    name: String,
    /// Keys before this time are old enough.
    bound: i64,
    /// No position passes this time.
    max_position: i64,
    /// The stored position, which is the highest mark.
    position: Option<i64>,
    /// The times below the position that are still to visit.
    visits: BTreeSet<i64>,
    /// The first time of the next page.
    next: i64,
    /// The number of keys from the position to `next`, and the times of those that have to wait.
    passed: i64,
    waiting: BTreeSet<i64>,
}

impl<'a> KeyPass<'a> {
    pub(super) async fn begin(
        service: &'a Service,
        rule: KeyRule,
        request: &RemovalRequest,
    ) -> Result<Self, Error> {
        let name = name_of(&rule);
        let bound = store_read!(service, READING, key_bound(request.age, request.floor))?;
        let max_position = store_read!(service, READING, key_bound(MIN_LAG, 0))?;
        let mut visits = BTreeSet::from_iter(store_read!(service, READING, key_marks(&name))?);
        let position = visits.pop_last();
        if let (Some(_), Some(age)) = (position, age_of_cancellations(&rule, request)) {
            visits.extend(store_read!(service, READING, cancelled_keys(age))?);
        }
        let next = position.unwrap_or_default();
        visits.retain(|&time| time < next.min(bound));
        Ok(Self {
            service,
            rule,
            name,
            bound,
            max_position,
            position,
            visits,
            next,
            passed: 0,
            waiting: BTreeSet::new(),
        })
    }

    /// Removes the keys of one visit, or else those of the next page.
    pub(super) async fn step(&mut self, request: &RemovalRequest) -> Result<RemovalResult, Error> {
        let (service, chunk) = (self.service, request.chunk);
        let visit = self.visits.first().copied();
        let range = KeyRange {
            rule: &self.rule,
            first: visit.unwrap_or(self.next),
            last: visit.unwrap_or(self.bound - 1),
            chunk,
            archive: request.archive,
        };
        let page = store_write!(service, "deleting old inbox keys", remove_keys(range))?;
        let Some(last) = visit.or(page.last) else {
            return Ok(RemovalResult::default());
        };
        let mut result = RemovalResult {
            up_to: last,
            removed: page.removed,
            more: true,
        };
        // More keys than a chunk can have the same time.
        if page.removed.cast_signed() >= chunk && !page.left.is_empty() {
            return Ok(result);
        }
        if let Some(time) = visit {
            self.visits.remove(&time);
            if page.left.is_empty() {
                store_write!(service, STORING, remove_key_mark(&self.name, time))?;
            }
        } else {
            (self.next, self.passed) = (last + 1, self.passed + page.keys);
            self.waiting.extend(page.left);
            self.store_position().await?;
            result.more = page.keys >= chunk;
        }
        Ok(result)
    }

    /// One statement stores the position and the marks below it, so that a crash loses none.
    async fn store_position(&mut self) -> Result<(), Error> {
        if self.passed < MIN_ADVANCE || self.next > self.max_position {
            return Ok(());
        }
        let mut marks = std::mem::take(&mut self.waiting);
        marks.insert(self.next);
        store_write!(self.service, STORING, add_key_marks(&self.name, &marks))?;
        self.passed = 0;
        let former = self.position.replace(self.next);
        if let Some(former) = former.filter(|time| !marks.contains(time)) {
            store_write!(self.service, STORING, remove_key_mark(&self.name, former))?;
        }
        Ok(())
    }

    /// Removes the cancellations whose keys are gone.
    pub(super) async fn finish(self, request: &RemovalRequest) {
        if let Some(age) = age_of_cancellations(&self.rule, request) {
            // The role may lack the privilege. Then these jobs still show as cancelled.
            let _ = store_write!(
                self.service,
                "removing cancellations",
                remove_cancellations(age)
            );
        }
    }
}

/// How long after the end of a cancellation its key is surely old enough. `None` if a pass with a longer lifetime
/// follows, because this one would read the cancellations of the spared consumers for years.
fn age_of_cancellations(rule: &KeyRule, request: &RemovalRequest) -> Option<Duration> {
    let age = request.age.saturating_sub(MIN_CANCELLATION);
    rule.spared.is_empty().then_some(age)
}

fn name_of(rule: &KeyRule) -> String {
    let mut name = KeyWriter::new();
    name.literal(if rule.keep_keys_without_message_id {
        "message_ids"
    } else {
        "all"
    });
    for consumer in &rule.spared {
        name.literal(" ");
        name.value(consumer);
    }
    // Formatting a string can't fail.
    name.finish().unwrap_or_default()
}
