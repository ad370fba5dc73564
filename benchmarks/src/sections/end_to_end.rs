//! The whole way of a backlog: from the outbox through a broker to the committed effect of its handler.

#[cfg(feature = "all-sections")]
mod by_hand;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::Broker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};
use tokio::time::{Instant, sleep};

#[cfg(feature = "all-sections")]
use super::brokers::bare::{self, Work};
#[cfg(feature = "all-sections")]
use super::brokers::{connect, name, urls};
use super::children::Cart;
use super::inbox::{CONSUMER, SLICES, check};
use super::relay::{fill, reset_positions};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, FORGET_CONSUMERS, create_accounts, script};

const AGGREGATES: i64 = 1_000;
/// The size of the pool, and the number of messages that are handled in parallel, on both sides.
pub(super) const CONNECTIONS: u32 = 20;
pub(super) const WORKERS: usize = 15;
/// The number of slices that are handled in parallel.
pub(super) const SLICE_WORKERS: usize = 2;
const BY_HAND: &str = "the bare client and SQL by hand";
/// Maximum time without a handled event.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(60);

#[cfg(feature = "all-sections")]
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.fixed_rows(5_000);
    let near = &bench.server.database("end_to_end").await?;
    let pool = &near.outbox(1).await?.pool().clone();
    create_accounts(pool, 0..AGGREGATES, 0).await?;
    fill(pool, rows, AGGREGATES).await?;
    let far = &near.one_ms_away()?;
    let single = &ConsumerOptions::new().concurrency(WORKERS);
    let mut results = Vec::new();
    for url in urls(bench) {
        let ours = async |database: &Database, consumer: &'static str, options| {
            reset(pool).await?;
            let is_selected = move |name: &str| name == consumer;
            let outbox = database.outbox(CONNECTIONS).await?;
            let app = start(outbox, connect(url)?, options, is_selected).await?;
            let rate = drain(app, rows).await?;
            check(pool, usize::try_from(rows)?).await?;
            Ok([rate])
        };
        let by_hand = async |database| {
            reset(pool).await?;
            let rate = by_hand::drain(database, url, rows).await?;
            check(pool, usize::try_from(rows)?).await?;
            Ok([rate])
        };
        let slices = &ConsumerOptions::new().concurrency(SLICE_WORKERS);
        let mut sides = vec![
            side("ours", || ours(near, CONSUMER, single)),
            side("ours, with slices", || ours(near, SLICES, slices)),
            side(BY_HAND, || by_hand(near)),
            side("ours, far", || ours(far, CONSUMER, single)),
            side("ours, far, with slices", || ours(far, SLICES, slices)),
            side("by hand, far", || by_hand(far)),
            side("bare client", || {
                bare::run(url, rows, AGGREGATES, Work::Both)
            }),
        ];
        if bench.is_overview {
            sides.truncate(3);
        }
        let count = sides.len();
        let measured = match bench.is_overview {
            true => bench.measure_slow(sides).await?,
            false => bench.measure(sides).await?,
        };
        let way = format!(
            "from the outbox through {} to the committed effect",
            name(url)
        );
        for (detail, against, goal, ours, theirs) in [
            ("", "the bare client without SQL", 0.05, 0, 6),
            ("", BY_HAND, 1.2, 0, 2),
            (", with slices", BY_HAND, 1.2, 1, 2),
            (", the database is 1 ms away", BY_HAND, 1.2, 3, 5),
            (
                ", with slices, the database is 1 ms away",
                BY_HAND,
                1.2,
                4,
                5,
            ),
        ] {
            if theirs >= count {
                continue;
            }
            let (name, goal) = (format!("{way}{detail}"), Goal::AtLeast(goal));
            let figures = [(ours, 0), (theirs, 0)];
            results.push(measured.compare_figures(name, against, "events/s", goal, figures)?);
        }
    }
    Ok(results)
}

/// Undoes all effects, and lets the next relay start at the first event.
pub(super) async fn reset(pool: &PgPool) -> Result<()> {
    let undo = "TRUNCATE inbox_message; UPDATE accounts SET balance_cents = 0, version = 0";
    script(pool, undo).await?;
    script(pool, FORGET_CONSUMERS).await?;
    script(pool, "VACUUM accounts").await?;
    reset_positions(pool).await
}

/// Starts an app with a relay and some consumers.
pub(super) async fn start(
    outbox: Outbox<Postgres>,
    broker: Arc<dyn Broker>,
    options: &ConsumerOptions,
    is_selected: impl Fn(&str) -> bool + Send + Sync + 'static,
) -> Result<RunningApp> {
    let app = App::new(outbox)
        .broker(broker)
        .consumer_options(options.clone())
        .select_consumers(is_selected)
        .without_table_check::<Cart>();
    Ok(app.start().await?)
}

/// Waits for this number of effects, and stops the app. Returns the effects per second.
pub(super) async fn drain(app: RunningApp, effects: i64) -> Result<f64> {
    let handled = || app.counts().consumers.handled;
    let rate = rate(handled, 1, effects.unsigned_abs()).await?;
    let counts = app.counts().consumers;
    ensure!(counts.failed_attempts == 0, "attempts failed: {counts:?}");
    app.shutdown().await?;
    Ok(rate)
}

/// How much `count` grows per second between two values. The time before the first one is for connecting.
pub(super) async fn rate(count: impl Fn() -> u64, from: u64, to: u64) -> Result<f64> {
    wait_for(&count, from).await?;
    // A batch may have passed `from`.
    let (from, started) = (count().min(to - 1), Instant::now());
    wait_for(&count, to).await?;
    Ok((to - from) as f64 / started.elapsed().as_secs_f64())
}

pub(super) async fn wait_for(count: impl Fn() -> u64, least: u64) -> Result<()> {
    let mut last = (count(), Instant::now());
    while last.0 < least {
        sleep(Duration::from_millis(2)).await;
        let now = count();
        if now != last.0 {
            last = (now, Instant::now());
        }
        ensure!(
            last.1.elapsed() < PROGRESS_TIMEOUT,
            "no progress for {PROGRESS_TIMEOUT:?} after {now} of {least} events"
        );
    }
    Ok(())
}
