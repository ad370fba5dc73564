//! A simulated year of the nightly job.

#[path = "../tests/database/mod.rs"]
mod database;

use std::time::SystemTime;

use outbox_runtime::Tenants;
use outbox_runtime::testing::TestApp;

use super::*;

const DAY: Duration = Duration::from_secs(24 * 3600);

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_local_day_is_closed_once_for_each_tenant() -> Result<(), BoxError> {
    tokio::try_join!(
        close_a_year("30 0 * * *", "Europe/London", "2027-01-02 2028-01-01"),
        close_a_year("30 23 * * *", "America/Nuuk", "2027-01-01 2027-12-31"),
    )?;
    Ok(())
}

async fn close_a_year(expression: &str, zone: &str, first_and_last: &str) -> Result<(), BoxError> {
    let pool = PgPool::connect(&database::create().await).await?;
    sqlx::raw_sql(include_str!("../tables.sql"))
        .execute(&pool)
        .await?;
    let tenants = Tenants::header("tenant").setting("app.tenant");
    let outbox = Outbox::builder("shop", pool).tenants(tenants).build()?;
    let app =
        App::new(outbox.clone()).recurring("end-day", Cron::new(expression, zone)?, DayEnded {});
    let noon_of_new_year = SystemTime::UNIX_EPOCH + 20_819 * DAY + DAY / 2;
    let app = TestApp::start_at(app, noon_of_new_year.into()).await?;
    let orders = [("blue", 100), ("green", 2_500)];
    for (tenant, cents) in orders {
        sign_up(&outbox, tenant).await?;
        place(&outbox, tenant, 1, cents).await?;
    }
    app.advance(365 * DAY).await?;
    app.handle_all().await?;
    for (tenant, cents) in orders {
        let mut uow = outbox
            .begin(MessageContext::new().header("tenant", tenant))
            .await?;
        let sql = "SELECT concat_ws(' ', count(*), count(DISTINCT day), min(day), max(day), sum(cents)) FROM closings";
        let closed: String = sqlx::query_scalar(sql)
            .fetch_one(uow.connection().await?)
            .await?;
        assert_eq!(
            closed,
            format!("365 365 {first_and_last} {}", 365 * cents),
            "{tenant} in {zone}"
        );
    }
    Ok(app.shutdown().await?)
}
