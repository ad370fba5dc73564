//! What a service brings along: chrono or jiff, repositories and fakes.

use chrono::{DateTime, FixedOffset, NaiveDate, Utc};
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::bank::{Account, SCHEMA, id};
use outbox_tests::{postgres, sqlite};
use sqlx::Postgres;

use crate::{DAY, app, raise};

#[domain_event(version = 1)]
struct Stamped {}

#[domain_event(version = 1)]
struct StampWanted {}

#[tokio::test]
async fn times_convert_from_and_to_chrono_and_jiff() {
    let fixture = sqlite().await;
    let cron = Cron::new("30 23 * * *", "America/St_Johns").unwrap();
    let start: jiff::Timestamp = "2027-07-01T12:00:00Z".parse().unwrap();
    let job = app(&fixture.outbox, "none").recurring("stamp", cron, Stamped {});
    let app = TestApp::start_at_time(job, start).await.unwrap();
    app.advance(DAY).await.unwrap();
    let tick = app.published::<Stamped>().unwrap().remove(0).metadata;
    let texts = [
        app.outbox()
            .now_as::<DateTime<Utc>>()
            .unwrap()
            .date_naive()
            .to_string(),
        tick.occurred_at_as::<jiff::Timestamp>()
            .unwrap()
            .to_string(),
        tick.local_time_as::<DateTime<FixedOffset>>()
            .unwrap()
            .to_rfc3339(),
        tick.local_time_as::<NaiveDate>().unwrap().to_string(),
        tick.local_time_as::<jiff::civil::Date>()
            .unwrap()
            .to_string(),
    ];
    assert_eq!(
        texts,
        [
            "2027-07-02",
            "2027-07-02T02:00:00Z",
            "2027-07-01T23:30:00-02:30",
            "2027-07-01",
            "2027-07-01"
        ]
    );
    assert!(matches!(
        tick.local_time_as::<i64>(),
        Err(Error::InvalidArgument(_))
    ));
}

type Uow<'a> = UnitOfWork<'a, Postgres>;

async fn run_sql(outbox: &Outbox<Postgres>, sql: &'static str) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    sqlx::query(sql).execute(uow.connection().await?).await?;
    uow.commit().await
}

const STAMP: &str = "INSERT INTO stamp VALUES (1)";

#[idempotent_handler(consumer = "stamp.unit", key = "{message_id}")]
async fn with_unit(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    outbox.retry(|| run_sql(&outbox, STAMP)).await
}

#[idempotent_handler(consumer = "stamp.transaction", key = "{message_id}")]
async fn with_transaction(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    let mut transaction = outbox.pool().begin().await?;
    sqlx::query(STAMP).execute(&mut *transaction).await?;
    outbox.commit(transaction).await
}

#[idempotent_handler(consumer = "stamp.command", key = "{message_id}")]
async fn with_command(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    let deposit = |account: &mut Account| account.deposit(1);
    outbox
        .execute(MessageContext::new(), &id("a"), deposit)
        .await
}

#[idempotent_handler(consumer = "stamp.independent", key = "{message_id}")]
async fn independent(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    outbox.independently(run_sql(&outbox, STAMP)).await?;
    Err(Error::InvalidArgument("a later step fails".to_owned()))
}

#[idempotent_handler(consumer = "stamp.own", key = "{message_id}")]
async fn in_own_transaction(
    _: Envelope<StampWanted>,
    uow: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    run_sql(&outbox, "SELECT count(*) FROM stamp").await?;
    let context = uow.context().clone();
    outbox
        .raise_in(uow.connection().await?, context, Stamped {})
        .await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_second_transaction_of_a_handler_may_only_read_unless_it_is_independent() {
    let fixture = postgres().await;
    fixture.run_sql("CREATE TABLE stamp (number bigint)").await;
    fixture.run_sql(SCHEMA).await;
    fixture
        .run_sql("INSERT INTO account VALUES ('a', 0, 1)")
        .await;
    let app = TestApp::start(app(&fixture.outbox, "stamp.").state(fixture.outbox.clone()))
        .await
        .unwrap();
    raise(&fixture.outbox, StampWanted {}).await;
    let text = app.handle_all().await.unwrap_err().to_string();
    assert_eq!(text.matches("second transaction").count(), 3, "{text}");
    assert_eq!(app.published::<Stamped>().unwrap().len(), 1);
    assert_eq!(fixture.number("SELECT count(*) FROM stamp").await, 1);
    assert_eq!(fixture.number("SELECT cents FROM account").await, 0);
}
