//! What users' own adapters and subscribers call.

use std::num::NonZeroU16;
use std::ops::Deref;

use async_trait::async_trait;
use time::OffsetDateTime;

use super::attempt::Attempt;
use crate::broker::{Acknowledge, BrokerError, Delivery, PublishError};
use crate::domain::Message;

#[doc(hidden)]
impl PublishError {
    #[deprecated = "use `PublishError::Withheld`"]
    pub const fn withheld() -> Self {
        Self::Withheld
    }
}

#[doc(hidden)]
impl BrokerError {
    #[deprecated = "the text of the error names the operation"]
    pub const fn doing(&self) -> &'static str {
        self.operation
    }
}

#[doc(hidden)]
#[deprecated = "use `Subscriber::leased_partitions`"]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Sharing {
    #[default]
    ByBroker,
    Leased {
        partitions: NonZeroU16,
    },
}

impl Sharing {
    pub(crate) const fn partitions(self) -> Option<NonZeroU16> {
        match self {
            Self::ByBroker => None,
            Self::Leased { partitions } => Some(partitions),
        }
    }
}

/// Implements `Subscriber::sharing` by `leased_partitions`, for users' wrappers that forward only the old method.
macro_rules! sharing {
    () => {
        #[allow(deprecated)]
        fn sharing(&self) -> $crate::deprecated::Sharing {
            use $crate::deprecated::Sharing;
            let leased = |partitions| Sharing::Leased { partitions };
            self.leased_partitions().map_or(Sharing::ByBroker, leased)
        }
    };
}
pub(crate) use sharing;

#[doc(hidden)]
impl Deref for Delivery {
    type Target = Attempt;

    fn deref(&self) -> &Attempt {
        self.answer.delivery_attempt()
    }
}

/// A user's answer with the number of its delivery.
struct Counted(Box<dyn Acknowledge>, Attempt);

#[async_trait]
impl Acknowledge for Counted {
    async fn ack(self: Box<Self>) -> Result<(), BrokerError> {
        self.0.ack().await
    }

    fn stream_offset(&self) -> Option<&crate::broker::StreamOffset> {
        self.0.stream_offset()
    }

    async fn nack(self: Box<Self>) -> Result<(), BrokerError> {
        self.0.nack().await
    }

    fn delivery_attempt(&self) -> &Attempt {
        &self.1
    }
}

#[doc(hidden)]
impl Delivery {
    #[deprecated = "set the field `decode_error`"]
    pub fn malformed(
        message: Message,
        attempt: u32,
        reason: impl Into<String>,
        answer: impl Acknowledge + 'static,
    ) -> Self {
        Self {
            decode_error: Some(reason.into()),
            ..Self::new(message, Counted(Box::new(answer), Attempt::new(attempt)))
        }
    }

    #[deprecated = "use the field `decode_error`"]
    pub fn malformation(&self) -> Option<&str> {
        self.decode_error.as_deref()
    }

    #[deprecated = "set the field `published_at`"]
    #[must_use]
    pub const fn with_published_at(mut self, published_at: OffsetDateTime) -> Self {
        self.published_at = Some(published_at);
        self
    }

    #[deprecated = "use the field `published_at`"]
    pub const fn published_at(&self) -> Option<OffsetDateTime> {
        self.published_at
    }

    #[deprecated = "the inbox detects redeliveries"]
    pub fn is_redelivered(&self) -> bool {
        self.attempt > 1
    }

    #[deprecated = "drop the delivery"]
    pub async fn nack(self) -> Result<(), BrokerError> {
        self.answer.nack().await
    }

    #[deprecated = "use the fields `message` and `answer`"]
    pub fn into_parts(self) -> (Message, Box<dyn Acknowledge>) {
        (self.message, self.answer)
    }
}
