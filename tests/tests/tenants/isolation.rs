//! Row-level security and schemas on PostgreSQL. No handler mentions its tenant in SQL.

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, RoundTrips, postgres};
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{PgPool, Postgres};

use crate::shop::{app_without_tables, nobody, of, tenants};

type Uow<'a> = UnitOfWork<'a, Postgres>;
type BoxError = Box<dyn std::error::Error + Send + Sync>;

const TENANTS: [&str; 2] = ["blue", "gr\"een"];
pub const TABLES: &str =
    "CREATE TABLE stock (id bigint PRIMARY KEY, units bigint NOT NULL, version bigint NOT NULL);
    CREATE TABLE totals (units bigint NOT NULL);";

#[aggregate(table = "stock")]
pub struct Stock {
    pub id: i64,
    pub units: i64,
    pub root: AggregateRoot,
}

#[domain_event(version = 1)]
struct Delivered {
    stock: i64,
    units: i64,
}

#[domain_event(version = 1)]
pub struct Audited {}

#[idempotent_handler(consumer = "stock.add", key = "{message_id}")]
async fn add(event: Envelope<Delivered>, uow: &mut Uow<'_>) -> Result<()> {
    if let Some(mut stock) = uow.find::<Stock>(&event.stock).await? {
        stock.units += event.units;
        uow.save(&mut stock).await?;
    }
    Ok(())
}

#[idempotent_handler(consumer = "stock.grouped", key = "{message_id}", grouped)]
async fn add_grouped(event: Envelope<Delivered>, uow: &mut Uow<'_>) -> Result<()> {
    add(event, uow).await
}

/// It shares the batches of `add`.
#[idempotent_handler(consumer = "stock.add", key = "{message_id}", without_tenant)]
async fn audit(_: Envelope<Audited>, uow: &mut Uow<'_>) -> Result<(), BoxError> {
    let sql = "SELECT concat(current_setting('app.tenant', true), current_setting('search_path'))";
    let settings: String = sqlx::query_scalar(sql)
        .fetch_one(uow.connection().await?)
        .await?;
    assert_eq!(settings, "\"$user\", public");
    Ok(())
}

#[idempotent_handler(consumer = "stock.total", key = "{message_id}")]
async fn total(events: &[Envelope<Delivered>], uow: &mut Uow<'_>) -> Result<(), BoxError> {
    let units: i64 = events.iter().map(|event| event.units).sum();
    let query = sqlx::query("INSERT INTO totals (units) VALUES ($1)").bind(units);
    query.execute(uow.connection().await?).await?;
    Ok(())
}

fn app(outbox: &Outbox<Postgres>) -> App<Postgres> {
    app_without_tables(outbox, "stock.")
        .consumer_options(ConsumerOptions::new().concurrency(1).batch_all(50))
}

/// Each tenant gets 40 deliveries, to the stocks with these ids.
async fn run(outbox: &Outbox<Postgres>, first_ids: [i64; 2]) {
    let each = || TENANTS.into_iter().zip(first_ids).zip([1, 1_000]);
    for id in 0..40 {
        for ((tenant, first), units) in each() {
            let mut uow = outbox.begin(of(tenant)).await.unwrap();
            let id = first + id;
            let root = AggregateRoot::new();
            uow.add(&mut Stock { id, units: 0, root }).await.unwrap();
            uow.raise(Delivered { stock: id, units }).unwrap();
            uow.commit().await.unwrap();
        }
        let mut uow = outbox
            .begin(MessageContext::new().without_tenant())
            .await
            .unwrap();
        uow.raise(Audited {}).unwrap();
        uow.commit().await.unwrap();
    }
    let running = app(outbox)
        .broker(InProcessBroker::new())
        .start()
        .await
        .unwrap();
    outbox_test_support::eventually!(
        running.counts().consumers.handled == 280,
        "{:?}",
        running.counts()
    );
    let counts = running.counts().consumers;
    assert!(
        counts.batches > 0 && counts.failed_attempts == 0,
        "{counts:?}"
    );
    running.shutdown().await.unwrap();
    for ((tenant, _), units) in each() {
        let mut transaction = outbox.pool().begin().await.unwrap();
        let mut uow = outbox.join(&mut transaction, of(tenant)).await.unwrap();
        let sql = "SELECT (SELECT sum(units)::bigint FROM stock), (SELECT sum(units)::bigint FROM totals)";
        let sums: (i64, i64) = sqlx::query_as(sql)
            .fetch_one(uow.connection().await.unwrap())
            .await
            .unwrap();
        assert_eq!(sums, (80 * units, 40 * units), "{tenant}");
        uow.commit().await.unwrap();
        let mut uow = outbox.join(&mut transaction, nobody()).await.unwrap();
        assert!(uow.find::<Stock>(&0).await.is_err());
    }
}

