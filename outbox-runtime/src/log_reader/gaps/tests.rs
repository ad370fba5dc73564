use super::*;
use crate::store::Writer;

fn writers(names: &[&str]) -> Writers {
    let writer = |name: &str| Writer {
        is_renamed: name.starts_with("-1/"),
        ..Writer::default()
    };
    names
        .iter()
        .map(|&name| (name.to_owned(), writer(name)))
        .collect()
}

/// A read passed `ranges`, and then these transactions were open.
fn pass_ids(gaps: &mut Gaps, ranges: &[(i64, i64)], all: &[Shard], names: &[&str]) {
    gaps.open(ids(ranges), shards(all));
    gaps.observe(&writers(names));
}

fn ids(ranges: &[(i64, i64)]) -> Ranges {
    let mut set = Ranges::default();
    for &(first, last) in ranges {
        set.insert(first, last);
    }
    set
}

fn shards(all: &[Shard]) -> ShardSet {
    all.iter().copied().collect()
}

#[test]
fn a_gap_stays_open_while_its_transaction_is_open() {
    let mut gaps = Gaps::default();
    pass_ids(&mut gaps, &[(5, 5)], &[1], &["3/7", "4/1"]);
    for _ in 0..1000 {
        gaps.settle(i64::MAX);
        gaps.observe(&writers(&["3/7", "9/9"]));
        assert_eq!(gaps.settled(1), Some(4));
    }
    assert_eq!(gaps.settled(2), None);
    assert!(gaps.found(5, 1), "it was committed");
    assert!(gaps.is_empty());
}

#[test]
fn a_gap_closes_with_a_read_after_its_transactions_ended() {
    let mut gaps = Gaps::default();
    pass_ids(&mut gaps, &[(5, 6)], &[1], &["3/7"]);
    gaps.observe(&writers(&[]));
    assert!(gaps.can_settle());
    assert_eq!(gaps.settled(1), Some(4), "no read has covered it yet");
    gaps.settle(5);
    assert_eq!(
        gaps.settled(1),
        Some(4),
        "the read was cut off within the gap"
    );
    gaps.settle(6);
    assert!(gaps.is_empty());
}

#[test]
fn a_new_gap_without_writers_needs_one_more_read() {
    let mut gaps = Gaps::default();
    pass_ids(&mut gaps, &[(5, 5)], &[1], &[]);
    assert_eq!((gaps.settled(1), gaps.can_settle()), (Some(4), true));
    gaps.settle(9);
    assert!(gaps.is_empty());
}

#[test]
fn a_gap_stays_open_when_its_transaction_is_prepared() {
    let mut gaps = Gaps::default();
    pass_ids(&mut gaps, &[(5, 5)], &[1], &["3/7"]);
    gaps.observe(&writers(&["-1/800"]));
    assert!(!gaps.can_settle());
    // A later transaction does not matter.
    gaps.observe(&writers(&["-1/900"]));
    gaps.observe(&writers(&["-1/901"]));
    gaps.observe(&writers(&[]));
    assert!(gaps.can_settle());
}

#[test]
fn a_gap_stays_open_until_its_writers_are_queried() {
    let mut gaps = Gaps::default();
    gaps.open(ids(&[(5, 5)]), shards(&[1]));
    gaps.settle(i64::MAX);
    assert_eq!((gaps.settled(1), gaps.can_settle()), (Some(4), false));
}

#[test]
fn one_long_transaction_leaves_one_generation() {
    let mut gaps = Gaps::default();
    for n in 0..10_000 {
        let short = format!("5/{n}");
        pass_ids(&mut gaps, &[(n * 10, n * 10)], &[1], &["3/7", &short]);
        gaps.settle(i64::MAX);
        assert!(gaps.generations.len() <= 3);
    }
    gaps.observe(&writers(&["3/7"]));
    gaps.settle(i64::MAX);
    gaps.observe(&writers(&["3/7"]));
    assert_eq!(gaps.generations.len(), 1);
}

#[test]
fn a_row_is_new_only_for_shards_that_still_need_it() {
    let mut gaps = Gaps::default();
    let mut other = Gaps::default();
    pass_ids(&mut gaps, &[(5, 9)], &[1, 2], &["3/7"]);
    pass_ids(&mut other, &[(7, 9)], &[3], &["3/7"]);
    gaps.merge(other);
    assert!(!gaps.found(5, 3), "shard 3 has read that row before");
    assert!(gaps.found(7, 3));
    assert!(gaps.found(8, 1));
    assert!(!gaps.found(9, 4));
    gaps.drop_shards(shards(&[1, 2]));
    assert!(gaps.is_empty());
}

#[test]
fn many_gaps_are_left_out_while_their_transaction_is_open() {
    let mut gaps = Gaps::default();
    let numbered = |ids: &[TransactionId]| {
        let ids = ids.iter().copied().collect();
        Writers::from([(
            "3/7".to_owned(),
            Writer {
                ids,
                is_renamed: false,
            },
        )])
    };
    gaps.open(ids(&[(1, 1), (3, 3), (5, 5)]), shards(&[1]));
    assert_eq!(
        gaps.ids().0,
        gaps.all_ids(),
        "the writers are not known yet"
    );
    gaps.observe(&numbered(&[]));
    assert_eq!(gaps.ids().0, gaps.all_ids(), "the writer has no number yet");
    gaps.observe(&numbered(&[90, 92]));
    assert_eq!(
        gaps.ids().0,
        gaps.all_ids(),
        "a writer may have committed before the query"
    );
    gaps.settle(i64::MAX);
    let (missing, skipped) = gaps.ids();
    assert!(missing.is_empty() && !skipped.is_empty());
    assert!(skipped.are_still_open(&vec![90]));
    assert!(!skipped.are_still_open(&vec![91]));
    gaps.observe(&writers(&[]));
    assert_eq!(
        gaps.ids().0,
        gaps.all_ids(),
        "the last read includes all gaps"
    );
}
