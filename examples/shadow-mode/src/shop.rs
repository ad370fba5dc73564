//! The service that replaces its direct publishing.

use anyhow::{Context, Result};
use async_nats::jetstream;
use outbox_runtime::broker::open;
use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sqlx::Pool;
use uuid::Uuid;

use crate::compare::now;
use crate::database::ShopDb;
use crate::streams::{DIRECT_STREAM, Source};

/// The subject of the direct messages.
pub const DIRECT_SUBJECT: &str = "shop-direct.orders";

/// How an instance publishes. In a rolling deployment, instances have different modes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// Directly to the broker, after the commit.
    Direct,
    /// Directly and through the outbox.
    Shadow,
    /// Only through the outbox.
    Outbox,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Item {
    pub(crate) sku: String,
    pub(crate) cents: i64,
}

/// An item was added to an order.
#[domain_event(version = 1)]
#[derive(Debug, Clone)]
pub struct ItemAdded {
    pub(crate) event_id: String,
    pub(crate) order_id: String,
    pub(crate) item: Item,
    pub(crate) at: i64,
}

/// The shop's connections.
#[derive(Debug)]
pub struct Shop<DB: ShopDb> {
    /// Its outbox.
    pub outbox: Outbox<DB>,
    /// The client with which it publishes directly.
    pub jetstream: jetstream::Context,
    broker_url: String,
}

impl<DB: ShopDb> Shop<DB> {
    /// Connects to NATS, and creates the tables and the direct stream.
    pub async fn open(pool: Pool<DB>, broker_url: &str) -> Result<Self> {
        let client = async_nats::connect(broker_url).await;
        let client = client.context("can't connect to NATS; start it with `nats-server -js`")?;
        let jetstream = jetstream::new(client);
        let stream = jetstream::stream::Config {
            name: DIRECT_STREAM.to_owned(),
            subjects: vec![DIRECT_SUBJECT.to_owned()],
            ..Default::default()
        };
        let stream = jetstream.get_or_create_stream(stream).await;
        stream.context("can't create the direct stream; NATS needs the flag `-js`")?;
        DB::create_shop_tables(&pool).await?;
        let outbox = Outbox::new("shop", pool);
        outbox.migrate().await?;
        Ok(Self {
            outbox,
            jetstream,
            broker_url: broker_url.to_owned(),
        })
    }

    /// The relay. It runs in each mode, so that no event stays in the outbox.
    pub fn relay(&self) -> Result<App<DB>> {
        let broker = open(&self.broker_url, Source::Outbox.options()?)?;
        let app = App::new(self.outbox.clone());
        Ok(app.publisher(broker).without_consumers())
    }

    /// Adds an item to an order, and publishes the event.
    pub async fn add_item(&self, mode: Mode, order_id: &str, cents: i64) -> Result<()> {
        let event = ItemAdded::new(order_id, cents); // one `event_id` for both streams
        self.commit(mode, &event).await?;
        if mode != Mode::Outbox {
            self.publish(event.direct_message().to_string()).await?;
        }
        Ok(())
    }

    pub(crate) async fn commit(&self, mode: Mode, event: &ItemAdded) -> Result<()> {
        let (outbox, order_id) = (&self.outbox, &event.order_id);
        let mut transaction = outbox.pool().begin().await?;
        let version = DB::add_to_order(&mut transaction, order_id, event.item.cents).await?;
        if mode != Mode::Direct {
            let mut uow = outbox.join(&mut transaction, MessageContext::new()).await?;
            uow.raise_for("Order", order_id, version, event.clone())?;
            uow.commit().await?;
        }
        Ok(outbox.commit(transaction).await?)
    }

    /// Publishes directly. Returns the position in the stream.
    pub async fn publish(&self, body: impl Into<Vec<u8>>) -> Result<u64> {
        let sent = self.jetstream.publish(DIRECT_SUBJECT, body.into().into());
        Ok(sent.await?.await?.sequence)
    }
}

impl ItemAdded {
    /// Creates an event with its key.
    pub fn new(order_id: &str, cents: i64) -> Self {
        let sku = "lamp".to_owned();
        Self {
            event_id: Uuid::now_v7().to_string(),
            order_id: order_id.to_owned(),
            item: Item { sku, cents },
            at: now(),
        }
    }

    /// The shop's own format, with the time of publishing.
    pub fn direct_message(&self) -> Value {
        json!({
            "type": "item_added",
            "eventId": self.event_id,
            "orderId": self.order_id,
            "item": self.item,
            "at": now(),
        })
    }
}
