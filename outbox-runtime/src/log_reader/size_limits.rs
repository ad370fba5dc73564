//! Keeps a large row from stopping a reader, whose reads have a time limit.
//!
//! After a timeout, reads ask for few bytes, so a large row is read alone. If that times out too, the database may be
//! down. So a *probe*, which returns only sizes, runs before and after it. If both succeed and find the same large row
//! first, rows of that size are too large for the connection, and are parked without being read.

use std::time::Duration;

use tokio::time::Instant;

/// The size of a read after a timeout. No smaller row counts as too large.
const MIN_BYTES: usize = 1 << 20;
/// From this size on, a read has no limit here.
const MAX_BYTES: usize = 1 << 30;
/// How long rows count as too large without another attempt.
const REMEMBERED: Duration = Duration::from_secs(60);

/// The limits of the next read.
#[derive(Debug)]
pub(crate) struct SizeLimits {
    bytes: usize,
    step: Step,
    /// The size of a row that could not be read, and until when it counts.
    too_large: Option<(usize, Instant)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Step {
    Read,
    /// `timed_out` is the size of the row that could not be read alone.
    Probe {
        timed_out: Option<usize>,
    },
    /// A read whose first row has this size.
    Trial(usize),
}

impl Default for SizeLimits {
    fn default() -> Self {
        Self {
            bytes: usize::MAX,
            step: Step::Read,
            too_large: None,
        }
    }
}

impl SizeLimits {
    /// Whether the next read is a probe, whose rows must not be used.
    pub(crate) const fn is_probe(&self) -> bool {
        matches!(self.step, Step::Probe { .. })
    }

    /// Maximum size of all rows, unless the first one is larger.
    pub(crate) const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Maximum size of a row that is sent.
    pub(crate) fn row_bytes(&self) -> usize {
        match self.too_large {
            _ if self.is_probe() => 0,
            Some((bytes, until)) if Instant::now() < until => bytes - 1,
            _ => usize::MAX,
        }
    }

    /// Whether the database must measure the rows.
    pub(crate) fn are_set(&self) -> bool {
        self.bytes < usize::MAX || self.row_bytes() < usize::MAX
    }

    pub(crate) fn failed(&mut self, is_timeout: bool) {
        if !is_timeout && self.step == Step::Read {
            return;
        }
        let timed_out = match self.step {
            Step::Trial(size) if is_timeout => Some(size),
            _ => None,
        };
        (self.bytes, self.step) = (MIN_BYTES, Step::Probe { timed_out });
    }

    /// `first` is the size of the probe's first row.
    pub(crate) fn probed(&mut self, first: Option<usize>) {
        self.step = match first.filter(|&size| size > MIN_BYTES) {
            Some(size) if self.step == (Step::Probe { timed_out: first }) => {
                self.too_large = Some((size, Instant::now() + REMEMBERED));
                Step::Read
            }
            Some(size) => Step::Trial(size),
            None => Step::Read,
        };
    }

    /// `time` is that of a read, and `limit` its time limit.
    pub(crate) fn succeeded(&mut self, time: Duration, limit: Duration) {
        self.step = Step::Read;
        if time < limit / 4 {
            self.bytes = match self.bytes {
                MAX_BYTES.. => usize::MAX,
                bytes => bytes * 2,
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LARGE: usize = 50 << 20;

    #[tokio::test(start_paused = true)]
    async fn a_row_is_too_large_if_it_times_out_between_two_probes() {
        let mut limits = SizeLimits::default();
        for _ in 0..2 {
            limits.failed(true);
            assert_eq!(limits.row_bytes(), 0);
            limits.probed(Some(LARGE));
        }
        assert_eq!((limits.bytes(), limits.row_bytes()), (MIN_BYTES, LARGE - 1));
        for _ in 0..11 {
            limits.succeeded(Duration::ZERO, Duration::from_secs(5));
        }
        tokio::time::advance(REMEMBERED).await;
        assert!(!limits.are_set());
    }

    #[test]
    fn an_outage_makes_no_row_too_large() {
        let mut limits = SizeLimits::default();
        for (first, failures) in [
            (LARGE, &[true, true][..]),
            (LARGE, &[false]),
            (MIN_BYTES, &[true]),
        ] {
            for _ in 0..3 {
                failures
                    .iter()
                    .for_each(|&is_timeout| limits.failed(is_timeout));
                limits.probed(Some(first));
                assert_eq!(limits.row_bytes(), usize::MAX);
            }
        }
    }
}
