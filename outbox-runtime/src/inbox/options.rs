use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::coordination::lease::LEASE_DURATIONS;
use crate::error::options_error::{OptionsError, check_min, check_range};
use crate::fault::Timers;
use crate::policy::backoff::Backoff;
use crate::policy::retry::RetryPolicy;
use crate::store::ConsumerNames;

/// What to do with an event for which no program of the service has a handler.
///
/// A consumer subscribes only to events with a handler. It still receives others if the broker does not filter by event
/// type.
///
/// ```
/// use outbox_runtime::inbox::{ConsumerOptions, OnUnhandled};
///
/// let options = ConsumerOptions::new().on_unhandled(OnUnhandled::Park);
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum OnUnhandled {
    /// Acknowledge and count it. The first one of each event type is logged.
    #[default]
    Ignore,
    /// Park it as a dead letter without a consumer name, which degrades the health. After you have deployed a
    /// handler, requeue it.
    Park,
}

/// The largest default of `concurrency`.
const MAX_DEFAULT_CONCURRENCY: usize = 16;
/// The number of connections that the default of `concurrency` leaves to the relay and the rest of the service.
const OTHER_CONNECTIONS: u32 = 5;

pub(super) const DEFAULT_BATCH_SIZE: usize = 100;
const MIN_TIME: Duration = Duration::from_millis(1);
const MIN_ROUNDS: u32 = 2;
const TIMEOUT_DELAYS: RangeInclusive<Duration> = Duration::ZERO..=Duration::from_hours(24);
const MIN_PREFETCH_BYTES: usize = 1 << 10;

/// The options of the consumers of an [`App`](crate::App). The defaults suit most services.
///
/// ```
/// use outbox_runtime::inbox::ConsumerOptions;
///
/// assert!(ConsumerOptions::new().concurrency(8).check().is_ok());
/// assert!(ConsumerOptions::new().concurrency(0).check().is_err());
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConsumerOptions {
    group: Option<String>,
    concurrency: Option<usize>,
    pub(super) batch_size: usize,
    pub(super) shares_commits: bool,
    #[cfg(feature = "fault-points")]
    pub(super) batches_all: bool,
    pub(super) prefetch: usize,
    pub(super) is_prefetch_set: bool,
    pub(super) prefetch_bytes: usize,
    pub(super) backoff: Backoff,
    retry: RetryPolicy,
    pub(crate) retry_of: BTreeMap<String, RetryPolicy>,
    pub(super) poll_interval: Duration,
    pub(super) max_timeout_delay: Duration,
    /// Whether the broker confirms an event only after it is handled or parked, so that it has no backlog.
    pub(crate) has_test_broker: bool,
    pub(super) lease: Duration,
    pub(super) timers: Timers,
    pub(super) broker_timeout: Duration,
    pub(super) on_unhandled: OnUnhandled,
    pub(super) loop_threshold: u32,
    pub(super) shutdown_deadline: Duration,
}

impl ConsumerOptions {
    /// Creates the default options.
    pub fn new() -> Self {
        Self {
            group: None,
            concurrency: None,
            batch_size: DEFAULT_BATCH_SIZE,
            shares_commits: true,
            #[cfg(feature = "fault-points")]
            batches_all: false,
            prefetch: 256,
            is_prefetch_set: false,
            prefetch_bytes: 64 << 20,
            backoff: Backoff::default(),
            retry: RetryPolicy::new(),
            retry_of: BTreeMap::new(),
            poll_interval: Duration::from_secs(5),
            max_timeout_delay: Duration::from_mins(5),
            has_test_broker: false,
            lease: Duration::from_secs(15),
            timers: Timers::default(),
            broker_timeout: Duration::from_secs(30),
            on_unhandled: OnUnhandled::default(),
            loop_threshold: 100,
            shutdown_deadline: Duration::from_secs(30),
        }
    }

    /// The consumer group, under which the broker stores the position. Default: the name of the service.
    ///
    /// When you rename a service, set its old name here. A new group would lose the position: depending on the
    /// broker, it misses messages or receives old ones again.
    #[must_use]
    pub fn group(mut self, group: impl Into<String>) -> Self {
        self.group = Some(group.into());
        self
    }

