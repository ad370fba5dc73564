use std::collections::{BTreeMap, BTreeSet};

use super::*;
use crate::store::{LogContent, LogRead, PassedIds, TransactionId, Writer};

fn row(id: i64, shard: Shard) -> LogRow {
    LogRow {
        id,
        shard,
        message_id: None,
        content: LogContent::NotRead,
    }
}

fn shards(all: &[Shard]) -> ShardSet {
    all.iter().copied().collect()
}

/// An outbox with transactions that commit in any order, and a relay that reads it.
#[derive(Default)]
struct Log {
    visible: BTreeMap<i64, Shard>,
    /// The ids of each open transaction.
    open: BTreeMap<String, Vec<(i64, Shard)>>,
    /// The number of each open transaction, and the next one.
    numbers: BTreeMap<String, u32>,
    next: u32,
    last: i64,
    skipping_reads: usize,
    reads: usize,
}

impl Log {
    fn write(&mut self, transaction: &str, shard: Shard) {
        if !self.open.contains_key(transaction) {
            self.next += 1;
            self.numbers.insert(transaction.to_owned(), self.next);
        }
        self.last += 1;
        let rows = self.open.entry(transaction.to_owned()).or_default();
        rows.push((self.last, shard));
    }

    fn commit(&mut self, transaction: &str) {
        self.visible
            .extend(self.open.remove(transaction).unwrap_or_default());
    }

    fn read(&mut self, cursors: &mut Cursors, index: usize, limit: usize) -> Vec<LogRow> {
        let mut range = cursors.next_range(index).unwrap();
        let snapshot = self.snapshot();
        if range.skipped.are_still_open(&snapshot) {
            self.skipping_reads += usize::from(!range.skipped.is_empty());
        } else {
            cursors.include_all_gaps(index, &mut range);
        }
        let is_requested = |id: &i64| {
            let in_gap = range
                .gaps
                .iter()
                .any(|&(first, last)| (first..=last).contains(id));
            in_gap || (*id > range.after && *id <= range.up_to)
        };
        let found = self.visible.iter().filter(|(id, _)| is_requested(id));
        let rows: Vec<LogRow> = found
            .take(limit)
            .map(|(&id, &shard)| row(id, shard))
            .collect();
        let mut read = LogRead {
            is_cut: rows.len() >= limit,
            no_room_for: None,
            snapshot: None,
            passed: None,
            rows,
        };
        self.reads += 1;
        if range.gaps.is_empty() && range.skipped.is_empty() && self.reads.is_multiple_of(2) {
            read = without_others(read, &range);
        }
        cursors.receive(index, &range, read, false)
    }

    fn snapshot(&self) -> Vec<TransactionId> {
        self.open
            .keys()
            .map(|name| self.numbers[name].into())
            .collect()
    }

    fn observe(&self, cursors: &mut Cursors) {
        let writer = |name| Writer {
            ids: [self.numbers[name].into()].into(),
            is_renamed: false,
        };
        let writers = self
            .open
            .keys()
            .map(|name| (name.clone(), writer(name)))
            .collect();
        for gaps in cursors.gaps_mut() {
            gaps.observe(&writers);
        }
    }
}

/// The same read from a database that leaves out the rows of other shards.
fn without_others(mut read: LogRead, range: &ReadRange) -> LogRead {
    let mut before = range.after;
    let mut missing = Vec::new();
    for row in &read.rows {
        if row.id > before + 1 {
            missing.push((before + 1, row.id - 1));
        }
        before = row.id;
    }
    read.passed = read.rows.last().map(|row| PassedIds {
        last: row.id,
        message_id: None,
        missing,
    });
    read.rows.retain(|row| range.shards.contains(row.shard));
    read
}

fn ids(rows: &[LogRow]) -> Vec<i64> {
    rows.iter().map(|row| row.id).collect()
}

#[test]
fn a_lower_id_that_commits_later_delays_only_the_position() {
    let mut log = Log::default();
    let mut cursors = Cursors::default();
    cursors.add(shards(&[1]), 0);
    log.write("slow", 1);
    log.write("fast", 1);
    log.commit("fast");
    assert_eq!(
        ids(&log.read(&mut cursors, 0, 10)),
        [2],
        "visible rows are published immediately"
    );
    log.observe(&mut cursors);
    assert_eq!(cursors.settled(1), Some(0));
    log.commit("slow");
    assert_eq!(ids(&log.read(&mut cursors, 0, 10)), [1]);
    assert_eq!(cursors.settled(1), Some(2));
    assert!(!cursors.has_gaps());
}

#[test]
fn a_rolled_back_id_settles_with_the_next_read() {
    let mut log = Log::default();
    let mut cursors = Cursors::default();
    cursors.add(shards(&[1]), 0);
    log.write("bad", 1);
    log.write("good", 1);
    log.open.remove("bad");
    log.commit("good");
    log.read(&mut cursors, 0, 10);
    log.observe(&mut cursors);
    assert!(cursors.can_settle());
    log.read(&mut cursors, 0, 10);
    assert_eq!(cursors.settled(1), Some(2));
}

