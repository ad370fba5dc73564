//! Reports the end of a delivery to the parts that track it.

use std::sync::Arc;

use async_trait::async_trait;

use crate::broker::audience::Audience;
use crate::broker::{Acknowledge, BrokerError, Delivery, StreamOffset};

/// Tracks a delivery. It is dropped when the delivery is acknowledged or dropped.
pub(super) trait AckObserver: Send + 'static {
    /// Called before the drop if the broker has accepted the acknowledgement.
    fn acknowledged(&mut self) {}
}

/// Adds an observer to a delivery.
pub(super) fn observe(mut delivery: Delivery, observer: impl AckObserver) -> Delivery {
    delivery.answer = Box::new(ObservedAck {
        observer,
        inner: delivery.answer,
    });
    delivery
}

struct ObservedAck<O> {
    /// Dropped before the redelivery is requested.
    observer: O,
    inner: Box<dyn Acknowledge>,
}

#[async_trait]
impl<O: AckObserver> Acknowledge for ObservedAck<O> {
    async fn ack(self: Box<Self>) -> Result<(), BrokerError> {
        let Self {
            mut observer,
            inner,
        } = *self;
        inner.ack().await?;
        observer.acknowledged();
        Ok(())
    }

    fn stream_offset(&self) -> Option<&StreamOffset> {
        self.inner.stream_offset()
    }

    fn is_near_delivery_limit(&self) -> bool {
        self.inner.is_near_delivery_limit()
    }

    fn __audience(&self) -> Option<&Arc<Audience>> {
        self.inner.__audience()
    }
}