    /// Maximum number of messages that are handled at the same time. Default: the size of the connection pool minus
    /// 5, but at least half of the pool and at most 16. Minimum: 1.
    ///
    /// Each of them can use a connection of the pool. Messages of the same aggregate are handled one after another. If the
    /// program has several consumers, each of them leaves a quarter of this number, at least one, to the others.
    /// Handlers share their commits only if the pool has three more connections. Otherwise, the start logs a warning.
    #[must_use]
    pub fn concurrency(mut self, messages: usize) -> Self {
        self.concurrency = Some(messages);
        self
    }

    /// Maximum number of messages in one transaction of a handler that is `grouped` or takes a slice of envelopes. It
    /// changes no other handler. Default: 100. Minimum: 1.
    ///
    /// A batch contains messages of one consumer and different aggregates. Under load, it waits up to 50 ms for more. If a
    /// handler or the commit fails, the whole batch is rolled back, and each message is handled in its own transaction. The
    /// next batches are smaller for a while.
    ///
    /// [`prefetch`](Self::prefetch) limits the size. With several consumers on PostgreSQL, the running batches share three
    /// quarters of it. If one batch can't have this size, the consumer logs it at startup.
    #[must_use]
    pub const fn batch_size(mut self, messages: usize) -> Self {
        self.batch_size = messages;
        self
    }

    /// Gives each message its own transaction, which stores its key before its handler is called. Handlers that are
    /// `grouped` or take a slice keep their batches.
    ///
    /// Default: under a backlog on PostgreSQL, simple handlers share their commits. A message still has one effect, but two
    /// instances can call its handler at the same time.
    #[must_use]
    pub const fn without_shared_commits(mut self) -> Self {
        self.shares_commits = false;
        self
    }

    /// For our tests: each handler has batches of this size, like a `grouped` one whose calls have left their groups.
    #[cfg(feature = "fault-points")]
    #[doc(hidden)]
    #[must_use]
    pub const fn batch_all(mut self, messages: usize) -> Self {
        self.batches_all = true;
        self.batch_size(messages).without_shared_commits()
    }

    /// Maximum number of messages that are received from the broker and not finished. Default: 256. Minimum: 1.
    ///
    /// With `DatabaseBroker`, the default rises to twice the highest `concurrency` of an external call, because running
    /// requests can use half of it.
    ///
    /// Parked messages are finished. Messages that wait behind another one of their aggregate count only towards
    /// [`prefetch_bytes`](Self::prefetch_bytes), so that an aggregate whose handler hangs does not stop the others.
    #[must_use]
    pub fn prefetch(mut self, messages: usize) -> Self {
        (self.prefetch, self.is_prefetch_set) = (messages, true);
        self
    }

    /// Maximum size of all received messages in bytes: payloads and headers, each message rounded up to 1 KiB.
    /// Default: 64 MiB. Minimum: 1 KiB.
    ///
    /// A larger message waits until the others are finished, and is handled alone. Each subscription can buffer one
    /// additional message, because its size is unknown before it is received.
    #[must_use]
    pub fn prefetch_bytes(mut self, bytes: usize) -> Self {
        self.prefetch_bytes = bytes;
        self
    }

    /// The backoff between retries of failed messages, between the probes of an open circuit, and between calls to a
    /// broker or database that is down. Default: 100 ms, doubling up to 30 s.
    ///
    /// A failed subscription is retried after at most 10 s. A retry policy can have its own backoff.
    ///
    /// Any other value than the default lets a mail be [repeated more often](RetryPolicy::backoff).
    #[must_use]
    pub fn backoff(mut self, backoff: Backoff) -> Self {
        self.backoff = backoff;
        self
    }

    /// The retry policy for failed messages. Default: [`RetryPolicy::new`].
    #[must_use]
    pub fn retry(mut self, policy: RetryPolicy) -> Self {
        self.retry = policy;
        self
    }

