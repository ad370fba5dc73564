mod pressure;

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use super::backlog_ceiling::Ceiling;
use super::publishing::rate::Rate;
use crate::coordination::lease::LEASE_DURATIONS;
use crate::error::options_error::{OptionsError, check_min, check_range};
use crate::fault::Timers;
use crate::log_reader::{Limits, Memory};
use crate::policy::backoff::Backoff;
use crate::policy::retry::RetryPolicy;
#[cfg(feature = "sqlx-postgres-wal")]
use crate::store::WalOptions;

/// Options of a [`Relay`](super::Relay). The defaults suit a service with one to ten instances.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::relay::RelayOptions;
///
/// let options = RelayOptions::default()
///     .batch_size(1_000)
///     .lease(Duration::from_secs(30));
/// assert!(options.check().is_ok());
/// assert!(options.batch_size(0).check().is_err());
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct RelayOptions {
    pub(super) batch_size: usize,
    has_default_batch_size: bool,
    pub(super) max_in_flight: usize,
    pub(super) max_held: usize,
    pub(super) batch_bytes: usize,
    pub(super) max_in_flight_bytes: usize,
    pub(super) max_held_bytes: usize,
    pub(super) rate_limit: Option<Rate>,
    pub(super) failed_calls: u32,
    pub(super) lease: Duration,
    timers: Timers,
    pub(super) poll_min: Duration,
    pub(super) poll_max: Duration,
    pub(super) publish_timeout: Duration,
    pub(crate) shutdown_deadline: Duration,
    pub(super) backoff: Backoff,
    pub(super) backlog_ceiling: Ceiling,
    pub(super) backlog_interval: Duration,
    retry: RetryPolicy,
    retry_by_event: HashMap<String, RetryPolicy>,
    #[cfg(feature = "sqlx-postgres-wal")]
    pub(crate) wal: Option<WalOptions>,
}

const BATCH_SIZE: usize = 500;

impl Default for RelayOptions {
    fn default() -> Self {
        Self {
            batch_size: BATCH_SIZE,
            has_default_batch_size: true,
            max_in_flight: 8,
            max_held: 10_000,
            batch_bytes: 1 << 20,
            max_in_flight_bytes: 8 << 20,
            max_held_bytes: 64 << 20,
            rate_limit: None,
            failed_calls: 5,
            lease: Duration::from_secs(15),
            timers: Timers::default(),
            poll_min: Duration::from_millis(10),
            poll_max: Duration::from_secs(1),
            publish_timeout: Duration::from_secs(10),
            shutdown_deadline: Duration::from_secs(10),
            backoff: Backoff::new(Duration::from_millis(100), Duration::from_secs(10)),
            backlog_ceiling: Ceiling {
                rows: 100_000,
                age: Duration::from_mins(5),
            },
            backlog_interval: Duration::from_secs(10),
            retry: RetryPolicy::default(),
            retry_by_event: HashMap::new(),
            #[cfg(feature = "sqlx-postgres-wal")]
            wal: None,
        }
    }
}

/// The valid rates of `rate_limit`, in messages per second.
const RATES: RangeInclusive<u32> = 1..=1_000_000;
const MIN_BACKLOG_INTERVAL: Duration = Duration::from_millis(100);
/// The minimum of durations that must not be zero.
const SHORTEST: Duration = Duration::from_nanos(1);
/// Limits durations, so that they can be added to an `Instant`.
const LONGEST: Duration = Duration::from_hours(365 * 24);

impl RelayOptions {
    /// The default options.
    pub fn new() -> Self {
        Self::default()
    }

    /// Maximum number of messages in one publish call. Default: 500, or [`max_held`](Self::max_held) if that is less. Minimum: 1.
    ///
    /// A batch contains about the same number of messages of each waiting aggregate.
    pub fn batch_size(mut self, messages: usize) -> Self {
        (self.batch_size, self.has_default_batch_size) = (messages, false);
        self
    }

    /// Maximum number of concurrent publish calls. Default: 8. Minimum: 1.
    pub fn max_in_flight(mut self, calls: usize) -> Self {
        self.max_in_flight = calls;
        self
    }

