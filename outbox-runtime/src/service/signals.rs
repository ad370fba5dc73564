use std::time::Duration;

use tokio::runtime::Handle;
use tokio::time::{Instant, sleep};

use super::{Service, dead_connection};
use crate::error::error_text;
use crate::lock::lock;
use crate::policy::backoff::Backoff;
use crate::store::{Error, Signal};

/// Time limit of a notification. The next ones wait for it.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Minimum time between two signals before a commit. Within it, the pauses of the readers are still short.
const EARLY_INTERVAL: Duration = Duration::from_millis(100);

const NOTIFYING: &str = "notifying other processes";

/// Signals to relays and consumers.
impl Service {
    /// Sends a signal to the relays and consumers of all processes.
    pub(crate) fn signal(&self, signal: Signal) {
        self.signals.send(signal);
        if let Some(notifier) = &self.notifier
            && let Ok(runtime) = Handle::try_current()
            && let Some(guard) = notifier.add(signal)
        {
            let service = self.clone();
            runtime.spawn(async move { guard.send_all(|signals| service.notify(signals)).await });
        }
    }

    /// Signals events that the user's transaction has not committed yet. A plain `commit` sends no signal, so an idle reader
    /// would find them after up to a second. After this signal, its pauses begin at 10 ms again.
    pub(crate) fn signal_before_commit(&self) {
        let mut last = lock(&self.signalled_early);
        if last.is_none_or(|at| at.elapsed() >= EARLY_INTERVAL) {
            *last = Some(std::time::Instant::now());
            self.signal(Signal::Events);
        }
    }

    /// Receives the signals of other processes, and never returns. Only one call at a time has a connection.
    pub(crate) async fn listen(&self) {
        let _only = self.listening.lock().await;
        let backoff = Backoff::new(Duration::from_millis(200), Duration::from_secs(30));
        let mut failures = 0_u32;
        loop {
            let start = Instant::now();
            let error = tokio::select! {
                error = self.store.listen(&self.signals) => error,
                () = self.connections_lost() => dead_connection(),
            };
            if start.elapsed() > backoff.max() {
                failures = 0;
            }
            failures = failures.saturating_add(1);
            let reason = error_text::of_error(&error);
            tracing::debug!(failures, %reason, "can't receive signals of other processes; polling");
            sleep(backoff.delay(failures)).await;
        }
    }

    /// Whether other processes notify this one of their signals. Otherwise, it must poll.
    pub(crate) fn is_notified(&self) -> bool {
        self.notifier.is_some() && self.signals.are_received()
    }

    /// Like [`signal`](Self::signal), but waits until other processes are notified, for use before the process ends.
    pub(crate) async fn signal_now(&self, signal: Signal) {
        self.signals.send(signal);
        if self.notifier.is_some() {
            self.notify(signal.name().to_owned()).await;
        }
    }

    /// Sends a notification with names of signals, separated by spaces.
    async fn notify(&self, signals: String) {
        let notify = async {
            let mut connection = self.acquire().await?;
            let notified = self.store.notify(&mut *connection, &signals).await;
            notified.map_err(Error::database(NOTIFYING))
        };
        if let Err(error) = self.in_time(TIMEOUT, NOTIFYING, notify).await {
            tracing::debug!(%error, signals, "can't notify other processes; they will poll");
        }
    }
}
