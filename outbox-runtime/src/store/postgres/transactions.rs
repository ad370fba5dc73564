//! PostgreSQL's transaction ids. Locks and the write-ahead log have their lower 32 bits, and snapshots all 64.

use std::collections::BTreeSet;

use crate::store::{Snapshot, TransactionId, Writer, Writers};

/// Converts virtual transaction ids, each with the ids of the transaction and its savepoints.
pub(super) fn writers(rows: Vec<(String, Vec<i64>)>) -> Writers {
    let writers = rows.into_iter().map(|(name, ids)| {
        let writer = Writer {
            ids: ids.into_iter().map(i64::unsigned_abs).collect(),
            // A transaction that is prepared for a two-phase commit belongs to no session, and gets a new virtual id.
            is_renamed: name.starts_with("-1/"),
        };
        (name, writer)
    });
    writers.collect()
}

#[derive(Debug)]
struct PgSnapshot {
    /// The lowest transaction id that was not yet assigned.
    next: u64,
    in_progress: BTreeSet<u64>,
}

/// Parses the text of a `pg_snapshot`, `xmin:xmax:xip,xip,...`.
pub(super) fn parse_snapshot(text: &str) -> Option<Box<dyn Snapshot>> {
    let mut parts = text.splitn(3, ':');
    let _lowest = parts.next()?;
    let next = parts.next()?.parse().ok()?;
    let listed = parts.next()?.split(',').filter(|xid| !xid.is_empty());
    let in_progress = listed.map(|xid| xid.parse().ok()).collect::<Option<_>>()?;
    Some(Box::new(PgSnapshot { next, in_progress }))
}

impl Snapshot for PgSnapshot {
    fn is_in_progress(&self, id: TransactionId) -> bool {
        // Ids of open transactions differ from the next id by less than 2^31.
        let ahead = id.wrapping_sub(self.next) % (1 << 32);
        if ahead < 1 << 31 {
            return true;
        }
        let full = self.next.checked_sub((1 << 32) - ahead);
        full.is_some_and(|full| self.in_progress.contains(&full))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_prepared_transaction_is_renamed() {
        let writers = writers(
            ["-1/800", "3/7"]
                .map(|name| (name.to_owned(), vec![9]))
                .into(),
        );
        assert!(writers["-1/800"].is_renamed && !writers["3/7"].is_renamed);
    }

    #[test]
    fn a_snapshot_contains_open_transactions() {
        let snapshot = parse_snapshot("95:100:95,98").unwrap();
        let open = |xid| snapshot.is_in_progress(xid);
        assert!(open(95) && open(98));
        assert!(!open(94) && !open(96) && !open(99));
        assert!(open(100) && open(1_000), "assigned later");
        assert!(!parse_snapshot("7:7:").unwrap().is_in_progress(6));
        for bad in ["", "1:2", "1:x:", "1:9:a"] {
            assert!(parse_snapshot(bad).is_none(), "{bad}");
        }
    }

    #[test]
    fn ids_that_have_wrapped_around_are_distinguished() {
        let wrap = 1_u64 << 32;
        let text = format!("{}:{}:{}", wrap - 2, wrap + 5, wrap - 2);
        let snapshot = parse_snapshot(&text).unwrap();
        assert!(snapshot.is_in_progress(wrap - 2));
        assert!(!snapshot.is_in_progress(wrap - 1));
        assert!(!snapshot.is_in_progress(4));
        assert!(snapshot.is_in_progress(5));
    }
}
