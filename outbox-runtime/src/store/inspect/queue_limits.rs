//! Finds the jobs that wait for a limit of their queue on purpose, so that they cause no alert.
//!
//! A reader may not link the job, so it does not know `each` or the rate limit. The places of recent jobs show them.

use std::time::Duration;

use crate::store::driver::query::queries;
use crate::store::{Place, Session, SqlResult, Store, unless_denied};

/// For this time after its job, a place shows that the queue still works.
const RECENT: Duration = Duration::from_mins(1);
/// The number of keys that are sampled beside the limited ones.
const OTHER_KEYS: usize = 10;

impl Place {
    /// Whether its job runs, or the next one can't be late yet.
    pub(crate) fn is_recent(&self) -> bool {
        self.is_taken() || self.age < RECENT.saturating_add(self.spacing)
    }
}

/// The limits that a queue has reached. `total` and `concurrency` are not among them, because an operator can add capacity.
#[derive(Default)]
pub(crate) struct QueueLimits {
    pub(crate) has_rate: bool,
    /// The keys that have reached `each`.
    pub(crate) full_keys: Vec<String>,
}

impl QueueLimits {
    pub(crate) fn of(places: &[Place]) -> Self {
        let recent = || places.iter().filter(|one| one.is_recent());
        let full = recent().filter(|one| one.is_full);
        Self {
            has_rate: recent().any(|one| !one.spacing.is_zero()),
            full_keys: full.map(|one| one.key.clone()).collect(),
        }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        !self.has_rate && self.full_keys.is_empty()
    }

    pub(crate) fn is_full(&self, key: &str) -> bool {
        self.full_keys.iter().any(|full| full == key)
    }
}

/// Consumers have their stored names.
impl Store {
    queries! {
        /// The rows of `status_queue_keys.sql`.
        pub(crate) fn sample_queue_keys(consumer: &str, most: i64, further: &[String])
            -> Vec<(String, u64, u64)> = status_queue_keys.all;
    }

    pub(crate) async fn queue_limits(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<QueueLimits> {
        let places = unless_denied(self.places(connection, consumer).await)?;
        Ok(QueueLimits::of(&places))
    }

    /// The first due lane of some keys without a limit. The oldest lanes of the queue can all belong to a limited key.
    pub(in crate::store) async fn lanes_of_other_keys(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        limits: &QueueLimits,
    ) -> SqlResult<Vec<String>> {
        let (mut lanes, mut after) = (Vec::new(), String::new());
        while !limits.has_rate && !limits.is_empty() && lanes.len() < OTHER_KEYS {
            let keys = self.next_queue_keys(connection, consumer, &after, OTHER_KEYS);
            let keys = keys.await?;
            let Some(last) = keys.last() else {
                break;
            };
            after.clone_from(last);
            for key in keys.iter().filter(|key| !limits.is_full(key)) {
                let first = self.lanes_of_key(connection, consumer, key, 1).await?;
                lanes.extend(first.into_iter().map(|due| due.lane));
            }
        }
        Ok(lanes)
    }

    /// Counts the overdue lanes that wait for no limit of their queue, among the first `most` and those of other keys.
    /// Returns `None` if the consumer has reached no limit.
    pub(in crate::store) async fn overdue_beside_limits(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        most: i64,
    ) -> SqlResult<Option<u64>> {
        let limits = self.queue_limits(connection, consumer).await?;
        if limits.has_rate || limits.is_empty() {
            return Ok(limits.has_rate.then_some(0));
        }
        let others = self.lanes_of_other_keys(connection, consumer, &limits);
        let others = others.await?;
        let keys = self.sample_queue_keys(connection, consumer, most, &others);
        let keys = keys.await?;
        let unlimited = keys.iter().filter(|(key, ..)| !limits.is_full(key));
        Ok(Some(unlimited.map(|(.., overdue)| overdue).sum()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_holds_while_its_job_runs_and_for_a_minute_plus_its_spacing() {
        for (lease, age, spacing, is_limited) in [
            (1, 9_000, 0, true),
            (0, 59, 0, true),
            (0, 60, 0, false),
            (0, 3_659, 3_600, true),
            (0, 3_660, 3_600, false),
        ] {
            let limits = QueueLimits::of(&[Place {
                key: "a".to_owned(),
                is_full: spacing == 0,
                lease: Duration::from_secs(lease),
                age: Duration::from_secs(age),
                spacing: Duration::from_secs(spacing),
                ..Place::default()
            }]);
            assert_eq!(limits.is_full("a"), is_limited && spacing == 0);
            assert_eq!(limits.has_rate, is_limited && spacing > 0);
            assert!(!limits.is_full("b"));
        }
    }
}
