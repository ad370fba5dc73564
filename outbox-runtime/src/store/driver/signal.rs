use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::sync::{Notify, watch};

/// A change after which relays or consumers query the database immediately, instead of at the next
/// poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Signal {
    /// There are new events in the outbox.
    Events,
    /// Events were scheduled.
    Scheduled,
    /// An operator requeued or discarded parked messages.
    Parked,
    /// An instance released shards or partitions.
    Released,
    /// The list of consumers has changed, or an instance uses a newer one.
    Consumers,
    /// A timeout of a saga is about to wait for the stored positions of the readers.
    Positions,
}

impl Signal {
    /// All signals.
    pub const ALL: [Self; 6] = [
        Self::Events,
        Self::Scheduled,
        Self::Parked,
        Self::Released,
        Self::Consumers,
        Self::Positions,
    ];

    /// The name in notifications to other processes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Events => "events",
            Self::Scheduled => "scheduled",
            Self::Parked => "parked",
            Self::Released => "released",
            Self::Consumers => "consumers",
            Self::Positions => "positions",
        }
    }
}

/// Delivers signals to the tasks of this process. Several signals in a row may arrive as one.
#[derive(Debug, Default)]
pub struct Signals {
    events: watch::Sender<u64>,
    scheduled: watch::Sender<u64>,
    parked: watch::Sender<u64>,
    released: watch::Sender<u64>,
    consumers: watch::Sender<u64>,
    positions: watch::Sender<u64>,
    listeners: AtomicUsize,
    /// Asks for a ping on the connection that receives the notifications.
    pub(crate) ping_listener: Notify,
}

impl Signals {
    fn sender(&self, signal: Signal) -> &watch::Sender<u64> {
        match signal {
            Signal::Events => &self.events,
            Signal::Scheduled => &self.scheduled,
            Signal::Parked => &self.parked,
            Signal::Released => &self.released,
            Signal::Consumers => &self.consumers,
            Signal::Positions => &self.positions,
        }
    }

    /// Wakes up all subscribers of the signal.
    pub fn send(&self, signal: Signal) {
        self.sender(signal)
            .send_modify(|count| *count = count.wrapping_add(1));
    }

    /// Delivers a notification from another process: names of signals, separated by spaces. Writers
    /// in other languages can send an empty notification for new events.
    pub fn receive(&self, notification: &str) {
        if notification.is_empty() {
            self.send(Signal::Events);
        }
        for signal in Signal::ALL {
            if notification.split(' ').any(|name| name == signal.name()) {
                self.send(signal);
            }
        }
    }

    /// Subscribes to a signal. `changed` resolves after the next one.
    pub fn subscribe(&self, signal: Signal) -> watch::Receiver<u64> {
        self.sender(signal).subscribe()
    }

    /// Whether this process receives the signals of other processes. Otherwise, it must poll.
    pub fn are_received(&self) -> bool {
        self.listeners.load(Ordering::Relaxed) > 0
    }

    /// Marks notifications of other processes as received until the guard is dropped. Sends all
    /// signals, because earlier notifications were missed.
    pub fn listening(&self) -> ListeningGuard<'_> {
        self.listeners.fetch_add(1, Ordering::Relaxed);
        Signal::ALL.into_iter().for_each(|signal| self.send(signal));
        ListeningGuard(self)
    }
}

/// See [`Signals::listening`].
#[derive(Debug)]
pub struct ListeningGuard<'s>(&'s Signals);

impl Drop for ListeningGuard<'_> {
    fn drop(&mut self) {
        self.0.listeners.fetch_sub(1, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_notification_wakes_up_the_subscribers_of_its_signals() {
        for (notification, expected) in [
            ("", "events"),
            ("events", "events"),
            ("released scheduled", "scheduled released"),
            ("of a newer release", ""),
        ] {
            let signals = Signals::default();
            let subscribers = Signal::ALL.map(|signal| (signal, signals.subscribe(signal)));
            signals.receive(notification);
            let woken = subscribers
                .iter()
                .filter(|(_, subscriber)| subscriber.has_changed().is_ok_and(|changed| changed));
            let woken: Vec<_> = woken.map(|(signal, _)| signal.name()).collect();
            assert_eq!(woken.join(" "), expected, "{notification:?}");
        }
    }
}
