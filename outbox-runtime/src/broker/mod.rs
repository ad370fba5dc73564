//! Message brokers: the relay publishes to them, and consumers read from them.
//!
//! The ports are [`Publisher`] and [`Subscriber`], and a [`Broker`] is both. The traits document what
//! an adapter must guarantee.
//!
//! Start with [`DatabaseBroker`], which needs only the database. Adapters for NATS JetStream (`nats`), Kafka
//! (`kafka`), RabbitMQ (`rabbitmq`) and Redis Streams (`redis`) need the feature of that name.
// Without an adapter, these links would be broken.
#![cfg_attr(
    feature = "cloud-events",
    doc = "They transport messages as [CloudEvents](cloud_events). [`BrokerOptions`] are their common options, and",
    doc = "[`open`] chooses the adapter by URL."
)]

mod ack_handle;
#[cfg(feature = "cloud-events")]
#[cfg_attr(
    not(all(
        feature = "nats",
        feature = "kafka",
        feature = "rabbitmq",
        feature = "redis"
    )),
    allow(dead_code, unused_imports, reason = "each adapter uses a part of it")
)]
mod adapter;
pub(crate) mod audience;
mod check;
#[cfg(feature = "cloud-events")]
pub mod cloud_events;
mod delivery;
mod error;
#[cfg(feature = "cloud-events")]
mod foreign;
pub(crate) mod group;
mod in_process;
#[cfg(feature = "kafka")]
mod kafka;
mod lanes;
#[cfg(feature = "nats")]
mod nats;
#[cfg(feature = "cloud-events")]
mod open;
#[cfg(feature = "cloud-events")]
mod options;
mod publisher;
#[cfg(feature = "rabbitmq")]
mod rabbitmq;
#[cfg(feature = "cloud-events")]
mod raw;
#[cfg(feature = "redis")]
mod redis;
mod routing;
mod stream_offset;
mod subscriber;
#[cfg(feature = "cloud-events")]
mod topics;

pub use crate::database_broker::DatabaseBroker;
pub use check::{BrokerCheck, BrokerFinding};
pub use delivery::{Acknowledge, Delivery};
pub use error::{BoxError, BrokerError, ConfigError, PublishError};
pub use in_process::InProcessBroker;
pub(crate) use in_process::{GroupTypes, IN_RELAY, Presence, StartingApp, StoredGroups};
#[cfg(feature = "kafka")]
pub use kafka::{KafkaBroker, KafkaToken};
pub use lanes::publish_in_lanes;
#[cfg(feature = "nats")]
pub use nats::NatsBroker;
pub use publisher::Publisher;
#[cfg(feature = "rabbitmq")]
pub use rabbitmq::{QueueType, RabbitMqBroker};
#[cfg(feature = "redis")]
pub use redis::RedisBroker;
pub use routing::Routing;
pub use stream_offset::StreamOffset;
pub use subscriber::{Deliveries, Gap, Subscriber, Subscription};
#[cfg(feature = "cloud-events")]
pub use {
    cloud_events::ContentMode,
    foreign::{ForeignEvent, ForeignTopic},
    open::open,
    options::BrokerOptions,
    raw::RawMessage,
    topics::Topics,
};

/// The header with the position at the broker, which only a message that could not be decoded has.
pub(crate) const POSITION_HEADER: &str = "outbox-position";

/// A broker that both accepts and delivers messages.
///
/// Every type that is a [`Publisher`] and a [`Subscriber`] implements it.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use std::sync::Arc;
/// use outbox_runtime::broker::Broker;
///
/// fn with_broker<DB: Backend>(app: App<DB>, broker: Arc<dyn Broker>) -> App<DB> {
///     app.broker(broker)
/// }
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a broker",
    label = "must implement `Publisher` and `Subscriber`",
    note = "pass a connected broker or `DatabaseBroker::new(&outbox)`; add `.await?` if this is a future, or `?` if it is a `Result`",
    note = "use `App::publisher` or `App::subscriber` for a type that implements only one of the traits"
)]
pub trait Broker: Publisher + Subscriber {}

#[diagnostic::do_not_recommend]
impl<T: Publisher + Subscriber + ?Sized> Broker for T {}
