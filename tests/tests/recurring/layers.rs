//! What a service brings along: chrono or jiff, repositories and fakes.

use chrono::{DateTime, FixedOffset, NaiveDate, Utc};
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Log, postgres, sqlite};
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

#[idempotent_handler(consumer = "stamp.unit", key = "{message_id}")]
async fn with_unit(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    let repository = || async {
        raise(&outbox, Stamped {}).await;
        Ok(())
    };
    outbox.retry(repository).await
}

async fn stamp(outbox: &Outbox<Postgres>) -> Result<()> {
    let mut tx = outbox.pool().begin().await?;
    outbox
        .raise_in(&mut tx, MessageContext::new(), Stamped {})
        .await?;
    Ok(tx.commit().await?)
}

#[idempotent_handler(consumer = "stamp.transaction", key = "{message_id}")]
async fn with_transaction(
    _: Envelope<StampWanted>,
    _: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    stamp(&outbox).await
}

#[idempotent_handler(consumer = "stamp.shared", key = "{message_id}")]
async fn shared(
    _: Envelope<StampWanted>,
    uow: &mut Uow<'_>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    let context = uow.context().clone();
    outbox
        .raise_in(uow.connection().await?, context, Stamped {})
        .await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_second_commit_in_a_handler_is_reported_with_its_consumer() {
    let (fixture, (log, _guard)) = (postgres().await, Log::record());
    let app = TestApp::start(app(&fixture.outbox, "stamp.").state(fixture.outbox.clone()))
        .await
        .unwrap();
    raise(&fixture.outbox, StampWanted {}).await;
    app.handle_all().await.unwrap();
    assert_eq!(app.published::<Stamped>().unwrap().len(), 3);
    let warnings = |name| {
        log.text()
            .matches(&format!("`stamp.{name}` writes in a second"))
            .count()
    };
    assert_eq!(["unit", "transaction", "shared"].map(warnings), [1, 1, 0]);
}
