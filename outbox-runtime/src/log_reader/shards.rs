use std::collections::{BTreeMap, BTreeSet};

use crate::domain::Shard;
use crate::store::{JournalEntry, ShardLease, ShardSet};

/// The shards that a relay or a group reads, with their progress.
#[derive(Debug, Default)]
pub(crate) struct Shards {
    owned: BTreeMap<Shard, OwnedShard>,
    journal: Option<JournalEntry>,
    /// Whether positions may have changed since they were stored.
    has_changes: bool,
}

#[derive(Debug)]
struct OwnedShard {
    epoch: i64,
    /// The position at the takeover. All events up to it are published.
    start: i64,
    /// The position in the database.
    stored: i64,
    /// The highest id that was published or parked since the takeover.
    done: i64,
    /// See [`ShardLease::parkings`].
    parkings: i64,
    /// Events that were read and are neither published nor parked.
    unfinished: BTreeSet<i64>,
    /// The number of messages in calls to the publisher.
    in_flight: usize,
    /// No new messages go to the publisher. Without calls in progress, the shard is released.
    draining: bool,
}

impl OwnedShard {
    fn position(&self, read: i64) -> i64 {
        (self.unfinished.first()).map_or(read, |first| read.min(first - 1))
    }
}

impl Shards {
    pub(crate) fn len(&self) -> usize {
        self.owned.len()
    }

    pub(crate) fn all(&self) -> ShardSet {
        self.owned.keys().copied().collect()
    }

    pub(crate) fn draining(&self) -> ShardSet {
        self.select(|shard| shard.draining)
    }

    /// The shards to release now: draining, without calls in progress.
    pub(crate) fn drained(&self) -> ShardSet {
        self.select(|shard| shard.draining && shard.in_flight == 0)
    }

    pub(crate) fn epoch(&self, shard: Shard) -> Option<i64> {
        self.owned.get(&shard).map(|owned| owned.epoch)
    }

    /// The shards that are not in `leases`, which has all shards of this relay according to the database. If the database
    /// has lost a stored position, it returns all, because each can have new events below its cursor.
    pub(crate) fn lost(&self, leases: &[ShardLease]) -> ShardSet {
        let went_back = |lease: &ShardLease| {
            (self.owned.get(&lease.shard)).is_some_and(|owned| lease.position < owned.stored)
        };
        if leases.iter().any(went_back) {
            return self.all();
        }
        let kept = leases
            .iter()
            .filter(|lease| self.epoch(lease.shard) == Some(lease.epoch));
        self.all().without(kept.map(|lease| lease.shard).collect())
    }

    /// The shard with the highest stored position, and that position.
    pub(crate) fn furthest(&self) -> (Shard, i64) {
        let all = self
            .owned
            .iter()
            .map(|(&shard, owned)| (shard, owned.stored));
        all.max_by_key(|&(_, position)| position)
            .unwrap_or_default()
    }

    pub(crate) fn add(&mut self, lease: ShardLease) {
        self.owned.insert(
            lease.shard,
            OwnedShard {
                epoch: lease.epoch,
                start: lease.position,
                stored: lease.position,
                done: lease.position,
                parkings: 0,
                unfinished: BTreeSet::new(),
                in_flight: 0,
                draining: false,
            },
        );
    }

    pub(crate) fn remove(&mut self, gone: ShardSet) {
        self.owned.retain(|shard, _| !gone.contains(*shard));
    }

    /// Keeps `share` shards, and drains the others, starting with those that have the fewest unfinished events, and then
    /// those that had the fewest owners. So a relay that tries one shard at a time gets different ones.
    pub(crate) fn drain_surplus(&mut self, portion: usize) {
        let mut by_work: Vec<_> = self
            .owned
            .iter()
            .map(|(&shard, owned)| {
                let unfinished = owned.unfinished.len();
                (!owned.draining, unfinished, owned.epoch, shard)
            })
            .collect();
        by_work.sort_unstable();
        let surplus = by_work.len().saturating_sub(portion);
        for (rank, (.., shard)) in by_work.into_iter().enumerate() {
            if let Some(owned) = self.owned.get_mut(&shard) {
                owned.draining = rank < surplus;
            }
        }
    }

    /// Records that an event was read. Returns whether it still must be published.
    pub(crate) fn read(&mut self, shard: Shard, id: i64) -> bool {
        self.owned
            .get_mut(&shard)
            .is_some_and(|owned| id > owned.start && owned.unfinished.insert(id))
    }

