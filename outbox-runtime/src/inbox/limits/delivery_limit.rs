//! Parks messages before the broker drops them.
//!
//! Some brokers drop a message after a number of deliveries, and a crash counts against each prefetched message. So a
//! message near that limit is parked without an attempt. No handler starts during that time, because it could crash the
//! process first.

use std::sync::Mutex;
use std::time::Duration;

use tokio::time::Instant;

use crate::lock::lock;

/// The time to subscribe after a crash. Parked messages are due at once, and would crash the process again.
const AFTER_CRASH: Duration = Duration::from_secs(2);
/// The time to receive and park the next message.
const AFTER_MESSAGE: Duration = Duration::from_secs(1);

/// The time until which no handler starts.
pub(crate) struct HandlerDelay(Mutex<Option<Instant>>);

impl HandlerDelay {
    /// `expects_messages` is whether the first messages can be near the delivery limit.
    pub(crate) fn new(expects_messages: bool) -> Self {
        let until = expects_messages.then(|| Instant::now() + AFTER_CRASH);
        Self(Mutex::new(until))
    }

    /// Extends the delay, because a message is near the delivery limit.
    pub(crate) fn extend(&self) {
        let mut until = lock(&self.0);
        *until = (*until).max(Some(Instant::now() + AFTER_MESSAGE));
    }

    /// When the delay ends. Returns `None` if it is over.
    pub(crate) fn end(&self) -> Option<Instant> {
        let mut until = lock(&self.0);
        until.take_if(|until| *until <= Instant::now());
        *until
    }
}
