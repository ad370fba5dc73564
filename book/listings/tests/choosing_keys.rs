//! Listings of the page on keys and consumers.

use std::time::Duration;

use book_listings::postgres;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use sqlx::Postgres;
use time::OffsetDateTime;

#[domain_event(version = 1, name = "payment.received")]
pub struct PaymentReceivedV1 {
    pub payment_id: String,
    pub order_id: String,
    pub sent_at: String,
    pub cents: i64,
}

#[domain_event(version = 2, name = "payment.received", upcast_from = PaymentReceivedV1)]
pub struct PaymentReceived {
    pub payment_id: String,
    pub order_id: String,
    pub sent_at: String,
    pub cents: i64,
    pub currency: String,
}

impl From<PaymentReceivedV1> for PaymentReceived {
    fn from(old: PaymentReceivedV1) -> Self {
        Self {
            payment_id: old.payment_id,
            order_id: old.order_id,
            sent_at: old.sent_at,
            cents: old.cents,
            currency: "EUR".to_owned(),
        }
    }
}

#[domain_event(version = 1, name = "payment.refunded")]
pub struct PaymentRefunded {
    pub payment_id: String,
    pub cents: i64,
}

#[aggregate(
    table = "orders",
    events(PaymentReceivedV1, PaymentReceived, PaymentRefunded)
)]
pub struct Order {
    id: String,
    root: AggregateRoot,
}

#[aggregate(table = "accounts")]
pub struct Account {
    #[aggregate(id)]
    name: String,
    cents: i64,
    root: AggregateRoot,
}

async fn add(uow: &mut UnitOfWork<'_, Postgres>, account: &str, cents: i64) -> Result<()> {
    let mut account = uow.get::<Account>(&account.to_owned()).await?;
    account.cents += cents;
    uow.save(&mut account).await
}

// ANCHOR: keys
#[idempotent_handler(consumer = "accounting.payments", key = "{event.payment_id}:book:v1")]
async fn book(event: Envelope<PaymentReceived>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    add(uow, "income", event.cents).await
}

#[idempotent_handler(consumer = "accounting.payments", key = "{event.payment_id}:refund:v1")]
async fn refund(
    event: Envelope<PaymentRefunded>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    add(uow, "income", -event.cents).await
}
// ANCHOR_END: keys

/// The mistakes in the page's table.
mod wrong {
    use super::*;

    #[idempotent_handler(consumer = "time", key = "{event.payment_id}:{event.sent_at}")]
    async fn by_time(
        event: Envelope<PaymentReceived>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        add(uow, "time", event.cents).await
    }

    #[idempotent_handler(consumer = "release", key = "{event.payment_id}:v{schema_version}")]
    async fn by_release(
        event: Envelope<PaymentReceived>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        add(uow, "release", event.cents).await
    }

    #[idempotent_handler(consumer = "aggregate", key = "{event.order_id}:v1")]
    async fn by_aggregate(
        event: Envelope<PaymentReceived>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        add(uow, "aggregate", event.cents).await
    }

    #[idempotent_handler(consumer = "shared", key = "{event.payment_id}:v1")]
    async fn book(
        event: Envelope<PaymentReceived>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        add(uow, "shared", event.cents).await
    }

    #[idempotent_handler(consumer = "shared", key = "{event.payment_id}:v1")]
    async fn refund(
        event: Envelope<PaymentRefunded>,
        uow: &mut UnitOfWork<'_, Postgres>,
    ) -> Result<()> {
        add(uow, "shared", -event.cents).await
    }
}

const TABLES: &str = "
    CREATE TABLE orders (id TEXT PRIMARY KEY, version BIGINT NOT NULL);
    CREATE TABLE accounts (name TEXT PRIMARY KEY, cents BIGINT NOT NULL, version BIGINT NOT NULL);
    INSERT INTO accounts VALUES
        ('income', 0, 1), ('time', 0, 1), ('release', 0, 1), ('aggregate', 0, 1), ('shared', 0, 1);
";