    /// Records that a call to the publisher starts with a message.
    pub(crate) fn start(&mut self, shard: Shard, epoch: i64) {
        if let Some(owned) = self.get_mut(shard, epoch) {
            owned.in_flight += 1;
        }
    }

    /// Records that a call to the publisher finished with a message.
    pub(crate) fn end(&mut self, shard: Shard, epoch: i64, id: i64, published: bool) {
        let Some(owned) = self.get_mut(shard, epoch) else {
            return;
        };
        owned.in_flight = owned.in_flight.saturating_sub(1);
        if !published {
            return;
        }
        owned.unfinished.remove(&id);
        owned.done = owned.done.max(id);
        self.add_changes(Some(JournalEntry {
            from: id,
            to: id,
            messages: 1,
        }));
    }

    /// Records that an event needs no publishing, because it is parked, acknowledged or published by Debezium.
    pub(crate) fn finished(&mut self, shard: Shard, epoch: i64, id: i64) {
        if let Some(owned) = self.get_mut(shard, epoch) {
            owned.unfinished.remove(&id);
            owned.done = owned.done.max(id);
            self.add_changes(None);
        }
    }

    /// Whether positions may have changed since they were stored.
    pub(crate) fn have_changes(&self) -> bool {
        self.has_changes
    }

    /// The positions to store: of the shards with finished events, or of all that can advance. `settled` returns the
    /// id up to which all events of a shard were read.
    pub(crate) fn positions(
        &self,
        of_all: bool,
        settled: impl Fn(Shard) -> Option<i64>,
    ) -> Vec<ShardLease> {
        let mut moved = Vec::new();
        for (&shard, owned) in &self.owned {
            if !of_all && owned.done <= owned.stored {
                continue;
            }
            let position = owned.position(settled(shard).unwrap_or(owned.stored));
            if position > owned.stored {
                moved.push(ShardLease {
                    shard,
                    epoch: owned.epoch,
                    position,
                    parkings: owned.parkings,
                });
            }
        }
        moved
    }

    /// The position of a shard whose events were all read up to an id.
    pub(crate) fn position(&self, shard: Shard, read: i64) -> Option<i64> {
        Some(self.owned.get(&shard)?.position(read))
    }

    /// The epochs of these shards, without those that this relay does not own.
    pub(crate) fn epochs(&self, of: ShardSet) -> Vec<(Shard, i64)> {
        let owned = self.owned.iter().filter(|(shard, _)| of.contains(**shard));
        owned.map(|(&shard, owned)| (shard, owned.epoch)).collect()
    }

    /// The lease of a shard in this epoch, for a transaction that changes its parked events.
    pub(crate) fn lease(&self, shard: Shard, epoch: i64) -> ShardLease {
        let owned = self.owned.get(&shard);
        ShardLease {
            parkings: owned.map_or(0, |owned| owned.parkings),
            ..ShardLease::from((shard, epoch, owned.map_or(0, |owned| owned.stored)))
        }
    }

    /// Records that such a transaction has committed.
    pub(crate) fn parked(&mut self, shard: Shard, parkings: i64) {
        if let Some(owned) = self.owned.get_mut(&shard) {
            owned.parkings = parkings;
        }
    }

    /// Marks the changes as stored, and returns their journal entry.
    pub(crate) fn take_changes(&mut self) -> Option<JournalEntry> {
        self.has_changes = false;
        self.journal.take()
    }

    /// Adds changes that are not stored yet, with their journal entry.
    pub(crate) fn add_changes(&mut self, journal: Option<JournalEntry>) {
        self.has_changes = true;
        if let Some(new) = journal {
            let entry = self
                .journal
                .get_or_insert(JournalEntry { messages: 0, ..new });
            entry.from = entry.from.min(new.from);
            entry.to = entry.to.max(new.to);
            entry.messages += new.messages;
        }
    }

    /// Records that these positions are stored.
    pub(crate) fn stored(&mut self, positions: &[ShardLease]) {
        for lease in positions {
            if let Some(owned) = self.get_mut(lease.shard, lease.epoch) {
                owned.stored = owned.stored.max(lease.position);
            }
        }
    }

    fn get_mut(&mut self, shard: Shard, epoch: i64) -> Option<&mut OwnedShard> {
        self.owned
            .get_mut(&shard)
            .filter(|owned| owned.epoch == epoch)
    }