#[test]
fn newly_acquired_shards_catch_up_and_join() {
    let mut log = Log::default();
    let mut cursors = Cursors::default();
    for n in 0..10 {
        log.write("t", n % 2);
    }
    log.commit("t");
    cursors.add(shards(&[0]), 0);
    assert_eq!(ids(&log.read(&mut cursors, 0, 100)), [1, 3, 5, 7, 9]);
    cursors.add(shards(&[1]), 3);
    assert_eq!(cursors.len(), 2);
    assert_eq!(ids(&log.read(&mut cursors, 0, 4)), [4, 6]);
    assert_eq!(ids(&log.read(&mut cursors, 0, 4)), [8, 10]);
    assert_eq!(cursors.len(), 1);
    log.write("t", 1);
    log.commit("t");
    assert_eq!(ids(&log.read(&mut cursors, 0, 4)), [11]);
    cursors.drop_shards(shards(&[0, 1]));
    assert_eq!(cursors.len(), 0);
}

#[test]
fn a_cursor_catches_up_across_deleted_rows() {
    let mut log = Log::default();
    let mut cursors = Cursors::default();
    cursors.add(shards(&[0]), 100);
    cursors.add(shards(&[1]), 0);
    log.read(&mut cursors, 0, 4);
    assert_eq!(cursors.len(), 1);
    log.observe(&mut cursors);
    log.read(&mut cursors, 0, 4);
    assert_eq!(
        (cursors.settled(0), cursors.settled(1)),
        (Some(100), Some(100))
    );
}

/// Transactions of random length, while shards are acquired and released. Each takeover gets every
/// committed row once, and the rows of a shard in an order that the commits allow.
#[test]
fn each_row_is_read_once_in_any_order_of_commits() {
    let mut skipping_reads = 0;
    for seed in 1..=12_u64 {
        let mut random = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
        let mut below = move |n: u64| {
            random ^= random << 13;
            random ^= random >> 7;
            random ^= random << 17;
            random % n
        };
        let mut log = Log::default();
        let mut cursors = Cursors::default();
        let mut seen: BTreeSet<i64> = BTreeSet::new();
        let mut rolled_back: BTreeSet<i64> = BTreeSet::new();
        let mut owned = shards(&[0]);
        cursors.add(owned, 0);
        for step in 0..1500 {
            let name = format!("t{}", below(6));
            match below(10) {
                0..=3 => log.write(&name, Shard::try_from(below(3)).unwrap()),
                4 => log.commit(&name),
                5 if below(3) == 0 => {
                    let rows = log.open.remove(&name).unwrap_or_default();
                    rolled_back.extend(rows.iter().map(|row| row.0));
                }
                6 if step % 5 == 0 => {
                    let shard = Shard::try_from(1 + below(2)).unwrap();
                    let one = shards(&[shard]);
                    if owned.contains(shard) {
                        // It is released at its settled position, so later rows are read again.
                        let position = cursors.settled(shard).unwrap();
                        cursors.drop_shards(one);
                        owned = owned.without(one);
                        seen.retain(|id| *id <= position || log.visible.get(id) != Some(&shard));
                    } else {
                        let kept = seen.iter().filter(|id| log.visible.get(id) == Some(&shard));
                        let position = kept.max().copied().unwrap_or(0);
                        cursors.add(one, position);
                        owned = owned.with(one);
                    }
                }
                _ => {
                    for index in (0..cursors.len()).rev() {
                        let limit = 1 + usize::try_from(below(8)).unwrap();
                        for LogRow { id, shard, .. } in log.read(&mut cursors, index, limit) {
                            assert!(seen.insert(id), "seed {seed}: {id} was read twice");
                            let mut before = log.visible.range(..id);
                            let passed =
                                before.find(|row| *row.1 == shard && !seen.contains(row.0));
                            assert_eq!(passed, None, "seed {seed}: {id} has overtaken a row");
                        }
                    }
                    if below(3) > 0 {
                        log.observe(&mut cursors);
                    }
                }
            }
            for shard in owned.iter() {
                let settled = cursors.settled(shard).unwrap();
                let open = log.open.values().flatten();
                let lost = open
                    .chain([])
                    .filter(|row| row.1 == shard && row.0 <= settled)
                    .count();
                assert_eq!(lost, 0, "seed {seed}: {settled} is settled too early");
                let missed = log
                    .visible
                    .range(..=settled)
                    .filter(|(id, of)| **of == shard && !seen.contains(id));
                assert_eq!(
                    missed.count(),
                    0,
                    "seed {seed}: a row below {settled} was not seen"
                );
            }
        }
        let names: Vec<String> = log.open.keys().cloned().collect();
        for name in names {
            log.commit(&name);
        }
        for _ in 0..log.last * 2 {
            for index in (0..cursors.len()).rev() {
                seen.extend(ids(&log.read(&mut cursors, index, 5)));
            }
            log.observe(&mut cursors);
        }
        let expected = log
            .visible
            .iter()
            .filter(|(_, shard)| owned.contains(**shard));
        let got: BTreeSet<i64> = seen
            .iter()
            .copied()
            .filter(|id| owned.contains(log.visible[id]))
            .collect();
        assert_eq!(got, expected.map(|(&id, _)| id).collect(), "seed {seed}");
        assert!(rolled_back.is_disjoint(&seen));
        assert!(cursors.len() == 1 && !cursors.has_gaps());
        skipping_reads += log.skipping_reads;
    }
    assert!(
        skipping_reads > 50,
        "large gaps were left out {skipping_reads} times"
    );
}
