//! Delivery with only the database, compared with NATS, and what readers cost the server.

pub(super) mod readers;

use std::time::Duration;

use anyhow::{Context as _, Result};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};

use super::brokers::{connect, name, urls};
use super::children::Cart;
use super::end_to_end::{CONNECTIONS, SLICE_WORKERS, WORKERS, drain, reset, start};
use super::inbox::{CONSUMER, SLICES, check};
use super::latency::{Times, WARM_UP, commit_on_schedule};
use super::relay::{fill, reset_positions};
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, create_accounts};

const DATABASE: &str = "database://";
const NATS: &str = "the same through NATS";
const AGGREGATES: i64 = 1_000;
/// How many commits are started per second.
const RATE: u32 = 100;
const ARRIVALS: &str = "bench.arrivals";

#[idempotent_handler(consumer = "bench.arrivals", key = "{message_id}")]
async fn arrive(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
    State(times): State<Times>,
) -> Result<()> {
    let id = *event.account_id.as_inner();
    let update = sqlx::query("UPDATE accounts SET owner = 'handled' WHERE id = $1").bind(id);
    update.execute(uow.connection().await?).await?;
    times.arrive(&id.to_string());
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let database = &bench.server.database("database").await?;
    let pool = &database.outbox(4).await?.pool().clone();
    let mut results = Vec::new();
    if let Some(nats) = urls(bench).iter().find(|url| name(url) == "nats") {
        results.extend(backlog(bench, database, pool, nats).await?);
        results.extend(latency(bench, database, pool, nats).await?);
    }
    results.extend(readers::cost(bench).await?);
    Ok(results)
}

async fn backlog(
    bench: &Bench,
    database: &Database,
    pool: &PgPool,
    nats: &str,
) -> Result<Vec<Comparison>> {
    let mut results = Vec::new();
    for (consumer, workers, rows, how) in [
        (CONSUMER, WORKERS, 5_000, ""),
        (SLICES, SLICE_WORKERS, 20_000, ", with slices"),
    ] {
        let (rows, options) = (
            bench.fixed_rows(rows),
            ConsumerOptions::new().concurrency(workers),
        );
        create_accounts(pool, 0..AGGREGATES, 0).await?;
        fill(pool, rows, AGGREGATES).await?;
        let through = async |url| {
            reset(pool).await?;
            let outbox = database.outbox(CONNECTIONS).await?;
            let app = start(outbox, connect(url)?, &options, move |name| {
                name == consumer
            })
            .await?;
            let rate = drain(app, rows).await?;
            check(pool, usize::try_from(rows)?).await?;
            Ok([rate])
        };
        let sides = vec![
            side("ours", || through(DATABASE)),
            side(NATS, || through(nats)),
        ];
        let name = format!("from the outbox to the committed effect with only the database{how}");
        results.extend(bench.measure(sides).await?.compare(
            name,
            "events/s",
            &[Goal::AtLeast(1.0)],
        )?);
    }
    Ok(results)
}

/// One process commits, and another one has the relay and the handler.
async fn latency(
    bench: &Bench,
    database: &Database,
    pool: &PgPool,
    nats: &str,
) -> Result<Vec<Comparison>> {
    let count = commits_in(bench.time(5_000, 2_000));
    let through = async |url| {
        create_accounts(pool, 0..i64::try_from(count)?, 1).await?;
        reset_positions(pool).await?;
        let times = Times::new(count);
        let app = App::new(database.outbox(CONNECTIONS).await?)
            .broker(connect(url)?)
            .state(times.clone())
            .select_consumers(|name| name == ARRIVALS)
            .without_table_check::<Cart>();
        let app = app.start().await?;
        let is_ready = tokio::time::timeout(Duration::from_secs(60), app.started());
        is_ready.await.context("the app did not start")?;
        commit_on_schedule(&Outbox::new("bench", pool.clone()), &times, RATE).await?;
        app.shutdown().await?;
        times.percentiles(WARM_UP)
    };
    let sides = vec![
        side("ours", || through(DATABASE)),
        side(NATS, || through(nats)),
    ];
    let measured = bench.measure(sides).await?;
    let row = |(figure, percentile)| {
        let name = format!(
            "from the start of a commit to its effect with only the database, {RATE} commits/s, {percentile}"
        );
        measured.compare_figures(
            name,
            NATS,
            "ms",
            Goal::AtMost(1.0),
            [(0, figure), (1, figure)],
        )
    };
    ["p50", "p99"].into_iter().enumerate().map(row).collect()
}

fn commits_in(time: Duration) -> usize {
    WARM_UP + time.as_millis() as usize * RATE as usize / 1_000
}
