//! A token bucket that is stored as one time. It has no I/O. All times are microseconds of the database's clock.
//!
//! It holds two tokens and those of twice the [`TOLERANCE`], which is the burst. Half of that is reserved for messages
//! whose turn has come. So new messages use only what the queue leaves.

/// How late a message can be for its turn, without a loss of throughput.
const TOLERANCE: i64 = 250_000;

/// Maximum time for which a provider's `Retry-After` holds back all messages of a call.
pub(super) const MAX_HOLD: i64 = 300_000_000;

pub(super) struct Bucket {
    /// The time between two tokens.
    spacing: i64,
    /// When the oldest unused token is or was added.
    pub(super) token_at: i64,
}

impl Bucket {
    /// Limits the stored time at both ends, because the clock can go back, and a release can increase the rate.
    pub(super) fn new(spacing: i64, token_at: i64, now: i64) -> Self {
        let token_at = match token_at > now + spacing + MAX_HOLD {
            true => now + spacing,
            false => token_at.max(now - spacing - 2 * TOLERANCE),
        };
        Self { spacing, token_at }
    }

    pub(super) const fn take(&mut self, has_turn: bool, now: i64) -> bool {
        let has_token = now
            >= if has_turn {
                self.token_at
            } else {
                self.unreserved_at()
            };
        if has_token {
            self.token_at += self.spacing;
        }
        has_token
    }

    /// The turn of a message that has got no token.
    pub(super) fn turn_after(&self, last_turn: Option<i64>) -> i64 {
        let next = last_turn.map_or(0, |last| last.saturating_add(self.spacing));
        next.max(self.unreserved_at())
    }

    const fn unreserved_at(&self) -> i64 {
        self.token_at + self.spacing + TOLERANCE
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const START: i64 = 1 << 50;

    /// Messages arrive at twice the rate, and are late for their turns. Each second run has an outage.
    #[test]
    fn the_rate_is_used_and_not_exceeded() {
        for run in 0..100_i64 {
            let mut rng = fastrand::Rng::with_seed(run.unsigned_abs());
            let spacing = rng.i64(1..10) * 10_i64.pow(rng.u32(4..8));
            let outage = START + 50 * spacing..START + (50 + run % 2 * 80) * spacing;
            let mut due = BTreeSet::from_iter(
                (0..300).map(|id| (START + rng.i64(0..150 * spacing), id, false)),
            );
            let (mut token_at, mut last_turn, mut sent) = (0, None, Vec::new());
            while let Some((at, id, has_turn)) = due.pop_first() {
                let now = if outage.contains(&at) { outage.end } else { at };
                let mut bucket = Bucket::new(spacing, token_at, now);
                if bucket.take(has_turn, now) {
                    sent.push(now);
                } else {
                    assert!(!has_turn || !outage.is_empty(), "a turn was lost");
                    let turn = bucket.turn_after(last_turn);
                    due.insert((turn + rng.i64(0..TOLERANCE), id, true));
                    last_turn = Some(turn);
                }
                token_at = bucket.token_at;
            }
            for (index, first) in sent.iter().enumerate() {
                for (count, last) in (1..).zip(&sent[index..]) {
                    assert!(count <= 2 + (last - first + 500_000) / spacing);
                }
            }
            assert!(sent[299] - sent[0] <= 330 * spacing + outage.end - outage.start);
        }
    }

    #[test]
    fn a_hold_lasts_until_its_end() {
        let takes = |now| Bucket::new(100, START + MAX_HOLD, now).take(true, now);
        assert_eq!(
            [START, START + MAX_HOLD - 1, START + MAX_HOLD].map(takes),
            [false, false, true]
        );
    }

    #[test]
    fn a_clock_that_goes_back_stops_no_call() {
        assert!(Bucket::new(100, 2 * START, START).take(true, START + 100));
    }
}