    fn select(&self, wanted: impl Fn(&OwnedShard) -> bool) -> ShardSet {
        let all = self.owned.iter();
        all.filter(|(_, owned)| wanted(owned))
            .map(|(&shard, _)| shard)
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lease(shard: Shard, epoch: i64, position: i64) -> ShardLease {
        ShardLease {
            shard,
            epoch,
            position,
            parkings: 0,
        }
    }

    fn publish(shards: &mut Shards, shard: Shard, epoch: i64, id: i64) {
        shards.start(shard, epoch);
        shards.end(shard, epoch, id, true);
    }

    #[test]
    fn a_position_ends_before_the_first_unfinished_event() {
        let mut shards = Shards::default();
        shards.add(lease(1, 7, 10));
        assert!(!shards.read(1, 10), "published before it was acquired");
        for id in [11, 12, 13] {
            assert!(shards.read(1, id));
        }
        assert!(!shards.read(1, 12), "read already");
        publish(&mut shards, 1, 7, 12);
        assert!(shards.positions(false, |_| Some(20)).is_empty());
        publish(&mut shards, 1, 7, 11);
        assert_eq!(shards.positions(false, |_| Some(20)), [lease(1, 7, 12)]);
        assert_eq!(
            shards.positions(false, |_| Some(11)),
            [lease(1, 7, 11)],
            "a gap above 11"
        );
        publish(&mut shards, 1, 7, 13);
        let positions = shards.positions(false, |_| Some(20));
        assert_eq!(positions, [lease(1, 7, 20)]);
        let entry = |journal: Option<JournalEntry>| {
            journal.map(|entry| (entry.from, entry.to, entry.messages))
        };
        let journal = shards.take_changes();
        assert_eq!(entry(journal), Some((11, 13, 3)));
        assert!(!shards.have_changes(), "it is being stored");
        assert!(shards.read(1, 14));
        publish(&mut shards, 1, 7, 14);
        shards.add_changes(journal);
        assert_eq!(
            entry(shards.take_changes()),
            Some((11, 14, 4)),
            "it was not stored"
        );
        shards.stored(&positions);
        assert!(!shards.have_changes());
        assert!(
            shards.positions(false, |_| Some(30)).is_empty(),
            "no write without changes"
        );
        assert_eq!(shards.positions(true, |_| Some(30)), [lease(1, 7, 30)]);
    }

    #[test]
    fn a_position_passes_parked_events() {
        let mut shards = Shards::default();
        shards.add(lease(1, 7, 0));
        assert!(shards.read(1, 5) && shards.read(1, 6));
        shards.finished(1, 6, 5);
        assert!(!shards.have_changes(), "an earlier epoch");
        shards.finished(1, 7, 5);
        assert!(shards.have_changes());
        let positions = shards.positions(false, |_| Some(9));
        assert_eq!(positions, [lease(1, 7, 5)]);
        assert!(shards.take_changes().is_none(), "nothing was published");
        shards.stored(&positions);
        assert!(!shards.have_changes());
    }

    #[test]
    fn results_from_an_earlier_epoch_have_no_effect() {
        let mut shards = Shards::default();
        shards.add(lease(1, 7, 0));
        shards.read(1, 5);
        shards.start(1, 7);
        assert_eq!(shards.lost(&[lease(1, 8, 0)]), shards.all());
        shards.remove(shards.all());
        shards.add(lease(1, 8, 0));
        shards.read(1, 5);
        shards.end(1, 7, 5, true);
        assert!(shards.positions(true, |_| Some(4)) == [lease(1, 8, 4)]);
        assert!(!shards.have_changes());
    }

    #[test]
    fn surplus_shards_are_drained_before_they_are_released() {
        let mut shards = Shards::default();
        for shard in 0..4 {
            shards.add(lease(shard, 1, 0));
        }
        shards.read(0, 1);
        shards.read(2, 2);
        shards.start(2, 1);
        shards.drain_surplus(1);
        let draining: Vec<_> = shards.draining().iter().collect();
        assert_eq!(
            draining,
            [0, 1, 3],
            "the shard with the most unfinished events is kept"
        );
        shards.drain_surplus(2);
        assert_eq!(shards.draining().len(), 2);
        shards.drain_surplus(0);
        assert!(!shards.drained().contains(2));
        shards.end(2, 1, 2, false);
        assert!(shards.drained().contains(2));
        shards.drain_surplus(9);
        assert!(shards.draining().is_empty());
    }
}