/// Roles belong to the server, so it has the name of the test's database.
pub async fn role_of(fixture: &Fixture<Postgres>) -> String {
    let name = fixture.texts("SELECT current_database()::text");
    name.await.remove(0)
}

/// Creates the tables with their policies. Returns a pool whose role is subject to them.
pub async fn with_policies(fixture: &Fixture<Postgres>) -> PgPool {
    let role = role_of(fixture).await;
    let mut sql =
        format!("{TABLES} CREATE ROLE {role} IN ROLE pg_read_all_data, pg_write_all_data;");
    for table in ["stock", "totals"] {
        sql += &format!(
            "ALTER TABLE {table} ADD tenant text NOT NULL, ENABLE ROW LEVEL SECURITY;
             ALTER TABLE {table} ALTER tenant SET DEFAULT current_setting('app.tenant');
             CREATE POLICY own ON {table} USING (tenant = current_setting('app.tenant'));"
        );
    }
    fixture.run_sql(&sql).await;
    let options = fixture
        .url
        .parse::<PgConnectOptions>()
        .unwrap()
        .options([("role", role)]);
    PgPoolOptions::new().connect_with(options).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn each_transaction_has_its_tenant_for_row_level_security() {
    let fixture = postgres().await;
    let declared = tenants().setting("app.tenant");
    let restricted = Outbox::builder("test", with_policies(&fixture).await).tenants(declared);
    let restricted = &restricted.build().unwrap();
    run(restricted, [0, 100]).await;

    let mut uow = restricted.begin(of("blue")).await.unwrap();
    assert!(uow.find::<Stock>(&100).await.unwrap().is_none());
    let mut uow = restricted
        .begin(MessageContext::new().without_tenant())
        .await
        .unwrap();
    uow.set_header("tenant", TENANTS[1]).unwrap();
    assert_eq!(uow.get::<Stock>(&100).await.unwrap().units, 2_000);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn each_transaction_has_the_schema_of_its_tenant() {
    let fixture = postgres().await;
    for schema in ["t_blue", "\"t_gr\"\"een\""] {
        fixture
            .run_sql(&format!(
                "BEGIN; CREATE SCHEMA {schema}; SET LOCAL search_path = {schema}; {TABLES} COMMIT"
            ))
            .await;
    }
    let builder = |sample| {
        Outbox::builder("test", fixture.pool.clone()).tenants(tenants().schemas("t_", sample))
    };
    let error = builder("blue").build().unwrap_err().to_string();
    assert!(error.contains("`OutboxBuilder::schema`"), "{error}");
    let misspelt = builder("bleu").schema("public").build().unwrap();
    let error = TestApp::start(app(&misspelt))
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("`stock`") && error.contains("does not exist"),
        "{error}"
    );
    let outbox = builder("blue").schema("public").build().unwrap();
    run(&outbox, [0, 0]).await;

    let mut uow = outbox.begin(of("red")).await.unwrap();
    assert!(uow.find::<Stock>(&0).await.is_err());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_a_setting_costs_statements() {
    let fixture = postgres().await;
    with_policies(&fixture).await;
    fixture
        .run_sql("INSERT INTO stock VALUES (1, 0, 1, 'blue')")
        .await;
    let trips = RoundTrips::count(&fixture).await;
    let options = (*trips.pool.connect_options()).clone();
    let options = options.options([("role", role_of(&fixture).await)]);
    let restricted = trips.pool.options().clone().connect_lazy_with(options);
    for (declared, pool, expected) in [
        (tenants(), &trips.pool, 2),
        (tenants().setting("app.tenant"), &restricted, 5),
    ] {
        let outbox = Outbox::builder("test", pool.clone())
            .tenants(declared)
            .build()
            .unwrap();
        // The first round prepares the statements.
        for _ in 0..2 {
            trips.take();
            let mut uow = outbox.begin(of("blue")).await.unwrap();
            uow.update(&1, |stock: &mut Stock| stock.units += 1)
                .await
                .unwrap();
            uow.commit().await.unwrap();
        }
        assert_eq!(trips.take(), expected);
    }
}
