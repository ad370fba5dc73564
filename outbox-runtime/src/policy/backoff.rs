//! Exponential backoff between attempts.

use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

/// Limits every delay, so that it can be added to an `Instant`.
const LONGEST_DELAY: Duration = Duration::from_hours(365 * 24);

/// Exponential backoff with full jitter.
///
/// The delay is a random duration between zero and a maximum that doubles with each failed attempt. The
/// jitter prevents many clients from retrying at the same moment.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::backoff::Backoff;
///
/// let backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(60));
/// assert_eq!(backoff.max_delay(1), Duration::from_millis(100));
/// assert_eq!(backoff.max_delay(3), Duration::from_millis(400));
/// assert_eq!(backoff.max_delay(99), Duration::from_secs(60));
/// assert!(backoff.delay(3) <= Duration::from_millis(400));
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Backoff {
    initial: Duration,
    max: Duration,
}

impl Backoff {
    /// Creates a backoff. The delay is at most `initial` after the first failure, and never longer than `max`.
    pub const fn new(initial: Duration, max: Duration) -> Self {
        Self { initial, max }
    }

    /// This backoff, with no delay above `max`.
    pub(crate) fn capped(self, max: Duration) -> Self {
        Self::new(self.initial, self.max.min(max))
    }

    /// The maximum delay after any number of failed attempts.
    pub const fn max(&self) -> Duration {
        self.max
    }

    /// The maximum delay after `failed_attempts`, counted from 1.
    pub fn max_delay(&self, failed_attempts: u32) -> Duration {
        let doublings = failed_attempts.saturating_sub(1).min(31);
        self.initial.saturating_mul(1 << doublings).min(self.max)
    }

    /// Returns a random delay between zero and [`max_delay`](Self::max_delay).
    pub fn delay(&self, failed_attempts: u32) -> Duration {
        let max = self.max_delay(failed_attempts).min(LONGEST_DELAY);
        Duration::try_from_secs_f64(max.as_secs_f64() * random()).unwrap_or(max)
    }

    /// Returns a random delay between [`max_delay`](Self::max_delay) and twice that. It suits a wait for another
    /// transaction, where a delay near zero would waste an attempt.
    pub(crate) fn long_delay(&self, failed_attempts: u32) -> Duration {
        self.max_delay(failed_attempts)
            .saturating_add(self.delay(failed_attempts))
    }
}

/// Initial delay 100 ms, maximum 30 s.
impl Default for Backoff {
    fn default() -> Self {
        Self::new(Duration::from_millis(100), Duration::from_secs(30))
    }
}

/// Returns a random number from 0 to 1. The random keys of the standard library's hasher are good enough for jitter.
fn random() -> f64 {
    let bits = RandomState::new().hash_one(());
    // The mantissa of an `f64` has 53 bits.
    (bits >> 11) as f64 / (1_u64 << 53) as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delays_cover_the_whole_range() {
        let backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(8));
        let delays: Vec<_> = (0..1000).map(|_| backoff.delay(4)).collect();
        assert!(delays.iter().all(|delay| *delay <= Duration::from_secs(8)));
        assert!(delays.iter().any(|delay| *delay < Duration::from_secs(2)));
        assert!(delays.iter().any(|delay| *delay > Duration::from_secs(6)));
    }

    #[test]
    fn a_long_delay_is_between_the_maximum_and_twice_that() {
        let backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(8));
        let range = Duration::from_secs(4)..=Duration::from_secs(8);
        assert!((0..1000).all(|_| range.contains(&backoff.long_delay(3))));
    }

    #[test]
    fn the_maximum_delay_does_not_overflow() {
        let backoff = Backoff::new(Duration::MAX, Duration::MAX);
        assert_eq!(backoff.max_delay(u32::MAX), Duration::MAX);
    }
}