    /// The retry policy of one consumer. Default: the policy of [`retry`](Self::retry).
    ///
    /// An app with consumers does not start if this one is neither linked into the program nor registered by another program
    /// of the service.
    #[must_use]
    pub fn retry_of(mut self, consumer: impl Into<String>, policy: RetryPolicy) -> Self {
        self.retry_of.insert(consumer.into(), policy);
        self
    }

    /// Maximum time between two queries for parked messages that are due. Default: 5 s. Minimum: 1 ms.
    ///
    /// It limits the delay until the consumer finds messages that an operator has requeued, if it receives no
    /// notification.
    #[must_use]
    pub fn poll_interval(mut self, interval: Duration) -> Self {
        self.poll_interval = interval;
        self
    }

    /// Maximum time that a timeout of a saga waits for events from before its deadline. Default: 5 minutes. Maximum: 24
    /// hours.
    ///
    /// The events can be in the outbox, at the broker, in any instance, or parked. The time counts from the deadline, or
    /// from the end of an outage of this instance or its database, or of an operator's pause of the saga. With 0,
    /// timeouts don't wait.
    #[must_use]
    pub fn max_timeout_delay(mut self, delay: Duration) -> Self {
        self.max_timeout_delay = delay;
        self
    }

    /// Duration of the consumer's lease. Default: 15 s. Minimum: 300 ms. Maximum: 24 hours.
    ///
    /// It is renewed three times in this duration. While it is valid, other instances with new handlers wait until this
    /// one knows them. After a crash, they wait until it has expired, and then read its
    /// [leased partitions](crate::broker::Subscriber::leased_partitions). On SQLite, a lease without partitions lasts
    /// four times as long, because its renewal waits for running handlers.
    #[must_use]
    pub fn lease(mut self, lease: Duration) -> Self {
        self.lease = lease;
        self
    }

    /// For tests only: sets the timers that depend on the speed of the machine.
    #[cfg(feature = "fault-points")]
    #[doc(hidden)]
    #[must_use]
    pub fn timers(mut self, timers: Timers) -> Self {
        self.timers = timers;
        self
    }

    /// How long the lease lasts after a renewal.
    pub(super) fn lease_duration(&self) -> Duration {
        self.lease.saturating_add(self.timers.lease_margin)
    }

    /// Timeout for subscriptions and acknowledgements. Default: 30 s. Minimum: 1 ms.
    ///
    /// After a timeout, the consumer subscribes again. A message whose acknowledgement timed out is redelivered,
    /// which has no second effect.
    #[must_use]
    pub fn broker_timeout(mut self, timeout: Duration) -> Self {
        self.broker_timeout = timeout;
        self
    }

    /// What to do with an event for which no program has a handler. Default: [`OnUnhandled::Ignore`].
    #[must_use]
    pub fn on_unhandled(mut self, outcome: OnUnhandled) -> Self {
        self.on_unhandled = outcome;
        self
    }

    /// How often a handler can be triggered by its own events, directly or through other handlers, before the health
    /// reports a loop. Default: 100. Minimum: 2.
    ///
    /// The messages are still handled. Increase it if a handler works in steps, such as one page of an import at a time.
    #[must_use]
    pub fn loop_threshold(mut self, rounds: u32) -> Self {
        self.loop_threshold = rounds;
        self
    }

    /// Time limit for running handlers after the shutdown signal. Default: 30 s.
    ///
    /// Ending the lease can take another third of it. An [`App`](crate::app::App) replaces it by a part of its own
    /// deadline.
    #[must_use]
    pub fn shutdown_deadline(mut self, deadline: Duration) -> Self {
        self.shutdown_deadline = deadline;
        self
    }

