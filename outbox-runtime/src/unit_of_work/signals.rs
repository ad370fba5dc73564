use std::time::Duration;

use tokio::runtime::Handle;

use super::outbox::Outbox;
use crate::store::{Backend, Error, Signal};

/// Time limit of a notification. The next ones wait for it.
const TIMEOUT: Duration = Duration::from_secs(30);

const NOTIFYING: &str = "notifying other processes";

/// Signals to relays and consumers.
impl<DB: Backend> Outbox<DB> {
    /// Notifies the relays of new events. Call it after the commit of a [`statement`](Self::statement), and of a
    /// joined transaction that you did not commit with [`commit`](Self::commit). Otherwise, the relays find the events
    /// by polling.
    pub fn wake(&self) {
        self.signal(Signal::Events);
        self.signal(Signal::Scheduled);
    }

    /// Sends a signal to the relays and consumers of all processes.
    pub(crate) fn signal(&self, signal: Signal) {
        self.inner.signals.send(signal);
        if let Some(notifier) = &self.inner.notifier
            && let Ok(runtime) = Handle::try_current()
            && let Some(guard) = notifier.add(signal)
        {
            let outbox = self.clone();
            runtime.spawn(async move { guard.send_all(|signals| outbox.notify(signals)).await });
        }
    }

    /// Whether other processes notify this one of their signals. Otherwise, it must poll.
    pub(crate) fn is_notified(&self) -> bool {
        self.inner.notifier.is_some() && self.inner.signals.are_received()
    }

    /// Like [`signal`](Self::signal), but waits until other processes are notified, for use before the process ends.
    pub(crate) async fn signal_now(&self, signal: Signal) {
        self.inner.signals.send(signal);
        if self.inner.notifier.is_some() {
            self.notify(signal.name().to_owned()).await;
        }
    }

    /// Sends a notification with names of signals, separated by spaces.
    async fn notify(&self, signals: String) {
        let notify = async {
            let mut connection = self.acquire().await?;
            let notified = DB::notify(&mut connection, self.names(), &signals).await;
            notified.map_err(Error::database(NOTIFYING))
        };
        if let Err(error) = self.in_time(TIMEOUT, NOTIFYING, notify).await {
            tracing::debug!(%error, signals, "can't notify other processes; they will poll");
        }
    }
}
