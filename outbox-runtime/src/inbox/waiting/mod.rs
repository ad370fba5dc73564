//! A request waits until a consumer has handled its events.
//!
//! `tracked.rs` turns the events into ids and keys, and `poll.rs` looks them up. Workers do nothing for it, so it works
//! with each broker and release. All errors occur before the commit, so that none looks like a failed commit.

mod poll;
mod tracked;

use std::time::Duration;

pub use self::tracked::TrackedEvents;
pub(crate) use self::tracked::awaited;
use super::handlers::Handler;
use crate::handler::HandlerRegistration;
use crate::store::{Backend, Error, WaitOutcome};
use crate::unit_of_work::{Outbox, UnitOfWork};

/// Reading your own writes.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Tracks the events that this unit of work raises for a consumer of this service. Call it before the first event,
    /// and pass the result to [`Outbox::wait_until_handled`] after the commit. Scheduled events are not tracked.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the program links no handler of `consumer`, or if an event was already raised, saved
    /// or scheduled.
    pub fn track_events_for(&mut self, consumer: &str) -> Result<TrackedEvents, Error> {
        let handlers = linked_handlers(self.outbox(), consumer)?;
        let events = self.copy_events().ok_or_else(|| {
            Error::InvalidArgument(format!(
                "`track_events_for({consumer:?})` was called after an event; call it before `add`, `save` or `raise`"
            ))
        })?;
        Ok(TrackedEvents::new(consumer, handlers, events))
    }
}

/// Reading your own writes.
impl<DB: Backend> Outbox<DB> {
    /// Waits until a consumer has handled committed events, in any process, for at most `timeout`.
    ///
    /// The call holds no connection. All calls on this outbox and its clones share one query, at most every 20 ms. If the
    /// database fails or hangs until the timeout, the outcome is [`Pending`](WaitOutcome::Pending).
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use outbox_runtime::prelude::*;
    /// use outbox_runtime::inbox::WaitOutcome;
    ///
    /// # #[domain_event(version = 1)] pub struct OrderListed { pub order_id: i64 }
    /// # async fn example<DB: Backend>(outbox: Outbox<DB>, event: OrderListed) -> Result<u16> {
    /// let mut uow = outbox.begin(MessageContext::new()).await?;
    /// let events = uow.track_events_for("order-list")?;
    /// uow.raise(event)?;
    /// uow.commit().await?;
    /// match outbox.wait_until_handled(&events, Duration::from_secs(2)).await {
    ///     WaitOutcome::Handled => Ok(201),
    ///     _ => Ok(202),
    /// }
    /// # }
    /// ```
    ///
    /// # Cancel safety
    /// Cancelling it has no effect on the events. You can wait for them again.
    pub async fn wait_until_handled(
        &self,
        events: &TrackedEvents,
        timeout: Duration,
    ) -> WaitOutcome {
        let messages = events.messages();
        if messages.is_empty() {
            return WaitOutcome::NoEvents;
        }
        let answer = poll::add_waiter(&self.inner, events.consumer(), messages);
        match tokio::time::timeout(timeout, answer).await {
            Ok(Ok(outcome)) => outcome,
            _ => WaitOutcome::Pending,
        }
    }
}

/// The handlers of a consumer in this program, which compute its keys. There is at least one.
pub(crate) fn linked_handlers<DB: Backend>(
    outbox: &Outbox<DB>,
    consumer: &str,
) -> Result<Vec<Handler>, Error> {
    let linked = HandlerRegistration::all()
        .filter(|one| one.consumer == consumer && one.entry::<DB>().is_some());
    let handlers = Vec::from_iter(linked.map(|registration| Handler {
        name: registration.consumer,
        registration,
        takes_slices: registration.batch_entry::<DB>().is_some(),
        tenants: outbox.inner.tenants,
    }));
    if handlers.is_empty() {
        return Err(Error::InvalidArgument(format!(
            "this program has no handler of the consumer {consumer:?} for {}; check the name, and link the crate \
                 of its handlers, even if another process runs them",
            DB::NAME
        )));
    }
    Ok(handlers)
}
