use std::collections::BTreeSet;

use super::*;

/// Delivers messages to a [`StreamProgress`].
struct Stream {
    progress: StreamProgress,
    deliveries: u64,
    now: Instant,
}

impl Stream {
    fn new() -> Self {
        Self {
            progress: StreamProgress::default(),
            deliveries: 0,
            now: Instant::now(),
        }
    }

    /// Returns the replay. Its id is the number of the delivery that began it.
    fn receive(&mut self, offset: Option<u64>, time: i64) -> Option<String> {
        self.deliveries += 1;
        let (number, mark) = (self.deliveries, Mark { offset, time });
        let new_id = |_: Option<&str>| number.to_string();
        let replay = self.progress.receive(number, mark, self.now, new_id);
        replay.map(str::to_owned)
    }

    fn take(&mut self, offset: Option<u64>, time: i64) -> Option<String> {
        let replay = self.receive(offset, time);
        self.progress.acknowledge(self.deliveries, self.now);
        replay
    }

    fn restart(&mut self) {
        self.progress = StreamProgress::new(self.progress.stored());
    }
}

#[test]
fn a_replay_outlasts_a_restart_and_the_next_rewind_is_another_one() {
    let mut stream = Stream::new();
    for offset in 1..=3 {
        assert_eq!(stream.take(Some(offset), 10), None);
    }
    assert_eq!(stream.take(Some(1), 10).as_deref(), Some("4"));
    stream.restart();
    assert_eq!(stream.take(Some(2), 10).as_deref(), Some("4"));
    for offset in 1..=3 {
        assert_eq!(stream.take(Some(offset), 10).as_deref(), Some("6"));
    }
    assert_eq!(stream.take(Some(4), 10), None);
}

#[test]
fn old_times_at_new_offsets_and_new_times_at_old_offsets_are_not_replayed() {
    let mut stream = Stream::new();
    for (offset, time) in [(7, 50), (8, 1), (1, 60), (2, 60)] {
        assert_eq!(stream.take(Some(offset), time), None);
    }
    assert!(stream.take(Some(1), 60).is_some());
}

#[test]
fn without_offsets_a_replay_begins_after_a_pause() {
    let mut stream = Stream::new();
    for time in [10, 10, 9, 11] {
        assert_eq!(stream.take(None, time), None);
    }
    stream.now += IDLE;
    for time in [10, 10, 9, 11] {
        assert_eq!(stream.take(None, time).as_deref(), Some("5"));
    }
    assert_eq!(stream.take(None, 12), None);
    // Another message with the same time is not acknowledged before the restart.
    stream.receive(None, 12);
    stream.restart();
    assert_eq!(stream.take(None, 12), None);
}

#[test]
fn only_acknowledged_messages_are_replayed_in_any_order_of_acknowledgements_and_crashes() {
    for seed in 1..=200_u64 {
        let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
        let mut below = |end: usize| {
            state ^= state << 13;
            state ^= state >> 7;
            state ^= state << 17;
            usize::try_from(state % end as u64).unwrap_or_default()
        };
        let (mut stream, mut acknowledged) = (Stream::new(), BTreeSet::new());
        let (mut next, mut pending) = (0_u64, Vec::new());
        let time = |offset: u64| (offset / 4).cast_signed();
        while acknowledged.len() < 30 {
            let action = below(10);
            if action < 5 && next < 30 {
                assert_eq!(stream.receive(Some(next), time(next)), None, "seed {seed}");
                pending.push((stream.deliveries, next));
                next += 1;
            } else if action < 9 && !pending.is_empty() {
                let (number, offset) = pending.swap_remove(below(pending.len()));
                stream.progress.acknowledge(number, stream.now);
                acknowledged.insert(offset);
            } else if action == 9 {
                if below(2) == 0 {
                    stream.restart();
                }
                for (number, offset) in pending.drain(..) {
                    stream.progress.forget(number);
                    next = next.min(offset);
                }
                // The broker delivers all later messages again.
                acknowledged.retain(|&offset| offset < next);
            }
        }
        stream.restart();
        for offset in below(30) as u64..30 {
            assert!(
                stream.take(Some(offset), time(offset)).is_some(),
                "seed {seed}"
            );
        }
        assert_eq!(stream.take(Some(30), time(30)), None);
    }
}
