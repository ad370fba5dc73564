use std::time::Duration;

/// Timers that change what the runtime does when a machine is slow.
///
/// A test that counts exactly passes [`STOPPED`](Self::STOPPED) to `RelayOptions::timers` and `ConsumerOptions::timers`.
/// The default has the values of production.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Timers {
    /// Extends the lease, and with it the timeout of statements. The interval of renewals stays the same. Default: 0.
    pub lease_margin: Duration,
    /// A consumer is stalled if all its slots are in use and its handlers take longer than this on average.
    /// Default: 1 s.
    pub stalled_after: Duration,
    /// Extends the time for which a consumer keeps a connection for its next message. Tests that count round trips set
    /// it. Default: 0.
    pub connection_margin: Duration,
    /// For this time after its start, a consumer shares commits even without a backlog. Default: 0.
    pub backlog_margin: Duration,
    /// How long the renewed claim of a call with `repeat` is valid. Default: 25 s.
    pub call_claim: Duration,
    /// How long a delivered message waits for its external call before it is parked, and how long a call waits for the
    /// earlier handlers of its event, or for the answer whose slot it has. Default: 1 s.
    pub call_hold: Duration,
    /// The time for which events must wait before a consumer with a backlog reads on its own. It returns after 20 times
    /// this at the earliest. Default: 500 ms.
    pub separate_after: Duration,
    /// Maximum time between two probes of an open circuit.
    pub(crate) probe_interval: Duration,
}

#[cfg(feature = "fault-points")]
impl Timers {
    /// For an hour, no lease expires, no consumer is stalled or separated, and only the backoff makes a probe due.
    pub const STOPPED: Self = Self {
        lease_margin: Duration::from_secs(3_600),
        stalled_after: Duration::from_secs(3_600),
        connection_margin: Duration::ZERO,
        backlog_margin: Duration::ZERO,
        call_claim: Duration::from_secs(3_600),
        call_hold: Duration::from_secs(1),
        separate_after: Duration::from_secs(3_600),
        probe_interval: Duration::from_secs(3_600),
    };
}

impl Default for Timers {
    fn default() -> Self {
        Self {
            lease_margin: Duration::ZERO,
            stalled_after: Duration::from_secs(1),
            connection_margin: Duration::ZERO,
            backlog_margin: Duration::ZERO,
            call_claim: Duration::from_secs(25),
            call_hold: Duration::from_secs(1),
            separate_after: Duration::from_millis(500),
            probe_interval: Duration::from_secs(5),
        }
    }
}
