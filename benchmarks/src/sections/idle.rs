//! The statements that an instance with `DatabaseBroker`, one consumer and default options runs without events.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use anyhow::{Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use tokio::time::{Instant, sleep};

use super::end_to_end::{drain, start};
use super::inbox::{CONSUMER, check};
use super::relay::{Ids, insert_with};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{DEFAULT_POOL, create_accounts};

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let sides = vec![side("ours", || statements(bench))];
    let measured = bench.measure_slow(sides).await?;
    Ok(vec![measured.figure(
        "statements of an idle instance",
        "statements/s",
        Goal::Less,
        (0, 0),
    )?])
}

/// Returns the statements per second.
async fn statements(bench: &Bench) -> Result<[f64; 1]> {
    let database = bench.server.database("idle").await?;
    let pool = &database.outbox(1).await?.pool().clone();
    create_accounts(pool, 0..1, 0).await?;
    let (counted, statements) = database.counting_statements()?;
    let outbox = counted.outbox(DEFAULT_POOL).await?;
    let broker = Arc::new(DatabaseBroker::new(&outbox));
    let is_selected = |name: &str| name == CONSUMER;
    let app = start(outbox.clone(), broker, &ConsumerOptions::new(), is_selected).await?;
    app.started().await;
    // Until it polls at its lowest rate.
    sleep(bench.time(10_000, 10_000)).await;
    let (before, started) = (statements.load(Ordering::Relaxed), Instant::now());
    ensure!(before > 0, "the statements of the start were not counted");
    sleep(bench.time(30_000, 30_000)).await;
    let count = statements.load(Ordering::Relaxed) - before;
    let rate = count as f64 / started.elapsed().as_secs_f64();
    // An instance that has stopped working would be cheap too.
    insert_with(pool, 0, 1, 1, Ids::Ascending).await?;
    drain(app, 1).await?;
    check(pool, 1).await?;
    outbox.pool().close().await;
    Ok([rate])
}
