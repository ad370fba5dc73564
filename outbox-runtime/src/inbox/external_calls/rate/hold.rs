//! Decides whether a provider throttles a whole call, or only single messages. It has no I/O.
//!
//! `retry_after` can mean that the provider refuses all requests. It can also mean that one channel is throttled, or that
//! the program wants to ask again later. So one delay holds back no other message. Two in a row begin a *hold*, which
//! lasts as long as they have asked. Retries don't count: otherwise, one throttled channel would keep the hold for ever.
//!
//! During a hold, one request probes the provider after each pause, and a success ends the hold. Each instance decides
//! from its own requests. The pause is stored in the bucket, so it applies to all instances.

use std::time::Duration;

use tokio::time::Instant;

/// Maximum time for which the delay of one message extends a hold.
const MAX_HOLD: Duration = Duration::from_micros(super::bucket::MAX_HOLD.unsigned_abs());
/// The time between two probes.
const PAUSE: Duration = Duration::from_secs(10);

/// The result of a request.
#[derive(Debug, Clone, Copy)]
pub(super) enum Response {
    Success,
    /// `delay` is zero unless the provider has asked for one.
    Failure {
        delay: Duration,
        is_retry: bool,
    },
}

#[derive(Default)]
pub(super) struct Hold {
    /// Whether the last result, apart from the delays of retries, was a delay.
    was_delayed: bool,
    until: Option<Instant>,
    /// Until when this instance waits for the result of its probe.
    probing_until: Option<Instant>,
}

impl Hold {
    fn is_active(&self, now: Instant) -> bool {
        self.until > Some(now)
    }

    /// Whether a probe has begun less than a pause ago, and has no result.
    pub(super) fn is_probing(&self, now: Instant) -> bool {
        self.probing_until.min(self.until) > Some(now)
    }

    /// Records the start of a request. During a hold, that is a probe.
    pub(super) fn begin_request(&mut self, now: Instant) {
        self.probing_until = self.is_active(now).then(|| now + PAUSE);
    }

    /// Returns the pause that all messages must make from now on, if that changes. Zero ends a pause.
    pub(super) fn record(&mut self, response: Response, now: Instant) -> Option<Duration> {
        self.probing_until = None;
        match response {
            Response::Success => {
                return std::mem::take(self)
                    .is_active(now)
                    .then_some(Duration::ZERO);
            }
            Response::Failure { delay, .. } if delay.is_zero() => self.was_delayed = false,
            Response::Failure { is_retry: true, .. } => {}
            Response::Failure { delay, .. } if self.was_delayed => {
                self.until = self.until.max(Some(now + delay.min(MAX_HOLD)));
            }
            Response::Failure { .. } => self.was_delayed = true,
        }
        let until = self.until.filter(|until| *until > now)?;
        Some(PAUSE.min(until - now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SUCCESS: Response = Response::Success;

    const fn failure(seconds: u64, is_retry: bool) -> Response {
        let delay = Duration::from_secs(seconds);
        Response::Failure { delay, is_retry }
    }

    /// The seconds of the pause after each response. The number is the second at which it arrives.
    fn pauses<const N: usize>(responses: [(u64, Response); N]) -> [Option<u64>; N] {
        let (mut hold, start) = (Hold::default(), Instant::now());
        responses.map(|(at, response)| {
            let pause = hold.record(response, start + Duration::from_secs(at));
            pause.map(|pause| pause.as_secs())
        })
    }

    #[test]
    fn only_two_first_delays_in_a_row_begin_a_hold() {
        let (first, retry) = (failure(60, false), failure(60, true));
        for between in [SUCCESS, failure(0, false)] {
            assert_eq!(pauses([(0, first), (0, between), (0, first)]), [None; 3]);
        }
        assert_eq!(pauses([(0, first), (0, retry), (0, retry)]), [None; 3]);
        assert_eq!(
            pauses([(0, first), (0, retry), (0, first)]),
            [None, None, Some(10)]
        );
    }

    #[test]
    fn a_slow_probe_is_the_only_request_for_ten_seconds() {
        let (mut hold, start) = (Hold::default(), Instant::now());
        let probes =
            |hold: &Hold| [9, 10].map(|at| hold.is_probing(start + Duration::from_secs(at)));
        for expected in [false, false, true] {
            hold.begin_request(start);
            assert_eq!(probes(&hold), [expected, false]);
            hold.record(failure(60, false), start);
            assert_eq!(probes(&hold), [false; 2]);
        }
    }

    #[test]
    fn a_success_ends_a_hold() {
        let first = failure(60, false);
        let all = [
            (0, first),
            (0, first),
            (10, SUCCESS),
            (10, SUCCESS),
            (10, first),
        ];
        assert_eq!(pauses(all), [None, Some(10), Some(0), None, None]);
    }

    #[test]
    fn only_a_first_delay_extends_a_hold() {
        let (first, retry) = (failure(15, false), failure(60, true));
        for other in [retry, failure(0, false)] {
            let all = [(0, first), (0, first), (10, other), (15, other)];
            assert_eq!(pauses(all), [None, Some(10), Some(5), None]);
        }
        let all = [(0, first), (0, first), (10, first), (20, retry)];
        assert_eq!(pauses(all), [None, Some(10), Some(10), Some(5)]);
    }

    #[test]
    fn a_hold_ends_five_minutes_after_the_last_first_delay() {
        let (first, retry) = (failure(u64::MAX, false), failure(60, true));
        let all = [(0, first), (0, first), (299, retry), (300, retry)];
        assert_eq!(pauses(all), [None, Some(10), Some(1), None]);
    }
}
