use crate::domain::{Envelope, EventSet, ForwardError};
use crate::store::{Backend, Error};
use crate::unit_of_work::work::UnitOfWork;

/// Forwarding.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Raises an event that keeps the order of the handled message, such as the integration event for a domain event.
    ///
    /// The events that one consumer forwards for one aggregate arrive in the order in which it handles their sources.
    /// They have the id and the sequence of the source. Their aggregate type is the consumer's first name, a slash and
    /// the source's type, such as `ordering.publish/Order`. If the source has no aggregate, neither has the event.
    /// For `sequence` and `expires_after` of its handlers, the event is as old as its source.
    ///
    /// A handler can forward one event. Like its other events, it has the
    /// [propagated headers](crate::OutboxBuilder::propagate_headers).
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// #[domain_event(version = 1)]
    /// pub struct OrderPaid { pub order_id: i64, pub margin_cents: i64 }
    ///
    /// #[domain_event(version = 1, name = "ordering.order-paid")]
    /// pub struct PaymentAccepted { pub order_id: i64 }
    ///
    /// #[idempotent_handler(consumer = "ordering.publish", key = "{message_id}")]
    /// async fn publish<DB: Backend>(paid: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    ///     uow.forward(&paid, PaymentAccepted { order_id: paid.order_id })
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Forward`] outside of a handler, for the envelope of another message, and for a second event. Also the
    /// errors of [`raise`](Self::raise).
    pub fn forward<S, E: EventSet>(&mut self, source: &Envelope<S>, event: E) -> Result<(), Error> {
        self.step.begin()?;
        let handled = self.handled.ok_or(ForwardError::OutsideHandler)?;
        let aggregate = handled.forwarded_aggregate(&source.metadata)?;
        if self.stage.has_forwarded() {
            let message_id = handled.id;
            return Err(ForwardError::AlreadyForwarded { message_id }.into());
        }
        let source_time = source
            .metadata
            .source_time_header(self.outbox.inner.test_time.offset());
        self.stage
            .forward(event.__inner(), aggregate, source_time)?;
        self.step.tracker.changed(event.__inner().event_type());
        self.step.finish();
        Ok(())
    }
}
