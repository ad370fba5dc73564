use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Backend;
use outbox_runtime::Outbox;
use outbox_runtime::fault::Timers;
use outbox_runtime::health::HealthHandle;
use outbox_runtime::relay::Backlog;
use outbox_runtime::relay::{Circuit, Relay, RelayCounts, RelayOptions};
use outbox_test_support::eventually;
use tokio::sync::Notify;
use tokio::task::JoinHandle;

use crate::RecordingPublisher;

/// A relay in a background task.
pub struct RunningRelay {
    task: JoinHandle<()>,
    stop: Arc<Notify>,
    pub health: HealthHandle,
    state: Box<dyn Fn() -> RelayState + Send + Sync>,
}

struct RelayState {
    backlog: Option<Backlog>,
    circuit: Circuit,
    counts: RelayCounts,
}

impl RunningRelay {
    /// Starts a relay with the options of [`quick`].
    pub fn start<DB: Backend>(outbox: &Outbox<DB>, publisher: &RecordingPublisher) -> Self {
        Self::start_with(outbox, publisher, quick())
    }

    pub fn start_with<DB: Backend>(
        outbox: &Outbox<DB>,
        publisher: &RecordingPublisher,
        options: RelayOptions,
    ) -> Self {
        let relay = Relay::new(outbox.clone(), publisher.clone())
            .with_options(options)
            .unwrap();
        let relay = Arc::new(relay);
        let health = relay.health();
        let observed = Arc::clone(&relay);
        let stop = Arc::new(Notify::new());
        let stopped = Arc::clone(&stop);
        let task = tokio::spawn(async move { relay.run_until(stopped.notified()).await });
        Self {
            task,
            stop,
            health,
            state: Box::new(move || RelayState {
                backlog: observed.backlog(),
                circuit: observed.circuit(),
                counts: observed.counts(),
            }),
        }
    }

    /// Crashes relays whose leases expire, and starts one with [`quick`]. On a slow machine, they would lose their leases
    /// again and again, and never finish.
    pub async fn replace_all<DB: Backend>(
        relays: Vec<Self>,
        outbox: &Outbox<DB>,
        publisher: &RecordingPublisher,
    ) -> Self {
        for relay in relays {
            relay.crash().await;
        }
        Self::start(outbox, publisher)
    }

    /// Waits for a backlog report for which `wanted` returns true.
    pub async fn backlog(&self, wanted: impl Fn(&Backlog) -> bool) -> Backlog {
        let mut latest;
        eventually!(
            {
                latest = (self.state)().backlog;
                latest.as_ref().is_some_and(&wanted)
            },
            "{latest:?}"
        );
        latest.unwrap()
    }

    /// The state of the circuit breaker.
    pub fn circuit(&self) -> Circuit {
        (self.state)().circuit
    }

    /// Waits until the circuit breaker is not closed.
    pub async fn wait_until_open(&self) {
        eventually!(self.circuit() != Circuit::Closed);
    }

    pub fn counts(&self) -> RelayCounts {
        (self.state)().counts
    }

    /// Shuts the relay down gracefully.
    pub async fn stop(self) {
        self.stop.notify_one();
        self.task.await.unwrap();
    }

    /// Aborts the relay, like a crash.
    pub async fn crash(self) {
        self.task.abort();
        let _ = self.task.await;
    }
}

/// The options of [`quick`] with a lease that expires, for tests of leases and of crashes beside other relays.
///
/// On a busy machine, a running relay can lose this lease. So such a test must allow duplicates.
pub fn expiring(lease: Duration) -> RelayOptions {
    quick().lease(lease).timers(Timers::default())
}

/// [`expiring`] with a lease of 1.5 s.
pub fn short_lease() -> RelayOptions {
    expiring(Duration::from_millis(1500))
}

/// Relay options with a short poll interval and backoff. The lease does not expire, and no statement times out:
/// `lease` only sets the interval of renewals.
pub fn quick() -> RelayOptions {
    RelayOptions::default()
        .lease(Duration::from_secs(3))
        .timers(Timers::STOPPED)
        .poll_interval(Duration::from_millis(5), Duration::from_millis(100))
        .backoff(outbox_runtime::backoff::Backoff::new(
            Duration::from_millis(5),
            Duration::from_millis(200),
        ))
}
