//! A worker of this release for the life of a service. It runs until its standard input ends.

#[allow(dead_code)]
mod program;

use std::sync::Arc;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

#[domain_event(version = 1)]
struct JobWanted {
    is_doomed: bool,
}

#[domain_event(version = 1)]
struct JobDone {}

/// Each job succeeds here, so its event shows that this worker has run it.
#[external_call(name = "job", on_unknown = repeat, timeout = "1h")]
async fn run(_: &JobWanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(key = "{event.is_doomed}", after = run)]
async fn job(_: Envelope<JobWanted>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.raise(JobDone {})
}

#[domain_event(version = 1)]
struct ResizeWanted {
    customer: i64,
    number: i64,
}

#[domain_event(version = 1)]
struct Resized {
    number: i64,
}

/// The next release gives it a queue.
#[external_call(name = "resize", on_unknown = repeat, timeout = "2s")]
async fn resize_photo(_: &ResizeWanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", after = resize_photo)]
async fn resize(event: Envelope<ResizeWanted>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.raise(Resized { number: event.number })
}

#[domain_event(version = 1)]
struct BadgeOutdated {
    member: i64,
}

#[domain_event(version = 1)]
struct BadgePrinted {
    member: i64,
    changes: i64,
}

/// The next release makes it unique.
#[external_call(name = "badge", on_unknown = repeat, timeout = "2s")]
async fn print_badge(event: &BadgeOutdated, _: &Call, State(pool): State<PgPool>) -> Result<i64, CallError> {
    let count = sqlx::query_scalar("SELECT count(*) FROM member_change WHERE member_id = $1");
    count.bind(event.member).fetch_one(&pool).await.map_err(CallError::not_sent)
}

#[idempotent_handler(key = "{message_id}", after = print_badge)]
async fn badge(
    event: Envelope<BadgeOutdated>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(changes): Answer<i64>,
) -> Result<()> {
    uow.raise(BadgePrinted { member: event.member, changes })
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let pool = PgPool::connect(&std::env::var("DATABASE_URL")?).await?;
    let billing = Outbox::builder("billing", pool.clone()).prefix("billing_").build()?;
    let (shop, of_release) = (Outbox::new("shop", pool.clone()), program::selection(program::SHOP, 0));
    let app = App::new(shop.clone())
        .broker(DatabaseBroker::new(&shop).reading(&billing))
        .select_consumers(move |name| ["job", "resize", "badge"].contains(&name) || of_release(name))
        .state(pool)
        .state(Arc::new(program::Trouble::default()));
    let running = app.start().await?;
    running.started().await;
    println!("started");
    tokio::task::spawn_blocking(|| std::io::read_to_string(std::io::stdin())).await??;
    Ok(running.shutdown().await?)
}
