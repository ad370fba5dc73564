use async_trait::async_trait;
use futures_util::future::BoxFuture;

use super::delivery::Acknowledge;
use super::error::{BoxError, BrokerError};
use super::stream_offset::StreamOffset;

/// Acknowledges a message. Dropping it requests redelivery.
pub(crate) struct AckHandle {
    acknowledge: BoxFuture<'static, Result<(), BoxError>>,
    /// `None` once the message is acknowledged.
    redeliver: Option<Box<dyn FnOnce() + Send>>,
    stream_offset: StreamOffset,
    is_near_delivery_limit: bool,
}

impl AckHandle {
    /// `redeliver` is called unless `acknowledge` runs and succeeds.
    pub(crate) fn new(
        acknowledge: impl Future<Output = Result<(), BoxError>> + Send + 'static,
        redeliver: impl FnOnce() + Send + 'static,
    ) -> Self {
        Self {
            acknowledge: Box::pin(acknowledge),
            redeliver: Some(Box::new(redeliver)),
            stream_offset: StreamOffset::NOT_STORED,
            is_near_delivery_limit: false,
        }
    }

    /// Sets the offset of a message that the broker has stored.
    #[allow(dead_code, reason = "only the adapters use it")]
    pub(crate) fn at(mut self, stream: impl Into<String>, offset: Option<u64>) -> Self {
        self.stream_offset = StreamOffset::new(stream, offset);
        self
    }

    /// Sets [`Acknowledge::is_near_delivery_limit`].
    #[allow(dead_code, reason = "only the adapters use it")]
    pub(crate) fn near_delivery_limit(mut self, is_near: bool) -> Self {
        self.is_near_delivery_limit = is_near;
        self
    }
}

#[async_trait]
impl Acknowledge for AckHandle {
    async fn ack(mut self: Box<Self>) -> Result<(), BrokerError> {
        let acknowledged = (&mut self.acknowledge).await;
        acknowledged.map_err(|error| BrokerError::new("acknowledging", error))?;
        self.redeliver = None;
        Ok(())
    }

    fn stream_offset(&self) -> Option<&StreamOffset> {
        Some(&self.stream_offset)
    }

    fn is_near_delivery_limit(&self) -> bool {
        self.is_near_delivery_limit
    }
}

impl Drop for AckHandle {
    fn drop(&mut self) {
        if let Some(redeliver) = self.redeliver.take() {
            redeliver();
        }
    }
}
