//! The bytes that PostgreSQL writes and keeps for an event that is stored and handled.

use std::sync::Arc;

use anyhow::{Result, ensure};
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};

use super::end_to_end::{start, wait_for};
use crate::domain::{Account, Deposited};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{create_accounts, script};

const CONSUMER: &str = "bench.storage";
const ACCOUNTS: i64 = 100;

#[idempotent_handler(consumer = "bench.storage", key = "{message_id}")]
async fn ignore(_event: Envelope<Deposited>, _uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let events = bench.fixed_rows(5_000);
    let outbox = &bench.server.database("storage").await?.outbox(8).await?;
    let pool = outbox.pool();
    create_accounts(pool, 0..ACCOUNTS, 1).await?;
    // Each round adds rows, because the first rows of a table cost more than later ones.
    let ours = || bytes(pool, events, store_and_handle(outbox, events));
    let measured = bench.measure(vec![side("ours", ours)]).await?;
    let row = |(index, what)| {
        let name = format!("{what} for an event that is stored and handled");
        measured.figure(name, "bytes", Goal::Less, (0, index))
    };
    let all = ["write-ahead log", "tables and indexes"];
    all.into_iter().enumerate().map(row).collect()
}

/// Commits each event alone, and then publishes and handles all.
async fn store_and_handle(outbox: &Outbox<Postgres>, events: i64) -> Result<()> {
    for number in 0..events {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut account = uow.get::<Account>(&(number % ACCOUNTS).into()).await?;
        account.deposit();
        uow.save(&mut account).await?;
        uow.commit().await?;
    }
    let (broker, options) = (Arc::new(InProcessBroker::new()), ConsumerOptions::new());
    let app = start(outbox.clone(), broker, &options, |name| name == CONSUMER).await?;
    wait_for(|| app.counts().consumers.handled, events.unsigned_abs()).await?;
    Ok(app.shutdown().await?)
}

/// By how much `work` lets the write-ahead log and the tables grow, for each event.
async fn bytes(
    pool: &PgPool,
    events: i64,
    work: impl Future<Output = Result<()>>,
) -> Result<[f64; 2]> {
    let read = async || {
        let sizes = sqlx::query_as::<_, (f64, f64, i64)>(include_str!("storage/sizes.sql"));
        sizes.fetch_one(pool).await
    };
    // Otherwise, autovacuum would write during the measurement.
    script(pool, "VACUUM ANALYZE").await?;
    script(pool, "CHECKPOINT").await?;
    let (log, disk, keys) = read().await?;
    work.await?;
    let (log_after, disk_after, keys_after) = read().await?;
    let handled = keys_after - keys;
    ensure!(
        handled == events,
        "{handled} of {events} events are handled"
    );
    let events = events as f64;
    Ok([(log_after - log) / events, (disk_after - disk) / events])
}
