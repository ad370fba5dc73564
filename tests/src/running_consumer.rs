use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Backend;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerError, ConsumerOptions};
use outbox_test_support::eventually;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

/// A consumer that runs until it is stopped.
pub struct RunningConsumer<DB: Backend> {
    pub consumer: Arc<Consumer<DB>>,
    stop: CancellationToken,
    task: JoinHandle<Result<(), ConsumerError>>,
}

impl<DB: Backend> RunningConsumer<DB> {
    pub fn start(consumer: Consumer<DB>) -> Self {
        let consumer = Arc::new(consumer);
        let stop = CancellationToken::new();
        let task = tokio::spawn({
            let (consumer, stop) = (Arc::clone(&consumer), stop.clone());
            async move { consumer.run_until(stop.cancelled()).await }
        });
        Self {
            consumer,
            stop,
            task,
        }
    }

    /// Waits until the given number of messages have had their effect.
    pub async fn wait_for_handled(&self, count: u64) {
        eventually!(self.consumer.counts().handled >= count);
        assert_eq!(self.consumer.counts().handled, count);
    }

    /// Ends at once, as a crash would.
    pub async fn crash(self) {
        self.task.abort();
        let _ = self.task.await;
    }

    pub async fn stop(self) -> Result<(), ConsumerError> {
        self.stop.cancel();
        self.task.await.unwrap()
    }
}

/// Quick retries. The lease does not expire, and no consumer is stalled.
pub fn consumer_options() -> ConsumerOptions {
    let backoff = Backoff::new(Duration::from_millis(1), Duration::from_millis(20));
    ConsumerOptions::new()
        .timers(Timers::STOPPED)
        .backoff(backoff)
        .poll_interval(Duration::from_millis(50))
}

/// With these timers, handlers share their commits as they do under a backlog.
pub fn always_sharing(mut timers: Timers) -> Timers {
    timers.backlog_margin = Duration::from_secs(24 * 3_600);
    timers
}

/// For tests that count round trips: the consumer does not poll, renew its lease or replace its connections.
pub fn without_periodic_statements(options: ConsumerOptions) -> ConsumerOptions {
    let (hour, mut timers) = (Duration::from_secs(3_600), Timers::STOPPED);
    timers.connection_margin = hour;
    options.poll_interval(hour).lease(hour).timers(timers)
}
