//! What the tests of deliveries need of a broker. The database broker has only that.

use std::num::NonZeroU16;
use std::sync::Arc;

use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{
    Broker, BrokerError, DatabaseBroker, Deliveries, PublishError, Publisher, Subscriber,
    Subscription,
};
use sqlx::{Pool, Postgres, Sqlite};

use super::BrokerEnv;
use crate::brokers::TestBroker;
use crate::{Fixture, TestDatabase};

#[async_trait]
pub trait Delivers {
    /// Whether a new group gets messages that were published before it joined.
    const KEEPS_FOR_NEW_GROUPS: bool;

    async fn env() -> Box<dyn DeliveryEnv>;
}

/// Opens clients that share their messages and groups.
pub trait DeliveryEnv: Send {
    fn broker(&self) -> Arc<dyn Broker>;

    fn with_prefetch(&self, messages: usize) -> Arc<dyn Broker>;
}

#[async_trait]
impl<B: TestBroker> Delivers for B {
    const KEEPS_FOR_NEW_GROUPS: bool = B::KEEPS_FOR_NEW_GROUPS;

    async fn env() -> Box<dyn DeliveryEnv> {
        Box::new(BrokerEnv::<B>::shared())
    }
}

impl<B: TestBroker> DeliveryEnv for BrokerEnv<B> {
    fn broker(&self) -> Arc<dyn Broker> {
        Self::broker(self)
    }

    fn with_prefetch(&self, messages: usize) -> Arc<dyn Broker> {
        self.broker_with(self.options().prefetch(messages))
    }
}

#[async_trait]
impl Delivers for Fixture<Sqlite> {
    const KEEPS_FOR_NEW_GROUPS: bool = true;

    async fn env() -> Box<dyn DeliveryEnv> {
        Box::new(crate::sqlite().await)
    }
}

#[async_trait]
impl Delivers for Fixture<Postgres> {
    const KEEPS_FOR_NEW_GROUPS: bool = true;

    async fn env() -> Box<dyn DeliveryEnv> {
        Box::new(crate::postgres().await)
    }
}

#[cfg(feature = "mysql")]
#[async_trait]
impl Delivers for Fixture<sqlx::MySql> {
    const KEEPS_FOR_NEW_GROUPS: bool = true;

    async fn env() -> Box<dyn DeliveryEnv> {
        Box::new(crate::mysql().await)
    }
}

impl<DB: TestDatabase> DeliveryEnv for Fixture<DB> {
    fn broker(&self) -> Arc<dyn Broker> {
        self.with_prefetch(256)
    }

    fn with_prefetch(&self, messages: usize) -> Arc<dyn Broker> {
        let reader = DatabaseBroker::new(&self.outbox).prefetch(messages);
        Arc::new(Inserting(self.pool.clone(), reader))
    }
}

/// The database broker, with an insert for publishing.
struct Inserting<DB: TestDatabase>(Pool<DB>, DatabaseBroker);

#[async_trait]
impl<DB: TestDatabase> Publisher for Inserting<DB> {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let row = |Message { metadata, payload }: &Message| {
            let (id, of) = (
                metadata.message_id.as_uuid(),
                metadata.aggregate.as_ref().unwrap(),
            );
            let millis = metadata.occurred_at.unix_timestamp_nanos() / 1_000_000;
            let (id, time) = match DB::NAME {
                "SQLite" => (format!("x'{}'", id.simple()), millis.to_string()),
                _ => (
                    format!("'{}'::uuid", id.simple()),
                    format!("timestamptz 'epoch' + interval '{millis} ms'"),
                ),
            };
            format!(
                "({id}, {time}, '{}', '{}', '{}', {}, '{}', '{}', '{payload}')",
                metadata.event_type,
                of.aggregate_type,
                of.aggregate_id,
                of.sequence,
                metadata.correlation_id,
                metadata.producer,
            )
        };
        let sql = format!(
            "INSERT INTO outbox_message (message_id, occurred_at, event_type, aggregate_type, aggregate_id, sequence,
                correlation_id, producer, payload) VALUES {}",
            Vec::from_iter(messages.iter().map(row)).join(", ")
        );
        DB::run_sql(&self.0, &sql).await;
        messages.iter().map(|_| Ok(())).collect()
    }
}

#[async_trait]
impl<DB: TestDatabase> Subscriber for Inserting<DB> {
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        self.1.leased_partitions()
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.1.subscribe(subscription).await
    }
}
