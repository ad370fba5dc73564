//! The rules for order and content.

use serde_json::json;
use shadow_mode::compare::{different_fields, misplaced};

#[test]
fn the_fewest_events_are_misplaced_in_any_order() {
    let mut rng = outbox_test_support::rng();
    for _ in 0..500 {
        let mut positions: Vec<i64> = (0..rng.i64(0..9)).collect();
        rng.shuffle(&mut positions);
        let ascends_without = |is_removed: &dyn Fn(usize) -> bool| {
            let kept = (0..positions.len()).filter(|&index| !is_removed(index));
            kept.map(|index| positions[index]).is_sorted()
        };
        let subsets = 0_u32..1 << positions.len();
        let repairs = subsets.filter(|subset| ascends_without(&|index| (subset >> index) & 1 == 1));
        let fewest = repairs.map(u32::count_ones).min().unwrap();

        let found = misplaced(&positions);
        assert!(ascends_without(&|i| found.contains(&i)), "{positions:?}");
        assert_eq!(found.len(), fewest as usize, "{positions:?}");
    }
}

#[test]
fn one_moved_event_is_one_finding_and_gaps_are_none() {
    let mut rng = outbox_test_support::rng();
    for _ in 0..500 {
        let mut positions: Vec<i64> = (0..200).filter(|&n| n < 2 || rng.bool()).collect();
        assert!(misplaced(&positions).is_empty());

        let (from, to) = (rng.usize(..positions.len()), rng.usize(..positions.len()));
        let moved = positions.remove(from);
        positions.insert(to, moved);
        let found = misplaced(&positions);
        match from.abs_diff(to) {
            0 => assert!(found.is_empty()),
            // Either of two swapped neighbours may have moved.
            1 => assert!(found == [from] || found == [to], "{positions:?}"),
            _ => assert_eq!(found, [to], "{positions:?}"),
        }
    }
}

#[test]
fn fields_are_named_by_their_path() {
    let a = json!({"a": {"b": 1, "c": 1}, "lines": [{"x": 1, "y": 1}], "tags": [1], "n": 1, "note": null});
    let b =
        json!({"a": {"b": 2, "c": 1}, "lines": [{"x": 2, "y": 1}], "tags": [], "n": "1", "new": 1});
    let fields = |ignore: &[&str]| {
        let ignore: Vec<String> = ignore.iter().map(ToString::to_string).collect();
        Vec::from_iter(different_fields(&a, &b, &ignore))
    };
    let all = ["a.b", "lines[].x", "n", "new", "note", "tags"];
    assert_eq!(fields(&[]), all);
    assert_eq!(fields(&["", "b", "x", "no"]), all);
    assert_eq!(fields(&["a", "lines[].x", "n", "new"]), ["note", "tags"]);
}
