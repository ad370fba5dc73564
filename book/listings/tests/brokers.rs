//! Listings of the chapters on brokers.

use std::error::Error;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use book_listings::postgres;
use outbox_runtime::HandlerError;
use outbox_runtime::broker::{KafkaBroker, RabbitMqBroker, RedisBroker};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};

#[domain_event(version = 1)]
pub struct DoorOpened {
    pub door: u32,
}

#[derive(Clone, Default)]
pub struct Seen(Arc<AtomicU32>);

#[idempotent_handler(consumer = "house.count-doors", key = "{message_id}")]
async fn count_doors(
    _event: Envelope<DoorOpened>,
    _uow: &mut UnitOfWork<'_, Postgres>,
    State(seen): State<Seen>,
) -> Result<(), HandlerError> {
    seen.0.fetch_add(1, Ordering::Relaxed);
    Ok(())
}

// ANCHOR: open
use outbox_runtime::broker::{BrokerOptions, ConfigError, open};

/// The URL starts with database://, nats://, kafka://, amqp:// or redis://.
fn app(outbox: Outbox<Postgres>, broker_url: &str) -> Result<App<Postgres>, ConfigError> {
    let broker = open(broker_url, BrokerOptions::new())?;
    Ok(App::new(outbox).broker(broker))
}
// ANCHOR_END: open

// ANCHOR: debezium
fn beside_debezium(outbox: Outbox<Postgres>, kafka: KafkaBroker) -> App<Postgres> {
    App::new(outbox)
        .published_by_debezium("outbox") // the slot's name
        .broker(kafka) // the handlers' messages come from here
}
// ANCHOR_END: debezium

// ANCHOR: one
use outbox_runtime::broker::NatsBroker;

fn replicated(url: &str) -> Result<NatsBroker, ConfigError> {
    let broker = NatsBroker::new(url, BrokerOptions::new())?
        .replicas(3)?
        .keep(Duration::from_secs(14 * 24 * 60 * 60));
    Ok(broker)
}
// ANCHOR_END: one

fn kafka() -> Result<KafkaBroker, ConfigError> {
    let url = "kafka://kafka-1:9092,kafka-2:9092";
    let broker = KafkaBroker::new(url, BrokerOptions::new())?
        .set("compression.type", "lz4")?
        .set("session.timeout.ms", "6000")?;
    Ok(broker)
}

fn rabbitmq() -> Result<RabbitMqBroker, ConfigError> {
    // ANCHOR: rabbitmq
    use outbox_runtime::broker::{BrokerOptions, QueueType, RabbitMqBroker};

    let url = "amqp://user:password@rabbit-1:5672,rabbit-2:5672/shop?heartbeat=10";
    let broker = RabbitMqBroker::new(url, BrokerOptions::new())?.queue_type(QueueType::Quorum);
    // ANCHOR_END: rabbitmq
    Ok(broker)
}

fn redis() -> Result<RedisBroker, ConfigError> {
    // ANCHOR: redis
    use outbox_runtime::broker::{BrokerOptions, RedisBroker};

    let week = Duration::from_secs(7 * 24 * 60 * 60);
    let broker = RedisBroker::new("redis://127.0.0.1:6379", BrokerOptions::new())?.keep(week);
    // ANCHOR_END: redis
    Ok(broker)
}

// ANCHOR: topics
use outbox_runtime::broker::Topics;

fn options() -> Result<BrokerOptions, ConfigError> {
    let topics = Topics::new("shop")?
        .topic("InvoiceSent", "billing")?
        .topic("InvoicePaid", "billing")?;
    Ok(BrokerOptions::new().topics(topics))
}
// ANCHOR_END: topics

// ANCHOR: foreign
use outbox_runtime::broker::{ForeignEvent, ForeignTopic};

/// The doors' controllers publish texts such as `open 17`.
fn doors(stream: &str) -> ForeignTopic {
    ForeignTopic::mapped(stream, |raw| {
        let text = std::str::from_utf8(&raw.body)?;
        let Some(door) = text.strip_prefix("open ") else {
            return Ok(None); // skip this message
        };
        let payload = serde_json::json!({ "door": door.parse::<u32>()? });
        Ok(Some(
            ForeignEvent::new("DoorOpened", payload.to_string()).aggregate("Door", door),
        ))
    })
}
// ANCHOR_END: foreign

// ANCHOR: confluent
fn without_prefix(body: &[u8]) -> Result<&str, Box<dyn Error + Send + Sync>> {
    match body {
        [0, _, _, _, _, json @ ..] => Ok(std::str::from_utf8(json)?),
        _ => Err("the message lacks Confluent's prefix".into()),
    }
}
// ANCHOR_END: confluent

#[test]
fn the_prefix_of_a_schema_registry_is_removed() {
    let _ = ForeignTopic::mapped("doors", |raw| {
        Ok(Some(ForeignEvent::new(
            "DoorOpened",
            without_prefix(&raw.body)?,
        )))
    });
    for (id, json) in [(1_u32, r#"{"door":17}"#), (0x7b00_ff22, r#"{"door":18}"#)] {
        let body = [&[0][..], &id.to_be_bytes(), json.as_bytes()].concat();
        assert_eq!(without_prefix(&body).unwrap(), json);
    }
    for body in [&br#"{"door":17}"#[..], &[0, 0, 1], &[]] {
        assert!(without_prefix(body).is_err());
    }
}

#[tokio::test]
#[ignore = "needs NATS and PostgreSQL"]
async fn an_app_relays_and_handles_through_nats() -> Result<(), Box<dyn Error>> {
    drop(replicated("nats://127.0.0.1:4222")?);
    kafka()?;
    drop(rabbitmq()?);
    drop(redis()?);
    let _ = options()?.foreign(doors("doors"));
    let url = outbox_test_support::required("OUTBOX_TEST_NATS_URL");
    let pool = postgres("brokers", "").await;
    let outbox = Outbox::new("house", pool);
    outbox.migrate().await?;
    let seen = Seen::default();
    let running = app(outbox.clone(), &url)?
        .state(seen.clone())
        .start()
        .await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.raise(DoorOpened { door: 17 })?;
    uow.commit().await?;
    eventually!(seen.0.load(Ordering::Relaxed) != 0);
    running.shutdown().await?;
    Ok(())
}

#[tokio::test]
async fn an_app_beside_debezium_is_built() -> Result<(), Box<dyn Error>> {
    let pool = PgPool::connect_lazy("postgres://localhost/orders")?;
    let app = beside_debezium(Outbox::new("orders", pool), kafka()?);
    assert!(app.health().get().is_healthy());
    Ok(())
}
