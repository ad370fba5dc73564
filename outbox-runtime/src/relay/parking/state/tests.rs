#![allow(clippy::unwrap_used)]

use super::*;

fn key(lane: &str) -> Key {
    Key {
        shard: 1,
        lane: lane.into(),
    }
}

fn parking(rows: i64, published: &[(&str, i64)]) -> Parking {
    let mut parking = Parking::new(&Signals::default());
    for id in 0..rows {
        parking.push(&key("a"), 1, id, None);
    }
    for (lane, messages) in published {
        let accepted: Vec<_> = (0..*messages).map(|id| (id, 1)).collect();
        parking.published(&key(lane), &accepted);
    }
    parking
}

#[test]
fn results_of_lanes_are_stored_after_all_events() {
    let mut parking = parking(600, &[("a", 3)]);
    for expected in [250, 250] {
        let chunk = parking.next_chunk();
        assert_eq!((chunk.rows, chunk.lanes.len()), (expected, 0));
        parking.stored(&chunk, &HashSet::new());
        assert!(!parking.is_stored());
    }
    assert_eq!(parking.to_park.first().unwrap().id, 500);
    let chunk = parking.next_chunk();
    assert_eq!((chunk.rows, chunk.lanes.len()), (100, 1));
    parking.stored(&chunk, &HashSet::new());
    assert!(parking.is_stored());
}

#[test]
fn a_chunk_is_smaller_after_a_failure_and_never_empty() {
    let mut parking = parking(0, &[("a", 40), ("b", 40), ("c", 40)]);
    assert_eq!(parking.next_chunk().lanes.len(), 3);
    for _ in 0..5 {
        parking.shrink_chunk();
    }
    assert_eq!(parking.chunk, 1);
    for _ in 0..3 {
        let chunk = parking.next_chunk();
        assert_eq!(chunk.lanes.len(), 1);
        parking.stored(&chunk, &HashSet::new());
    }
    assert!(parking.is_stored());
    for _ in 0..20 {
        parking.grow_chunk();
    }
    assert_eq!(parking.chunk, MAX_CHUNK);
}

#[test]
fn only_empty_lanes_are_removed() {
    let mut parking = parking(0, &[("a", 1), ("b", 1)]);
    parking.lanes.extend([key("a"), key("b")]);
    let chunk = parking.next_chunk();
    parking.stored(&chunk, &HashSet::from(["a".to_owned()]));
    assert!(!parking.holds(&key("a")) && parking.holds(&key("b")));
}