    /// Checks the options. An app with invalid ones does not start.
    ///
    /// # Errors
    /// [`OptionsError`] with all invalid options.
    pub fn check(&self) -> Result<(), OptionsError> {
        let is_empty = self.group.as_deref() == Some("");
        let checks = [
            is_empty.then(|| "`group` must not be empty".to_owned()),
            check_min("concurrency", self.concurrency.unwrap_or(1), 1),
            check_min("batch_size", self.batch_size, 1),
            check_min("prefetch", self.prefetch, 1),
            check_min("prefetch_bytes", self.prefetch_bytes, MIN_PREFETCH_BYTES),
            check_min("poll_interval", self.poll_interval, MIN_TIME),
            check_min("broker_timeout", self.broker_timeout, MIN_TIME),
            check_min("loop_threshold", self.loop_threshold, MIN_ROUNDS),
            check_range("max_timeout_delay", self.max_timeout_delay, TIMEOUT_DELAYS),
            check_range("lease", self.lease, LEASE_DURATIONS),
        ];
        OptionsError::from_checks("consumer", checks)
    }

    /// For tests: an open circuit closes within milliseconds. The delays of retries stay the same.
    #[cfg(feature = "testing")]
    pub(crate) fn for_tests(mut self) -> Self {
        self.has_test_broker = true;
        let backoff = std::mem::replace(&mut self.backoff, Backoff::new(MIN_TIME, MIN_TIME * 10));
        for policy in self.retry_of.values_mut().chain([&mut self.retry]) {
            *policy = policy.or_backoff(backoff);
        }
        self
    }

    /// The consumer group of a service.
    pub(crate) fn group_of<'a>(&'a self, service: &'a str) -> &'a str {
        self.group.as_deref().unwrap_or(service)
    }

    /// Gives `retry_of` the stored names of renamed consumers.
    pub(super) fn with_stored_names(mut self, names: &ConsumerNames) -> Self {
        let policies = std::mem::take(&mut self.retry_of).into_iter();
        let stored = policies.map(|(name, policy)| (names.stored(&name).to_owned(), policy));
        self.retry_of = stored.collect();
        self
    }

    /// The retry policy of a consumer.
    pub(super) fn policy(&self, consumer: &str) -> RetryPolicy {
        self.retry_of.get(consumer).copied().unwrap_or(self.retry)
    }

    /// The concurrency for a pool with this maximum number of connections.
    pub(super) fn concurrency_with(&self, connections: u32) -> usize {
        self.concurrency.unwrap_or_else(|| {
            let others = OTHER_CONNECTIONS.min(connections.div_ceil(2));
            let own = usize::try_from(connections - others).unwrap_or(usize::MAX);
            own.clamp(1, MAX_DEFAULT_CONCURRENCY)
        })
    }

    /// The delay after failures of the database. It stays short, so that work resumes soon after an outage.
    pub(super) fn database_backoff(&self, failures: u32) -> Duration {
        self.backoff.delay(failures).min(self.lease / 3)
    }
}

impl Default for ConsumerOptions {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_concurrency_leaves_connections_to_others() {
        let options = ConsumerOptions::new();
        assert_eq!(options.concurrency_with(1), 1);
        assert_eq!(options.concurrency_with(5), 2);
        assert_eq!(options.concurrency_with(10), 5);
        assert_eq!(options.concurrency_with(20), 15);
        assert_eq!(options.concurrency_with(100), 16);
        assert_eq!(options.concurrency(40).concurrency_with(10), 40);
    }

    #[test]
    fn all_invalid_options_are_reported_together() {
        assert_eq!(ConsumerOptions::new().check(), Ok(()));
        let options = ConsumerOptions::new()
            .group("")
            .concurrency(0)
            .batch_size(0)
            .prefetch(0)
            .prefetch_bytes(1_023)
            .poll_interval(Duration::ZERO)
            .broker_timeout(Duration::ZERO)
            .lease(Duration::from_millis(299));
        assert_eq!(
            options.check().unwrap_err().to_string(),
            "invalid consumer options: `group` must not be empty; `concurrency` must be at least 1, got 0; \
             `batch_size` must be at least 1, got 0; `prefetch` must be at least 1, got 0; `prefetch_bytes` must be at \
             least 1024, got 1023; `poll_interval` must be at least 1ms, got 0ns; `broker_timeout` must be at \
             least 1ms, got 0ns; `lease` must be between 300ms and 86400s, got 299ms"
        );
        let options = ConsumerOptions::new().lease(*LEASE_DURATIONS.end() + MIN_TIME);
        assert!(options.check().is_err());
    }
}
