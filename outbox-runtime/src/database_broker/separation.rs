//! Lets consumers with a backlog read on their own, and lets them return.
//!
//! The consumers of a group share one reader, the *front*, because a reader for each would read each row many times. If
//! the front has a backlog, its busy consumers leave (`policy/backlog.rs`), and the others pass them.
//!
//! Consumers that leave together share a reader too, and are called a *cohort*. So ten consumers that are late after a
//! downtime cost one more read of the outbox, not ten. The same rule divides a cohort if some of its members delay the
//! others. A cohort returns when it has caught up.
//!
//! A change only edits the stored positions (`store/log/ahead.rs`), and withdraws the subscription. The next subscription
//! opens the readers that the positions describe, exactly as after a crash. `docs/decisions/backlogs.md` has the reasons.

use tracing::debug;

use super::feed::Role;
use super::partition::{Partition, recent};
use crate::broker::audience::SubscribingInbox;
use crate::log_reader::Memory;
use crate::policy::backlog::{WINDOWS_APART, Workloads, leaving};
use crate::store::Cohort;

impl Partition {
    /// `workloads` is set if the reader has a backlog. After a change, it returns the consumers that have left, which are
    /// none if some have returned. The reader must then leave the partition at once, which stores the new positions.
    pub(super) fn regroup(&mut self, workloads: Option<&Workloads>) -> Option<Cohort> {
        let inbox = self.feed.wanted.inbox.clone()?;
        let workloads = workloads.filter(|_| self.feed.state().has_events());
        let left = match &self.feed.wanted.role {
            Role::Group => self.regroup_front(&inbox, workloads)?,
            Role::Behind(group, cohort) => {
                let mut own = workloads?.clone();
                own.retain(|consumer, _| cohort.contains(consumer));
                group.state().ahead.separate(leaving(&own, false))?
            }
            Role::History(_) => return None,
        };
        inbox.withdrawn.cancel();
        Some(left)
    }

    fn regroup_front(
        &mut self,
        inbox: &SubscribingInbox,
        workloads: Option<&Workloads>,
    ) -> Option<Cohort> {
        let mut state = self.feed.state();
        let ahead = &mut state.ahead;
        let left = workloads.and_then(|all| {
            let mut own = all.clone();
            own.retain(|consumer, _| !ahead.behind.contains_key(consumer));
            // The front has priority over the cohorts. So it must not keep a backlog while there are any.
            ahead.separate(leaving(&own, ahead.is_apart()))
        });
        let may_return =
            self.opened_at.elapsed() >= inbox.separate_after.saturating_mul(WINDOWS_APART);
        let left = match left {
            Some(left) => left,
            None if may_return && ahead.is_apart() => {
                // Both must be at the end of the outbox. If a long job holds one of them back, the other one would
                // have to repeat all events since then.
                let end = ahead.positions().fold(ahead.anchor().up_to, i64::max);
                let consumers = ahead.rejoin(recent(&mut self.target, end))?;
                debug!(?consumers, "the consumers have caught up in a partition");
                Cohort::new()
            }
            None => return None,
        };
        (self.progress.position, self.progress.ahead) = (ahead.lowest(), Some(ahead.clone()));
        Some(left)
    }
}

/// The lanes and bytes that each of the `feeds` of all cohorts may have unacknowledged. Together, they leave a quarter of
/// the inbox's prefetch to the front.
pub(super) fn room_of_feed((lanes, bytes): (usize, usize), feeds: usize) -> Memory {
    let part = |all: usize| (all / 4 * 3 / feeds.max(1)).max(1);
    Memory {
        messages: part(lanes),
        bytes: part(bytes),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_feeds_of_cohorts_leave_a_quarter_of_the_prefetch() {
        for (feeds, lanes, bytes) in [(1, 192, 4_800), (16, 12, 300), (400, 1, 12)] {
            let room = room_of_feed((256, 6_400), feeds);
            assert_eq!((room.messages, room.bytes), (lanes, bytes));
        }
    }
}
