//! Listings whose tests share a program. Each selects its consumers by the start of their names.

mod archives;
mod commands;
mod crates;
mod event_enums;
mod late_events;
mod lost_events;
mod moving_a_consumer;
mod personal_data;
mod read_models;
mod recurring;
mod throughput;
mod tickets;
mod webhooks;

use book_listings::postgres;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use sqlx::{PgPool, Postgres};

type BoxError = Box<dyn std::error::Error + Send + Sync>;
type TestResult<T = ()> = Result<T, BoxError>;

async fn outbox() -> TestResult<Outbox<Postgres>> {
    let pool = with_tables(postgres("guides", "").await).await?;
    Ok(Outbox::new("shop", pool))
}

/// Creates all tables, because an app checks each aggregate of its program.
async fn with_tables(pool: PgPool) -> TestResult<PgPool> {
    for tables in [
        crates::TABLES,
        event_enums::TABLES,
        personal_data::TABLES,
        read_models::TABLES,
        throughput::TABLES,
        tickets::TABLES,
        webhooks::TABLES,
    ] {
        sqlx::raw_sql(tables).execute(&pool).await?;
    }
    Ok(pool)
}

async fn start(outbox: &Outbox<Postgres>, prefix: &'static str) -> TestResult<TestApp<Postgres>> {
    let app = App::new(outbox.clone()).select_consumers(move |name| name.starts_with(prefix));
    Ok(TestApp::start(app).await?)
}