/// The payment `a` is raised twice: by the old release, and by the new one when the client repeats its request.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_a_key_of_the_action_has_the_right_effect() -> Result<(), Box<dyn std::error::Error>> {
    let pool = postgres("choosing_keys", TABLES).await;
    let outbox = Outbox::new("accounting", pool.clone());
    outbox.migrate().await?;
    let mut order = Order {
        id: "order-1".to_owned(),
        root: AggregateRoot::new(),
    };
    order.raise(PaymentReceivedV1 {
        payment_id: "a".to_owned(),
        order_id: "order-1".to_owned(),
        sent_at: "10:00".to_owned(),
        cents: 100,
    });
    for (payment_id, sent_at, cents) in [("a", "10:05", 100), ("b", "11:00", 20)] {
        order.raise(PaymentReceived {
            payment_id: payment_id.to_owned(),
            order_id: "order-1".to_owned(),
            sent_at: sent_at.to_owned(),
            cents,
            currency: "EUR".to_owned(),
        });
    }
    order.raise(PaymentRefunded {
        payment_id: "b".to_owned(),
        cents: 3,
    });
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut order).await?;
    uow.commit().await?;

    let app = || App::new(outbox.clone()).broker(InProcessBroker::new());
    let refusal = app().start().await.err().ok_or("the app has started")?;
    assert!(refusal.to_string().contains("`shared` have the same key"));
    let running = app()
        .select_consumers(|name| name != "shared")
        .start()
        .await?;
    let handled = async {
        // Four consumers get three payments, and one of them gets the refund. Three events have a known key and
        // other content.
        eventually!(
            running.counts().consumers.handled >= 10 && running.counts().consumers.dead == 3
        );
    };
    tokio::time::timeout(Duration::from_secs(60), handled).await?;
    running.shutdown().await?;

    let accounts: Vec<(String, i64)> =
        sqlx::query_as("SELECT name, cents FROM accounts ORDER BY name")
            .fetch_all(&pool)
            .await?;
    let accounts: Vec<_> = accounts
        .iter()
        .map(|(name, cents)| (name.as_str(), *cents))
        .collect();
    let expected = [
        ("aggregate", 100),
        ("income", 117),
        ("release", 220),
        ("shared", 0),
        ("time", 220),
    ];
    assert_eq!(accounts, expected);
    Ok(())
}

#[domain_event(version = 1)]
pub struct FeeCharged {
    pub cents: i64,
}

// ANCHOR: renamed
#[idempotent_handler(
    consumer = "accounting.fees",
    renamed_from = "fees",
    key = "{message_id}"
)]
async fn book_fee(event: Envelope<FeeCharged>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    add(uow, "income", event.cents).await
}
// ANCHOR_END: renamed

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_renamed_consumer_keeps_its_stored_name() -> Result<(), Box<dyn std::error::Error>> {
    let pool = postgres("choosing_keys", TABLES).await;
    let app = App::new(Outbox::new("accounting", pool.clone()));
    let app = TestApp::start(app.select_consumers(|name| name == "accounting.fees")).await?;
    app.deliver(&envelope(FeeCharged { cents: 1 })).await?;
    let stored = sqlx::query_scalar("SELECT consumer FROM inbox_message");
    let stored: Vec<String> = stored.fetch_all(&pool).await?;
    assert_eq!(stored, ["fees"]);
    Ok(())
}

// ANCHOR: date
#[domain_event(version = 1)]
#[derive(serde::Serialize, serde::Deserialize)]
pub struct OrderDelivered {
    pub order_id: String,
    #[serde(with = "time::serde::rfc3339")] // "2026-02-24T10:30:00Z"
    pub delivered_at: OffsetDateTime,
}
// ANCHOR_END: date

#[test]
fn the_format_of_a_date_is_fixed() -> Result<(), Box<dyn std::error::Error>> {
    let delivered_at = OffsetDateTime::from_unix_timestamp(1_771_929_000)?;
    let event = OrderDelivered {
        order_id: "order-1".to_owned(),
        delivered_at,
    };
    let payload = r#"{"order_id":"order-1","delivered_at":"2026-02-24T10:30:00Z"}"#;
    assert_eq!(event.encode()?, payload);
    assert_eq!(
        OrderDelivered::decode(1, payload)?.delivered_at,
        delivered_at
    );
    // Without `with`, in a program where no crate enables `serde-human-readable`.
    let default = serde_json::to_string(&delivered_at)?;
    assert_eq!(default, "[2026,55,10,30,0,0,0,0,0]");
    Ok(())
}
