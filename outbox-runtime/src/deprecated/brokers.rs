//! Options of the brokers.

use crate::broker::InProcessBroker;

#[doc(hidden)]
impl InProcessBroker {
    #[deprecated = "use `remove_group`"]
    pub fn forget_group(&self, name: &str) {
        self.remove_group(name);
    }
}

#[cfg(feature = "cloud-events")]
#[doc(hidden)]
impl crate::broker::BrokerOptions {
    #[deprecated = "consumers receive the events of all releases of their service"]
    pub fn deliver_also(
        mut self,
        event_types: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        self.deliver_also
            .extend(event_types.into_iter().map(Into::into));
        self
    }
}

#[cfg(feature = "nats")]
#[doc(hidden)]
impl crate::broker::NatsBroker {
    #[deprecated = "the inbox detects duplicates of any age"]
    pub fn duplicate_window(mut self, window: std::time::Duration) -> Self {
        self.duplicate_window = window;
        self
    }
}

#[cfg(feature = "kafka")]
#[doc(hidden)]
impl crate::broker::KafkaBroker {
    #[deprecated = "use `replicas`"]
    pub fn replication(self, copies: std::num::NonZeroU16) -> Self {
        // No cluster has more brokers, so `replicas` does not fail.
        let copies = copies.get().min(i16::MAX.unsigned_abs());
        self.clone().replicas(copies).unwrap_or(self)
    }
}

#[cfg(feature = "rabbitmq")]
#[doc(hidden)]
#[deprecated = "use `RabbitMqBroker::allow_unroutable`"]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Unroutable {
    /// An event without a queue becomes a dead letter.
    #[default]
    Refuse,
    /// It counts as published.
    Accept,
}

#[cfg(feature = "rabbitmq")]
#[doc(hidden)]
impl crate::broker::RabbitMqBroker {
    #[deprecated = "use `allow_unroutable`"]
    pub fn unroutable(mut self, unroutable: Unroutable) -> Self {
        self.accepts_unroutable = Some(unroutable == Unroutable::Accept);
        self
    }

    #[deprecated = "use `allow_unroutable`"]
    pub fn nobody_reads(self, event_types: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.allow_unroutable(event_types)
    }
}
