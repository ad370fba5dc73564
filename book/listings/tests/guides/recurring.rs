//! Listings of the guide on recurring events.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::Postgres;
use time::{Date, Month};

use crate::{TestResult, outbox};

const DAY: Duration = Duration::from_secs(24 * 3600);

// ANCHOR: declare
use outbox_runtime::recurring::Cron;

#[domain_event(version = 1, name = "billing.day-ended")]
pub struct DayEnded {}

fn app(outbox: Outbox<Postgres>) -> anyhow::Result<App<Postgres>> {
    let nightly = Cron::new("30 2 * * *", "Europe/Berlin")?;
    Ok(App::new(outbox).recurring("end-day", nightly, DayEnded {}))
}
// ANCHOR_END: declare

// ANCHOR: job
#[domain_event(version = 1, name = "billing.renewal-due")]
pub struct RenewalDue {
    pub subscription: i64,
    pub day: String,
}

#[idempotent_handler(consumer = "renewals.start", key = "{message_id}")]
async fn start_renewals(
    tick: Envelope<DayEnded>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let day = tick.metadata.local_time()?.date();
    let query = sqlx::query_scalar("SELECT id FROM subscriptions WHERE renews_on = $1").bind(day);
    let due: Vec<i64> = query.fetch_all(uow.connection().await?).await?;
    for subscription in due {
        let day = day.to_string();
        uow.set_correlation_id(format!("renewal-{day}-{subscription}"))?;
        uow.raise(RenewalDue { subscription, day })?;
    }
    Ok(())
}
// ANCHOR_END: job

// ANCHOR: item
#[idempotent_handler(consumer = "renewals.renew", key = "{event.subscription}:{event.day}")]
async fn renew(event: Envelope<RenewalDue>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("UPDATE subscriptions SET renews_on = renews_on + 7 WHERE id = $1")
        .bind(event.subscription)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}
// ANCHOR_END: item

// ANCHOR: spread
fn raise_slowly(uow: &mut UnitOfWork<'_, Postgres>, events: Vec<RenewalDue>) -> Result<()> {
    for (index, event) in (0..).zip(events) {
        uow.raise_after(event, Duration::from_millis(10 * index))?; // 100 in each second
    }
    Ok(())
}
// ANCHOR_END: spread

// ANCHOR: report
#[domain_event(version = 1, name = "billing.report-due", key = "{customer}")]
pub struct ReportDue {
    pub customer: i64,
}

async fn subscribe(
    uow: &mut UnitOfWork<'_, Postgres>,
    customer: i64,
    zone: &str,
) -> anyhow::Result<()> {
    let weekly = Cron::new("0 8 * * MON", zone)?;
    Ok(uow.raise_every(ReportDue { customer }, weekly).await?)
}

async fn unsubscribe(uow: &mut UnitOfWork<'_, Postgres>, customer: i64) -> Result<()> {
    uow.cancel_recurring(&ReportDue { customer }).await?;
    Ok(())
}
// ANCHOR_END: report

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_week_renews_each_subscription_once() -> TestResult {
    let outbox = outbox().await?;
    let table = "CREATE TABLE subscriptions (id BIGINT, renews_on DATE);
        INSERT INTO subscriptions VALUES (7, '2027-03-28'), (8, '2027-03-28')";
    sqlx::raw_sql(table).execute(outbox.pool()).await?;
    let app = app(outbox.clone())?.select_consumers(|name| name.starts_with("renewals."));
    // ANCHOR: clock
    let start = Date::from_calendar_date(2027, Month::March, 25)?.with_hms(12, 0, 0)?;
    let app = TestApp::start_at(app, start.assume_utc()).await?;
    app.advance(7 * DAY).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<DayEnded>()?.len(), 7);
    assert_eq!(app.outbox().now().month(), Month::April);
    // ANCHOR_END: clock
    let renewals = app.published::<RenewalDue>()?;
    assert_eq!(renewals.len(), 2);
    for renewal in renewals {
        let id = format!("renewal-2027-03-28-{}", renewal.subscription);
        assert_eq!(renewal.metadata.correlation_id, id);
        app.deliver(&envelope(renewal.event)).await?;
    }

    let mut uow = outbox.begin(MessageContext::new()).await?;
    subscribe(&mut uow, 1, "Asia/Tokyo").await?;
    subscribe(&mut uow, 2, "Asia/Tokyo").await?;
    uow.commit().await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    unsubscribe(&mut uow, 2).await?;
    uow.commit().await?;
    app.advance(7 * DAY).await?;
    let reports = app.published::<ReportDue>()?;
    assert_eq!((reports.len(), reports[0].customer), (1, 1));
    let next = sqlx::query_scalar("SELECT renews_on::text FROM subscriptions");
    let next: Vec<String> = next.fetch_all(outbox.pool()).await?;
    assert_eq!(next, ["2027-04-11"; 2]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn spread_events_are_all_raised() -> TestResult {
    let outbox = outbox().await?;
    let table = "CREATE TABLE subscriptions (id BIGINT, renews_on DATE)";
    sqlx::raw_sql(table).execute(outbox.pool()).await?;
    let app = crate::start(&outbox, "renewals.").await?;
    let events = [7, 8, 9].map(|subscription| RenewalDue {
        subscription,
        day: "2027-03-28".to_owned(),
    });
    let mut uow = outbox.begin(MessageContext::new()).await?;
    raise_slowly(&mut uow, events.into())?;
    uow.commit().await?;
    app.advance(Duration::from_secs(1)).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<RenewalDue>()?.len(), 3);
    Ok(())
}
