//! Parks messages before the broker drops them.
//!
//! Some brokers drop a message after a number of deliveries, and a crash counts against each prefetched message. So a
//! message near that limit is parked without an attempt. No handler starts during that time, because it could crash the
//! process first.

use std::sync::Mutex;
use std::time::Duration;

use tokio::time::{Instant, sleep_until};
use tracing::debug;

use super::Pipeline;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::handlers::Handler;
use crate::lock::lock;
use crate::store::{Backend, MessageToPark};

/// The time to subscribe after a crash. Parked messages are due at once, and would crash the process again.
const AFTER_CRASH: Duration = Duration::from_secs(2);
/// The time to receive and park the next message.
const AFTER_MESSAGE: Duration = Duration::from_secs(1);

/// The time until which no handler starts.
pub(super) struct HandlerDelay(Mutex<Option<Instant>>);

impl HandlerDelay {
    /// `expects_messages` is whether the first messages can be near the delivery limit.
    pub(super) fn new(expects_messages: bool) -> Self {
        let until = expects_messages.then(|| Instant::now() + AFTER_CRASH);
        Self(Mutex::new(until))
    }

    /// Extends the delay, because a message is near the delivery limit.
    pub(super) fn extend(&self) {
        let mut until = lock(&self.0);
        *until = (*until).max(Some(Instant::now() + AFTER_MESSAGE));
    }

    fn end(&self) -> Option<Instant> {
        let mut until = lock(&self.0);
        until.take_if(|until| *until <= Instant::now());
        *until
    }
}

impl<DB: Backend> Pipeline<DB> {
    /// Waits until handlers may start, or until the consumer stops. The caller must not hold a permit.
    pub(super) async fn wait_for_handler_delay(&self) {
        while let Some(end) = self.delay.end().filter(|_| !self.stop.is_cancelled()) {
            Box::pin(self.connections.return_kept()).await;
            Box::pin(self.stop.run_until_cancelled(sleep_until(end))).await;
        }
    }

    /// Parks a message that is near the delivery limit. It needs a turn, because computing its key can crash.
    pub(super) async fn park_near_limit(
        &self,
        handler: Handler<DB>,
        message: &Message,
    ) -> Result<Option<Duration>, String> {
        let (consumer, message_id) = (handler.registration.consumer, message.metadata.message_id);
        debug!(%message_id, "parking a message that is near the broker's delivery limit");
        let turn = self.turn_of(consumer, message_id).await;
        let turn = turn.map_err(|error| error_text::of_error(&error))?;
        let result = match turn.is_crashing {
            true => self.park_crashing(consumer, message).await,
            false => {
                let key = handler.key(message).ok();
                let to_park = MessageToPark::untried(consumer, key.as_deref(), message);
                self.park_or_explain(to_park, false).await
            }
        };
        self.end_turn(turn).await;
        self.delay.extend();
        result
    }
}
