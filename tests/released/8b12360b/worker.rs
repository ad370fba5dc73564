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

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let pool = PgPool::connect(&std::env::var("DATABASE_URL")?).await?;
    let billing = Outbox::builder("billing", pool.clone()).prefix("billing_").build()?;
    let (shop, of_release) = (Outbox::new("shop", pool), program::selection(program::SHOP, 0));
    let app = App::new(shop.clone())
        .broker(DatabaseBroker::new(&shop).reading(&billing))
        .select_consumers(move |name| name == "job" || of_release(name))
        .state(Arc::new(program::Trouble::default()));
    let running = app.start().await?;
    running.started().await;
    println!("started");
    tokio::task::spawn_blocking(|| std::io::read_to_string(std::io::stdin())).await??;
    Ok(running.shutdown().await?)
}
