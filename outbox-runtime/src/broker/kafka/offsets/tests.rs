use std::collections::BTreeSet;

use super::*;

const fn at(offset: i64) -> Checkpoint {
    let time = offset * 10;
    Checkpoint { offset, time }
}

fn offset_of(tracker: &OffsetTracker) -> Option<i64> {
    tracker.position().map(|position| position.offset)
}

fn with(offsets: impl IntoIterator<Item = i64>) -> OffsetTracker {
    let mut tracker = OffsetTracker::default();
    offsets
        .into_iter()
        .for_each(|offset| tracker.start(at(offset)));
    tracker
}

#[test]
fn there_is_no_position_before_the_first_message() {
    assert_eq!(OffsetTracker::default().position(), None);
    assert_eq!(
        offset_of(&OffsetTracker::starting_at(Position::START)),
        Some(0)
    );
}

#[test]
fn the_position_is_the_first_unfinished_message_in_any_order() {
    // All orders of five, by Heap's algorithm.
    fn orders(k: usize, offsets: &mut [i64; 5], see: &mut impl FnMut([i64; 5])) {
        if k <= 1 {
            return see(*offsets);
        }
        for i in 0..k {
            orders(k - 1, offsets, see);
            let other = if k.is_multiple_of(2) { i } else { 0 };
            offsets.swap(other, k - 1);
        }
    }
    let mut count = 0;
    orders(5, &mut [10, 11, 12, 13, 14], &mut |order| {
        count += 1;
        let mut tracker = with(10..15);
        let mut left: BTreeSet<i64> = (10..15).collect();
        for offset in order {
            assert!(tracker.finish(offset));
            left.remove(&offset);
            assert_eq!(
                offset_of(&tracker),
                Some(left.first().copied().unwrap_or(15))
            );
        }
    });
    assert_eq!(count, 120);
}

#[test]
fn offsets_may_have_gaps() {
    let mut tracker = with([3, 9, 20]);
    assert!(tracker.finish(3));
    assert_eq!(offset_of(&tracker), Some(9));
    assert!(tracker.finish(9));
    assert_eq!(offset_of(&tracker), Some(20));
    assert!(tracker.finish(20));
    assert_eq!(offset_of(&tracker), Some(21));
}

#[test]
fn a_skipped_message_is_finished() {
    let mut tracker = OffsetTracker::default();
    tracker.skip(at(4));
    assert_eq!(offset_of(&tracker), Some(5));
    tracker.start(at(5));
    tracker.skip(at(6));
    assert_eq!(offset_of(&tracker), Some(5));
    assert!(tracker.finish(5));
    assert_eq!(offset_of(&tracker), Some(7));
}

#[test]
fn only_unfinished_messages_can_be_finished() {
    let mut tracker = with([1, 2]);
    assert!(!tracker.finish(3));
    assert!(tracker.finish(1));
    assert!(!tracker.finish(1));
    assert_eq!(offset_of(&tracker), Some(2));
}

#[test]
fn a_duplicate_counts_once() {
    let mut tracker = with([1, 2, 1]);
    assert_eq!((offset_of(&tracker), tracker.len()), (Some(1), 2));
    assert!(tracker.finish(1));
    assert!(!tracker.finish(1));
    assert_eq!(offset_of(&tracker), Some(2));
}

#[test]
fn a_restart_begins_at_the_first_unfinished_message() {
    let mut before = with(0..10);
    (0..10)
        .filter(|offset| *offset != 4)
        .for_each(|offset| assert!(before.finish(offset)));
    let position = before.position().unwrap();
    assert_eq!((position.offset, position.checkpoint), (4, Some(at(3))));
    let mut after = OffsetTracker::starting_at(position);
    assert!(after.is_behind(3) && !after.is_behind(4));
    (4..10).for_each(|offset| after.start(at(offset)));
    (4..10).for_each(|offset| assert!(after.finish(offset)));
    assert_eq!(offset_of(&after), Some(10));
}

#[test]
fn the_checkpoint_is_the_last_message_before_the_position() {
    let mut tracker = with([3, 4]);
    let checkpoint = |tracker: &OffsetTracker| tracker.position().unwrap().checkpoint;
    assert_eq!(checkpoint(&tracker), None);
    assert!(tracker.finish(3) && !tracker.rewind(3) && tracker.rewind(4));
    assert_eq!(checkpoint(&tracker), Some(at(3)));
    tracker.skip(at(4));
    tracker.skip_to(6);
    assert_eq!(
        (offset_of(&tracker), checkpoint(&tracker)),
        (Some(6), Some(at(4)))
    );
}
