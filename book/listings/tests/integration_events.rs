//! The listings of the chapters on integration events and on headers.

use book_listings::postgres;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::{PgPool, Postgres};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

const TABLES: &str = "
    CREATE TABLE orders (id BIGINT PRIMARY KEY, cents BIGINT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE buyers (id BIGINT PRIMARY KEY, card_ending TEXT NOT NULL, version BIGINT NOT NULL);
    INSERT INTO buyers VALUES (1, '', 1)";

#[domain_event(version = 1)]
struct OrderStarted {
    order_id: i64,
    cents: i64,
    margin_cents: i64,
}

#[aggregate(table = "orders", events(OrderStarted))]
struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

#[aggregate(table = "buyers")]
struct Buyer {
    id: i64,
    card_ending: String,
    root: AggregateRoot,
}

impl Buyer {
    fn add_card(&mut self, card: &CardPresented) {
        self.card_ending = card.number.rsplit(' ').take(1).collect();
    }
}

/// A plain struct. It is not a `#[domain_event]`, so `raise` does not compile with it.
struct CardPresented {
    number: String,
}

impl Order {
    fn start(id: i64, cents: i64, number: String) -> (Self, CardPresented) {
        let root = AggregateRoot::new();
        let mut order = Self { id, cents, root };
        order.raise(OrderStarted {
            order_id: id,
            cents,
            margin_cents: cents / 10,
        });
        (order, CardPresented { number })
    }
}

async fn start_order(
    mut uow: UnitOfWork<'_, Postgres>,
    buyer_id: i64,
    number: String,
) -> Result<()> {
    let (mut order, card) = Order::start(7, 4_900, number);
    let mut buyer = uow.get::<Buyer>(&buyer_id).await?;
    buyer.add_card(&card);
    uow.save(&mut buyer).await?;
    uow.add(&mut order).await?;
    uow.commit().await // both aggregates and `OrderStarted`, or nothing
}

// ANCHOR: forward
/// The contract with other services.
#[domain_event(version = 1, name = "ordering.order-submitted")]
struct OrderSubmitted {
    order_id: i64,
    cents: i64,
}

#[idempotent_handler(consumer = "ordering.publish", key = "{message_id}")]
async fn publish(event: Envelope<OrderStarted>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let (order_id, cents) = (event.order_id, event.cents);
    uow.forward(&event, OrderSubmitted { order_id, cents })
}
// ANCHOR_END: forward

#[domain_event(version = 1)]
struct TenantCreated {
    tenant: String,
}

#[domain_event(version = 1)]
struct TrialStarted {}

#[idempotent_handler(consumer = "trials.start", key = "{event.tenant}")]
async fn trial(event: Envelope<TenantCreated>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.set_header("tenant", &event.tenant)?;
    uow.raise(TrialStarted {})
}

async fn start() -> TestResult<(TestApp<Postgres>, PgPool)> {
    let pool = postgres("integration_events", TABLES).await;
    // ANCHOR: propagate
    let outbox = Outbox::builder("ordering", pool.clone())
        .propagate_headers(["user"])
        .build()?;
    // ANCHOR_END: propagate
    Ok((TestApp::start(App::new(outbox)).await?, pool))
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_order_is_forwarded_with_its_user_and_without_its_card() -> TestResult {
    let (app, pool) = start().await?;
    let context = MessageContext::new().header("user", "ada");
    let uow = app.outbox().begin(context).await?;
    start_order(uow, 1, "4111 1111 1111 1234".to_owned()).await?;
    app.handle_all().await?;

    let submitted = &app.published::<OrderSubmitted>()?[0].metadata;
    assert_eq!(submitted.headers["user"], "ada");
    let key = ("ordering.publish/Order".to_owned(), "7".to_owned());
    assert_eq!(submitted.ordering_key(), key);
    let sql = "SELECT count(*), count(*) FILTER (WHERE payload::text LIKE '%4111%'),
               (SELECT card_ending FROM buyers) FROM outbox_message";
    let stored: (i64, i64, String) = sqlx::query_as(sql).fetch_one(&pool).await?;
    assert_eq!(stored, (2, 0, "1234".to_owned()));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_handler_sets_the_tenant() -> TestResult {
    let (app, _) = start().await?;
    let tenant = "green".to_owned();
    app.deliver(&envelope(TenantCreated { tenant })).await?;
    app.handle_all().await?;
    let started = &app.published::<TrialStarted>()?[0];
    assert_eq!(started.metadata.headers["tenant"], "green");
    Ok(())
}
