//! Keeps a permit for healthy consumers, however many others hang.
//!
//! A handler is *slow* after it has run for a second. If slow handlers hold all permits, their consumers are stalled,
//! and there is an extra permit. A consumer that hangs with that permit is stalled too, and causes another one.

use super::connections::Connections;
use super::consumer_limits::ConsumerLimits;

/// Counts a handler as slow until it is dropped.
pub(super) struct SlowHandler<'a> {
    limits: &'a ConsumerLimits,
    connections: &'a Connections,
    consumer: &'a str,
}

impl<'a> SlowHandler<'a> {
    pub(super) fn new(
        limits: &'a ConsumerLimits,
        connections: &'a Connections,
        consumer: &'a str,
    ) -> Self {
        limits.of(consumer).slow_handler_began();
        let slow = Self {
            limits,
            connections,
            consumer,
        };
        slow.update_permits();
        slow
    }

    fn update_permits(&self) {
        let extra = || self.limits.extra_permits();
        self.connections.set_extra_permits(extra);
    }
}

impl Drop for SlowHandler<'_> {
    fn drop(&mut self) {
        self.limits.of(self.consumer).slow_handler_ended();
        self.update_permits();
    }
}