    /// Maximum number of messages in memory. The relay reads no more until some are published. Default: 10,000.
    /// Minimum: [`batch_size`](Self::batch_size).
    ///
    /// Messages that wait for a retry don't count, up to four times this number, while all messages use less than a
    /// quarter of [`max_held_bytes`](Self::max_held_bytes). So they don't block later messages.
    pub fn max_held(mut self, messages: usize) -> Self {
        self.max_held = messages;
        if self.has_default_batch_size {
            self.batch_size = messages.clamp(1, BATCH_SIZE);
        }
        self
    }

    /// Duration of the lease on shards. Default: 15 s. Range: 300 ms to 1 day.
    ///
    /// The relay renews the lease three times in this duration. After a crash, other instances take over its shards
    /// when the lease ends.
    pub fn lease(mut self, lease: Duration) -> Self {
        self.lease = lease;
        self
    }

    /// For tests only: sets the timers that depend on the speed of the machine.
    #[cfg(feature = "fault-points")]
    #[doc(hidden)]
    pub fn timers(mut self, timers: Timers) -> Self {
        self.timers = timers;
        self
    }

    /// How long the lease lasts after a renewal.
    pub(super) fn lease_duration(&self) -> Duration {
        self.lease.saturating_add(self.timers.lease_margin)
    }

    /// Time between two reads of the outbox when there is no notification of new events. Default: 10 ms to 1 s.
    ///
    /// It is `min` after new events, and grows up to `max` while there are none. `min` must be above zero and not above
    /// `max`.
    pub fn poll_interval(mut self, min: Duration, max: Duration) -> Self {
        (self.poll_min, self.poll_max) = (min.min(LONGEST), max.min(LONGEST));
        self
    }

    /// Follows the write-ahead log of PostgreSQL, and reads the outbox after each commit to it. Default: off.
    ///
    /// Events of triggers and of writers that send no notification are then published within milliseconds. It needs
    /// `wal_level = logical`, a role with `REPLICATION`, and a publication. While something is missing, the health names
    /// the remedy, and the relay polls. Its replication slot is temporary, so a stopped relay retains no log.
    #[cfg(feature = "sqlx-postgres-wal")]
    pub fn wake_from_wal(mut self, options: WalOptions) -> Self {
        self.wal = Some(options);
        self
    }

    /// Timeout of a publish call. After a timeout, its messages are published again. Default: 10 s. It must be above
    /// zero.
    pub fn publish_timeout(mut self, timeout: Duration) -> Self {
        self.publish_timeout = timeout.min(LONGEST);
        self
    }

    /// Maximum time that a graceful shutdown waits for running publish calls. Default: 10 s.
    pub fn shutdown_deadline(mut self, deadline: Duration) -> Self {
        self.shutdown_deadline = deadline.min(LONGEST);
        self
    }

    /// Delay before a failed message is retried. Default: 100 ms, doubling up to 10 s, so that publishing continues
    /// soon after an outage.
    pub fn backoff(mut self, backoff: Backoff) -> Self {
        self.backoff = backoff;
        self
    }

    /// How often and how long parked messages are retried. Default: [`RetryPolicy::new`].
    ///
    /// If the policy has no backoff, [`backoff`](Self::backoff) applies.
    pub fn retry(mut self, policy: RetryPolicy) -> Self {
        self.retry = policy;
        self
    }

    /// The retry policy for one event type. Default: the policy of [`retry`](Self::retry).
    ///
    /// ```
    /// use outbox_runtime::relay::RelayOptions;
    /// use outbox_runtime::retry::{OnDead, RetryPolicy};
    ///
    /// // If a price can't be published, later events of its aggregate don't wait for it.
    /// let prices = RetryPolicy::new().on_dead(OnDead::Continue);
    /// let options = RelayOptions::default().retry_event("PriceShown", prices);
    /// ```
    pub fn retry_event(mut self, event_type: impl Into<String>, policy: RetryPolicy) -> Self {
        self.retry_by_event.insert(event_type.into(), policy);
        self
    }

    /// Maximum number of events in one read.
    pub(super) fn read_size(&self) -> usize {
        let calls = self.batch_size.saturating_mul(self.max_in_flight);
        self.max_held.min(calls)
    }

