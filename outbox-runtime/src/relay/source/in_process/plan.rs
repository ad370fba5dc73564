//! Which relays publish, if their in-process brokers have different groups. It has no I/O.

use std::collections::BTreeSet;

use crate::broker::Presence;
use crate::store::{RelayRow, SubscriberRow};

/// What a relay does until the next renewal of its lease.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::relay) struct Plan {
    /// The ids of the rows whose group the broker has.
    pub(in crate::relay) serves: Vec<i64>,
    /// Whether it owns no shards: another relay serves more groups, or no event could be delivered here.
    pub(in crate::relay) stands_by: bool,
    /// Whether a relay with fewer groups still takes shards. It may not know all groups yet.
    pub(in crate::relay) waits_for_others: bool,
    /// The groups whose events wait.
    pub(super) absent: BTreeSet<String>,
}

impl Plan {
    pub(super) fn new(presence: &Presence, rows: &[SubscriberRow], others: &[RelayRow]) -> Self {
        let (served, lacking): (Vec<_>, Vec<_>) = rows
            .iter()
            .partition(|row| presence.present.contains(&row.group));
        let own: BTreeSet<_> = served.iter().map(|row| row.group.as_str()).collect();
        let mut absent: BTreeSet<_> = lacking.iter().map(|row| row.group.clone()).collect();
        if presence.present.is_empty() {
            absent.extend(presence.elsewhere.iter().cloned());
        }
        let mut stands_by = presence.present.is_empty() && !absent.is_empty();
        let mut waits_for_others = false;
        for other in others {
            match other.groups(rows) {
                Some(groups) if groups.len() > own.len() => {
                    stands_by = true;
                    absent.retain(|group| !groups.contains(group.as_str()));
                }
                Some(groups) => waits_for_others |= other.takes_shards && groups.len() < own.len(),
                // It publishes all events.
                None if presence.present.is_empty() => absent.clear(),
                None => {}
            }
        }
        let serves = served.iter().map(|row| row.id).collect();
        Self {
            serves,
            stands_by,
            waits_for_others,
            absent,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use uuid::Uuid;

    use super::*;

    /// The plan of a relay with three stored groups. Each relay has a bit for each group of its broker.
    fn plan(own: u8, others: &[Option<u8>]) -> Plan {
        let ids = |bits: u8| (0..3).filter(move |id| bits & (1 << id) != 0);
        let row = |id: i64| SubscriberRow {
            id,
            group: id.to_string(),
            event_type: "Paid".to_owned(),
            is_own: false,
            unseen_for: Duration::ZERO,
        };
        let relay = |bits: &Option<u8>| RelayRow {
            owner: Uuid::nil(),
            takes_shards: true,
            serves: bits.map(|bits| ids(bits).collect()),
        };
        let presence = Presence {
            present: ids(own).map(|id| id.to_string()).collect(),
            ..Presence::default()
        };
        Plan::new(
            &presence,
            &[0, 1, 2].map(row),
            &Vec::from_iter(others.iter().map(relay)),
        )
    }

    #[test]
    fn the_relays_with_most_groups_publish_and_report_what_they_lack() {
        for all in 0..512_u16 {
            let [own, a, b] = [0, 3, 6].map(|shift| (all >> shift & 7) as u8);
            let plan = plan(own, &[Some(a), Some(b)]);
            let is_best = own > 0 && own.count_ones() >= a.count_ones().max(b.count_ones());
            assert_eq!(plan.stands_by, !is_best, "{all:o}");
            if is_best || all == 0 {
                assert_eq!(plan.absent.len() + plan.serves.len(), 3, "{all:o}");
            }
            assert!(
                plan.absent.is_empty() || ![own, a, b].contains(&7),
                "{all:o}"
            );
        }
    }

    #[test]
    fn a_relay_without_groups_leaves_the_events_to_one_with_another_broker() {
        assert_eq!(
            plan(0, &[None]),
            Plan {
                stands_by: true,
                ..Plan::default()
            }
        );
        assert!(!plan(1, &[None]).stands_by);
    }
}
