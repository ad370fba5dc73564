//! A running relay finds a large import, of which PostgreSQL's statistics know nothing.

use std::time::Duration;

use anyhow::Result;
use outbox_runtime::relay::{Relay, RelayOptions};
use sqlx::Executor as _;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::end_to_end::wait_for;
use super::relay::{AGGREGATES, Ids, NoopBroker, insert_with, wait_for_owners};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::script;

const ANALYZE: &str = "ANALYZE outbox_message";
const ANALYZED: &str = "the same after ANALYZE";
/// The events before the import.
const FIRST: i64 = 10;

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(300_000, 100_000);
    let sides = vec![
        side(ANALYZED, || drain(bench, rows, "", ANALYZE)),
        side("no statistics", || drain(bench, rows, "", "")),
        side("old statistics", || drain(bench, rows, ANALYZE, "")),
    ];
    let measured = bench.measure_slow(sides).await?;
    let row = |(side, table)| {
        let name = format!("relay, an import into a table {table}");
        measured.compare_figures(
            name,
            ANALYZED,
            "rows/s",
            Goal::AtLeast(0.9),
            [(side, 0), (0, 0)],
        )
    };
    [
        (1, "without statistics"),
        (2, "with statistics of ten rows"),
    ]
    .into_iter()
    .map(row)
    .collect()
}

/// `before` and `after` are statements around the import.
async fn drain(
    bench: &Bench,
    rows: i64,
    before: &'static str,
    after: &'static str,
) -> Result<[f64; 1]> {
    let outbox = bench.server.database("import").await?.outbox(4).await?;
    let (pool, broker, poll) = (
        outbox.pool(),
        NoopBroker::default(),
        Duration::from_millis(10),
    );
    script(
        pool,
        "ALTER TABLE outbox_message SET (autovacuum_enabled = false)",
    )
    .await?;
    insert_with(pool, 0, FIRST, AGGREGATES, Ids::Ascending).await?;
    script(pool, before).await?;
    let relay = Relay::new(outbox.clone(), broker.clone())
        .with_options(RelayOptions::default().poll_interval(poll, poll))?;
    let stop = CancellationToken::new();
    let (stopped, stop) = (stop.clone().cancelled_owned(), stop.drop_guard());
    let running = tokio::spawn(async move { relay.run_until(stopped).await });
    wait_for_owners(pool, 1).await?;
    // Its connections keep the plans of these polls.
    sleep(poll * 50).await;
    let mut import = pool.begin().await?;
    insert_with(&mut *import, FIRST, rows, AGGREGATES, Ids::Ascending).await?;
    import.execute(after).await?;
    import.commit().await?;
    let started = Instant::now();
    wait_for(
        || broker.published().unsigned_abs(),
        (FIRST + rows).unsigned_abs(),
    )
    .await?;
    let seconds = started.elapsed().as_secs_f64();
    drop(stop);
    running.await?;
    broker.check(FIRST + rows)?;
    Ok([rows as f64 / seconds])
}
