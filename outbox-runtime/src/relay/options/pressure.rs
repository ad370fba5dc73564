//! Limits of the relay: batch sizes, memory, rate, circuit breaker and backlog.

use std::time::Duration;

use super::{LONGEST, RelayOptions};
use crate::relay::backlog_ceiling::Ceiling;
use crate::relay::publishing::rate::Rate;

/// # Backpressure
///
/// Sizes in bytes are those of payloads and header values. The other metadata of a message has less than 4 KB.
impl RelayOptions {
    /// Maximum size of one publish call, in bytes. Default: 1 MiB. Minimum: 1.
    ///
    /// A larger message is published alone.
    pub fn batch_bytes(mut self, bytes: usize) -> Self {
        self.batch_bytes = bytes;
        self
    }

    /// Maximum size of all concurrent publish calls together, in bytes. Default: 8 MiB. Minimum: 1.
    ///
    /// A larger message is published alone, when no other call is running. Later messages wait for it, so that it can't
    /// be delayed forever.
    pub fn max_in_flight_bytes(mut self, bytes: usize) -> Self {
        self.max_in_flight_bytes = bytes;
        self
    }

    /// Maximum size of all messages in memory, in bytes. Default: 64 MiB. Minimum: 1.
    ///
    /// The relay reads no more messages than fit. While it reads them, they are in memory twice. A larger message is
    /// read when no other is in memory. A larger parked message is read at any time.
    pub fn max_held_bytes(mut self, bytes: usize) -> Self {
        self.max_held_bytes = bytes;
        self
    }

    /// Limits the publish rate. Default: no limit.
    ///
    /// The relay publishes at most `per_second` messages (1 to 1,000,000), with bursts of up to `burst` (at least 1).
    /// Each instance has its own limit. Retries count, too.
    ///
    /// ```
    /// use outbox_runtime::relay::RelayOptions;
    ///
    /// let options = RelayOptions::default().rate_limit(500, 100);
    /// assert!(options.check().is_ok());
    /// assert!(RelayOptions::default().rate_limit(0, 1).check().is_err());
    /// ```
    pub fn rate_limit(mut self, per_second: u32, burst: u32) -> Self {
        self.rate_limit = Some(Rate { per_second, burst });
        self
    }

    /// Number of consecutive failed calls that open the circuit. Default: 5. Minimum: 1. `u32::MAX` disables the
    /// circuit breaker.
    ///
    /// While the circuit is open, the relay makes one call at a time. New messages are sent immediately. Failed ones wait
    /// for the probe, a call after the delay of [`backoff`](Self::backoff). If the broker accepts a message, the circuit
    /// closes. Otherwise, the delay before the next probe is longer.
    ///
    /// A call has failed if the broker accepted none of its messages, because of transient errors or a timeout. Messages
    /// that fail although the broker accepts others don't count. The circuit does not open if all failures belong to one
    /// aggregate, because its message may be the cause.
    pub fn circuit_breaker(mut self, failed_calls: u32) -> Self {
        self.failed_calls = failed_calls;
        self
    }

    /// Size and age of the backlog above which the health is degraded. Default: 100,000 events and 5 minutes.
    ///
    /// `rows` limits the number of pending events, `age` the time since the oldest of them occurred.
    /// [`Backlog`](crate::relay::Backlog) defines which events are pending. Parked messages are not; they degrade the
    /// health separately. Up to 1,000,000 events are counted, so a higher number disables that limit. `Duration::MAX`
    /// disables the other.
    ///
    /// ```
    /// use std::time::Duration;
    /// use outbox_runtime::relay::RelayOptions;
    ///
    /// let options = RelayOptions::default().backlog_ceiling(10_000, Duration::from_secs(30));
    /// let without = RelayOptions::default().backlog_ceiling(u32::MAX, Duration::MAX);
    /// # assert!(options.check().is_ok() && without.check().is_ok());
    /// ```
    pub fn backlog_ceiling(mut self, rows: u32, age: Duration) -> Self {
        self.backlog_ceiling = Ceiling { rows, age };
        self
    }

    /// Time between two measurements of the backlog, for health and metrics. Default: 10 s. Minimum: 100 ms.
    pub fn backlog_interval(mut self, interval: Duration) -> Self {
        self.backlog_interval = interval.min(LONGEST);
        self
    }
}