    /// The limits of the relay's reader.
    pub(super) fn read_limits(&self) -> Limits {
        Limits {
            held: Memory {
                messages: self.max_held,
                bytes: self.max_held_bytes,
            },
            read_size: self.read_size(),
            poll_min: self.poll_min,
            poll_max: self.poll_max,
            time: self.lease_duration() / 3,
            max_backoff: self.lease / 3,
            backoff: self.backoff,
            needs_content: true,
        }
    }

    /// The policy for an event.
    pub(super) fn retry_policy(&self, event_type: Option<&str>) -> &RetryPolicy {
        event_type
            .and_then(|event_type| self.retry_by_event.get(event_type))
            .unwrap_or(&self.retry)
    }

    /// Checks the options.
    ///
    /// # Errors
    /// [`OptionsError`] with all invalid options.
    pub fn check(&self) -> Result<(), OptionsError> {
        let (batch_size, max_held, rate) = (self.batch_size, self.max_held, self.rate_limit);
        let checks = [
            check_min("batch_size", batch_size, 1),
            check_min("max_in_flight", self.max_in_flight, 1),
            (max_held < batch_size).then(|| {
                format!("`max_held` must be at least `batch_size` ({batch_size}), got {max_held}")
            }),
            check_min("batch_bytes", self.batch_bytes, 1),
            check_min("max_in_flight_bytes", self.max_in_flight_bytes, 1),
            check_min("max_held_bytes", self.max_held_bytes, 1),
            rate.and_then(|rate| check_range("rate_limit.per_second", rate.per_second, RATES)),
            rate.and_then(|rate| check_min("rate_limit.burst", rate.burst, 1)),
            check_min("circuit_breaker", self.failed_calls, 1),
            check_range("lease", self.lease, LEASE_DURATIONS),
            check_min("poll_interval.min", self.poll_min, SHORTEST),
            check_min("poll_interval.max", self.poll_max, self.poll_min),
            check_min("publish_timeout", self.publish_timeout, SHORTEST),
            check_min(
                "backlog_interval",
                self.backlog_interval,
                MIN_BACKLOG_INTERVAL,
            ),
            #[cfg(feature = "sqlx-postgres-wal")]
            self.wal.as_ref().and_then(WalOptions::check_publication),
            #[cfg(feature = "sqlx-postgres-wal")]
            self.wal.as_ref().and_then(WalOptions::check_url),
        ];
        OptionsError::from_checks("relay", checks)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_durations_can_be_added_to_an_instant() {
        let options = RelayOptions::default()
            .publish_timeout(Duration::MAX)
            .shutdown_deadline(Duration::MAX)
            .poll_interval(Duration::MAX, Duration::MAX);
        let now = tokio::time::Instant::now();
        for wait in [
            options.publish_timeout,
            options.shutdown_deadline,
            options.poll_max,
        ] {
            assert!(now.checked_add(wait).is_some());
        }
    }

    #[test]
    fn all_invalid_options_are_reported_together() {
        let options = RelayOptions::default()
            .batch_size(0)
            .max_in_flight(0)
            .lease(Duration::ZERO)
            .poll_interval(Duration::from_secs(2), Duration::from_secs(1))
            .publish_timeout(Duration::ZERO)
            .backlog_interval(Duration::ZERO)
            .max_held_bytes(0)
            .rate_limit(10, 0)
            .circuit_breaker(0);
        assert_eq!(
            options.check().unwrap_err().to_string(),
            "invalid relay options: `batch_size` must be at least 1, got 0; `max_in_flight` must be at least 1, \
             got 0; `max_held_bytes` must be at least 1, got 0; `rate_limit.burst` must be at least 1, got 0; \
             `circuit_breaker` must be at least 1, got 0; `lease` must be between 300ms and 86400s, got 0ns; \
             `poll_interval.max` must be at least 2s, got 1s; `publish_timeout` must be at least 1ns, got 0ns; \
             `backlog_interval` must be at least 100ms, got 0ns"
        );
        let small = RelayOptions::default().max_held(100);
        assert_eq!((small.batch_size, small.check()), (100, Ok(())));
        assert!(small.clone().batch_size(101).check().is_err());
        assert!(small.max_held(0).check().is_err());
    }
}
