use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::Outbox;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::Publisher;
use outbox_runtime::fault::Timers;
use outbox_runtime::health::HealthHandle;
use outbox_runtime::relay::{Relay, RelayOptions};
use outbox_tests::TestDatabase;
use tokio::task::{JoinHandle, JoinSet};
use tokio_util::sync::CancellationToken;

/// A relay in a background task.
pub(crate) struct RunningRelay {
    stop: CancellationToken,
    task: JoinHandle<()>,
    pub(crate) health: HealthHandle,
}

impl RunningRelay {
    pub(crate) fn start<DB: TestDatabase>(
        outbox: &Outbox<DB>,
        publisher: impl Publisher + 'static,
    ) -> Self {
        Self::start_with(outbox, publisher, options())
    }

    pub(crate) fn start_with<DB: TestDatabase>(
        outbox: &Outbox<DB>,
        publisher: impl Publisher + 'static,
        options: RelayOptions,
    ) -> Self {
        let relay = Relay::new(outbox.clone(), publisher)
            .with_options(options)
            .unwrap();
        let health = relay.health();
        let stop = CancellationToken::new();
        let stopped = stop.clone().cancelled_owned();
        let task = tokio::spawn(async move { relay.run_until(stopped).await });
        Self { stop, task, health }
    }

    pub(crate) async fn stop(self) {
        self.stop.cancel();
        self.task.await.unwrap();
    }

    /// Aborts the relay, like a crash.
    pub(crate) async fn crash(self) {
        self.task.abort();
        let _ = self.task.await;
    }
}

/// Relays that are stopped or crash at random, and are then replaced.
pub(crate) struct RestartingRelays {
    stop: CancellationToken,
    slots: JoinSet<()>,
    stops: Arc<AtomicUsize>,
}

impl RestartingRelays {
    /// Runs one relay at a time for each outbox. Each relay has a random lifetime within this
    /// range.
    pub(crate) fn start<DB: TestDatabase>(
        outboxes: Vec<Outbox<DB>>,
        lifetime_millis: Range<u64>,
        publisher: impl Publisher + Clone + 'static,
        rng: &mut Rng,
    ) -> Self {
        let stop = CancellationToken::new();
        let stops = Arc::new(AtomicUsize::new(0));
        let mut slots = JoinSet::new();
        for outbox in outboxes {
            let slot = run_slot(
                outbox,
                lifetime_millis.clone(),
                publisher.clone(),
                rng.fork(),
                stop.clone(),
                Arc::clone(&stops),
            );
            slots.spawn(slot);
        }
        Self { stop, slots, stops }
    }

    /// Waits for the last relays and returns how many relays were stopped in total.
    pub(crate) async fn finish(mut self) -> usize {
        self.stop.cancel();
        while self.slots.join_next().await.transpose().unwrap().is_some() {}
        self.stops.load(Ordering::SeqCst)
    }
}

async fn run_slot<DB: TestDatabase>(
    outbox: Outbox<DB>,
    lifetime_millis: Range<u64>,
    publisher: impl Publisher + Clone + 'static,
    mut rng: Rng,
    stop: CancellationToken,
    stops: Arc<AtomicUsize>,
) {
    while !stop.is_cancelled() {
        let relay = RunningRelay::start_with(&outbox, publisher.clone(), expiring_options());
        tokio::time::sleep(Duration::from_millis(rng.u64(lifetime_millis.clone()))).await;
        if rng.bool() {
            relay.crash().await;
        } else {
            relay.stop().await;
        }
        stops.fetch_add(1, Ordering::SeqCst);
    }
}

/// [`options`] with a lease that expires, for relays that crash. Each statement has a third of the lease.
pub(crate) fn expiring_options() -> RelayOptions {
    options().timers(Timers::default())
}

/// Relay options with a short backoff. The lease does not expire, and no statement times out.
pub(crate) fn options() -> RelayOptions {
    RelayOptions::default()
        .lease(Duration::from_millis(900))
        .timers(Timers::STOPPED)
        .poll_interval(Duration::from_millis(5), Duration::from_millis(200))
        .backoff(Backoff::new(
            Duration::from_millis(2),
            Duration::from_millis(100),
        ))
}
