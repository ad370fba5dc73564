//! The limit on the shards of a relay that can't publish although others can. It gets the time as an argument.
//!
//! Such a relay releases its shards, so that others publish their events. After a pause, it acquires a single one. The limit
//! ends when the broker accepts a message. After a failure, or if the shard has no new event for some time, the relay
//! releases it and later acquires another one.

use std::time::Duration;

use tokio::time::Instant;

use crate::store::{RelayReport, Renewal};

/// Whether the broker accepts the messages of this relay.
#[derive(Debug, Clone, Copy)]
pub(super) struct Acceptance {
    /// When the last call began in which the broker accepted a message.
    pub(super) last: Option<Instant>,
    /// The first failure since then, if a message waits for its retry.
    pub(super) failing_since: Option<Instant>,
}

impl Acceptance {
    /// Whether messages have failed for this time, and none was accepted.
    fn fails_for(self, time: Duration, now: Instant) -> bool {
        self.failing_since.is_some_and(|since| now - since >= time)
    }
}

#[derive(Debug)]
pub(super) struct ShardLimit {
    /// `None`: no limit.
    max_shards: Option<u8>,
    /// When the pause began.
    limited_at: Instant,
}

impl ShardLimit {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            max_shards: None,
            limited_at: now,
        }
    }

    pub(super) fn max_shards(&self) -> Option<u8> {
        self.max_shards
    }

    /// What to report to the other relays with a renewal of the lease. `lease` is its duration.
    pub(super) fn report(
        &self,
        acceptance: Acceptance,
        lease: Duration,
        now: Instant,
    ) -> RelayReport {
        // A relay that publishes can have a few messages that failed a moment ago.
        let is_failing = self.max_shards.is_some() || acceptance.fails_for(lease / 12, now);
        let last = acceptance.last.filter(|_| !is_failing);
        RelayReport {
            published: last.map(|last| now - last),
            max_shards: self.max_shards,
        }
    }

    /// Updates the limit after the renewal.
    pub(super) fn update(
        &mut self,
        acceptance: Acceptance,
        renewal: &Renewal,
        lease: Duration,
        now: Instant,
    ) {
        let is_limited = self.max_shards.is_some();
        let has_recovered = acceptance.last.is_some_and(|last| last > self.limited_at);
        if renewal.others == 0 || is_limited && has_recovered {
            self.max_shards = None;
            return;
        }
        let must_release = match is_limited {
            true => acceptance.failing_since.is_some() || now >= self.limited_at + 3 * lease,
            false => only_others_publish(acceptance, renewal, lease, now),
        };
        if must_release {
            self.max_shards = Some(0);
            self.limited_at = now;
        } else if is_limited && now >= self.limited_at + lease {
            self.max_shards = Some(1);
        }
    }
}

/// Whether another relay has published since this one last did.
///
/// If the broker is down for all, the others report it with their next renewal, after a third of the lease. So this waits
/// for half of it.
fn only_others_publish(
    acceptance: Acceptance,
    renewal: &Renewal,
    lease: Duration,
    now: Instant,
) -> bool {
    let is_older = |ago: Duration| acceptance.last.is_none_or(|last| now - last > ago);
    acceptance.fails_for(lease / 2, now) && renewal.published.is_some_and(is_older)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Duration = Duration::from_secs(10);

    /// Another relay that published some seconds ago, if it can.
    fn another(published: Option<u64>) -> Renewal {
        Renewal {
            others: 1,
            published: published.map(Duration::from_secs),
            ..Renewal::default()
        }
    }

    fn after(start: Instant, seconds: u64) -> Instant {
        start + Duration::from_secs(seconds)
    }

    /// The limit of a relay that last published at the start and has failed since a second later.
    fn limit_after(seconds: u64, renewal: &Renewal) -> Option<u8> {
        let start = Instant::now();
        let mut limit = ShardLimit::new(start);
        let acceptance = Acceptance {
            last: Some(start),
            failing_since: Some(after(start, 1)),
        };
        let now = after(start, seconds);
        assert_eq!(limit.report(acceptance, LEASE, now).published, None);
        limit.update(acceptance, renewal, LEASE, now);
        limit.max_shards()
    }

    #[test]
    fn shards_are_released_only_if_another_relay_has_published_since() {
        assert_eq!(limit_after(6, &another(Some(5))), Some(0));
        assert_eq!(limit_after(5, &another(Some(4))), None, "too early");
        assert_eq!(limit_after(60, &another(Some(61))), None, "before this one");
        assert_eq!(limit_after(60, &another(None)), None, "it fails, too");
        assert_eq!(limit_after(60, &Renewal::default()), None, "no other relay");
    }

    #[test]
    fn a_relay_that_publishes_reports_it_although_a_message_fails() {
        let start = Instant::now();
        let acceptance = Acceptance {
            last: Some(start),
            failing_since: Some(after(start, 3)),
        };
        let report = ShardLimit::new(start).report(acceptance, LEASE, after(start, 3));
        assert_eq!(report.published, Some(Duration::from_secs(3)));
        assert_eq!(report.max_shards, None);
    }

    #[test]
    fn one_shard_at_a_time_is_tried_until_a_message_is_accepted() {
        let start = Instant::now();
        let mut limit = ShardLimit::new(start);
        let others = another(Some(0));
        let mut update = |seconds, last: Option<u64>, failing_since: Option<u64>| {
            let acceptance = Acceptance {
                last: last.map(|seconds| after(start, seconds)),
                failing_since: failing_since.map(|seconds| after(start, seconds)),
            };
            limit.update(acceptance, &others, LEASE, after(start, seconds));
            limit.max_shards()
        };
        assert_eq!(update(10, None, Some(1)), Some(0));
        assert_eq!(update(12, None, Some(1)), Some(0), "a call is running");
        assert_eq!(update(21, None, None), Some(0));
        assert_eq!(update(22, None, None), Some(1));
        assert_eq!(update(25, None, Some(1)), Some(0), "it failed");
        assert_eq!(update(35, None, None), Some(1));
        assert_eq!(update(54, None, None), Some(1));
        assert_eq!(update(55, None, None), Some(0), "no event");
        assert_eq!(update(65, None, None), Some(1));
        assert_eq!(update(67, Some(66), Some(66)), None, "one was accepted");
        assert_eq!(update(70, Some(66), None), None);
    }

    #[test]
    fn the_limit_ends_with_the_last_other_relay() {
        let start = Instant::now();
        let mut limit = ShardLimit::new(start);
        let acceptance = Acceptance {
            last: None,
            failing_since: Some(start),
        };
        limit.update(acceptance, &another(Some(1)), LEASE, after(start, 9));
        assert_eq!(limit.max_shards(), Some(0));
        limit.update(acceptance, &Renewal::default(), LEASE, after(start, 12));
        assert_eq!(limit.max_shards(), None);
    }
}
