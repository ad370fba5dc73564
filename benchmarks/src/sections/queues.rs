//! How long one customer's job waits beside the backlog of another, and what a limit in all workers costs.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Postgres;
use tokio::time::{Instant, sleep};

use super::end_to_end::{rate, start, wait_for};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{DEFAULT_POOL, Database, create_accounts};

/// The milliseconds that an import takes.
const DURATION: u64 = 100;
/// The milliseconds that a newcomer may wait beyond the duration of one import.
const MARGIN: u64 = 100;
/// The customer with the backlog.
const LARGE: u64 = 0;

const PARKED: &str = "SELECT count(*) FROM outbox_parked_message";
const UNPARKED: &str = "SELECT (SELECT count(*) FROM outbox_message)
    - (SELECT count(*) FROM outbox_parked_message) - (SELECT count(*) FROM inbox_message)";

/// When the import of each newcomer has started.
static NEWCOMERS: Mutex<Vec<Instant>> = Mutex::new(Vec::new());
/// The number of empty jobs that have started.
static STARTS: AtomicU64 = AtomicU64::new(0);

#[domain_event(version = 1, name = "bench.requested")]
struct Requested {
    customer: u64,
}

#[job(name = "bench.queue.import", queue(per = "{event.customer}"))]
async fn import(event: &Requested) -> Result<()> {
    if event.customer != LARGE {
        newcomers().push(Instant::now());
    }
    sleep(Duration::from_millis(DURATION)).await;
    Ok(())
}

#[job(name = "bench.queue.limited", queue(total = 10))]
async fn limited(_: &Requested) -> Result<()> {
    STARTS.fetch_add(1, Ordering::Relaxed);
    Ok(())
}

#[job(name = "bench.queue.unlimited")]
async fn unlimited(_: &Requested) -> Result<()> {
    STARTS.fetch_add(1, Ordering::Relaxed);
    Ok(())
}

fn newcomers() -> MutexGuard<'static, Vec<Instant>> {
    NEWCOMERS.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let mut results = beside_backlog(bench).await?;
    let (one, without) = ("one worker", "the same without a `total`");
    let sides = vec![
        side(one, || starts(bench, "bench.queue.limited", 1)),
        side("three workers", || starts(bench, "bench.queue.limited", 3)),
        side(without, || starts(bench, "bench.queue.unlimited", 1)),
    ];
    let rates = bench.measure_slow(sides).await?;
    for (workers, against, ours, theirs) in [(one, without, 0, 2), ("three workers", one, 1, 0)] {
        let what = format!("start empty jobs with a `total`, {workers}");
        let figures = [(ours, 0), (theirs, 0)];
        results.push(rates.compare_figures(what, against, "starts/s", Goal::More, figures)?);
    }
    Ok(results)
}

async fn database(bench: &Bench) -> Result<(Database, Outbox<Postgres>)> {
    let database = bench.server.database("queues").await?;
    let outbox = database.outbox(DEFAULT_POOL).await?;
    // An app does not start without the tables of all aggregates.
    create_accounts(outbox.pool(), 0..0, 0).await?;
    Ok((database, outbox))
}

async fn worker(outbox: &Outbox<Postgres>, job: &'static str) -> Result<RunningApp> {
    let (broker, options) = (
        Arc::new(DatabaseBroker::new(outbox)),
        ConsumerOptions::new(),
    );
    let app = start(outbox.clone(), broker, &options, move |name| name == job).await?;
    app.started().await;
    Ok(app)
}

async fn stop(app: RunningApp, outbox: &Outbox<Postgres>) -> Result<()> {
    let counts = app.counts().consumers;
    ensure!(counts.failed_attempts == 0, "attempts failed: {counts:?}");
    app.shutdown().await?;
    outbox.pool().close().await;
    Ok(())
}

/// Adds jobs of the large customer in one transaction.
async fn add_jobs(outbox: &Outbox<Postgres>, jobs: i64) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    (0..jobs).try_for_each(|_| uow.raise(Requested { customer: LARGE }))?;
    Ok(uow.commit().await?)
}

async fn number(outbox: &Outbox<Postgres>, sql: &'static str) -> Result<i64> {
    Ok(sqlx::query_scalar(sql).fetch_one(outbox.pool()).await?)
}

/// All rounds use one backlog, because parking it takes longer than a round.
async fn beside_backlog(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(100_000, 10_000);
    let (_, outbox) = database(bench).await?;
    let app = worker(&outbox, "bench.queue.import").await?;
    let ours = side("ours", || delays(bench, &outbox, rows));
    let measured = bench.measure_slow(vec![ours]).await?;
    stop(app, &outbox).await?;
    let goal = Goal::OursAtMost((DURATION + MARGIN) as f64);
    let compare = |(index, kind): (usize, &str)| {
        let what = format!(
            "{kind} delay of a job beside {rows} of another customer, each of {DURATION} ms"
        );
        measured.figure(what, "ms", goal, (0, index))
    };
    [(0, "median"), (1, "worst")]
        .into_iter()
        .map(compare)
        .collect()
}

/// The median and the worst delay of some newcomers, in milliseconds.
async fn delays(bench: &Bench, outbox: &Outbox<Postgres>, rows: i64) -> Result<[f64; 2]> {
    add_jobs(outbox, rows - number(outbox, PARKED).await?).await?;
    // A job takes its turn only after the earlier events are parked.
    while number(outbox, UNPARKED).await? > 0 {
        sleep(Duration::from_millis(200)).await;
    }
    let mut delays = Vec::new();
    for customer in 1..=if bench.is_tiny() { 3 } else { 40 } {
        // With a fixed pause, each newcomer would arrive at the same point of the running jobs.
        sleep(Duration::from_millis(customer * 37 % DURATION)).await;
        delays.push(delay_of(outbox, customer).await?.as_secs_f64() * 1_000.0);
    }
    let left = number(outbox, PARKED).await?;
    ensure!(
        left > rows / 2 || bench.is_tiny(),
        "only {left} of {rows} jobs were left in the backlog"
    );
    delays.sort_by(f64::total_cmp);
    let figures = delays.get(delays.len() / 2).zip(delays.last());
    let (&median, &worst) = figures.context("no newcomers")?;
    Ok([median, worst])
}

/// The time from the start of a job's commit to the start of its function.
async fn delay_of(outbox: &Outbox<Postgres>, customer: u64) -> Result<Duration> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.enqueue::<import>(customer, Requested { customer })
        .await?;
    let begun = Instant::now();
    uow.commit().await?;
    wait_for(|| newcomers().len() as u64, 1).await?;
    let starts = std::mem::take(&mut *newcomers());
    ensure!(
        starts.len() == 1,
        "a job has started {} times",
        starts.len()
    );
    Ok(*starts.first().context("no start")? - begun)
}

/// The starts per second. Each worker is an app with its own pool.
async fn starts(bench: &Bench, job: &'static str, workers: usize) -> Result<[f64; 1]> {
    let rows = bench.rows(2_000, 500);
    let (database, producer) = database(bench).await?;
    let mut apps = Vec::new();
    for _ in 0..workers {
        let outbox = database.outbox(DEFAULT_POOL).await?;
        apps.push((worker(&outbox, job).await?, outbox));
    }
    let jobs = rows.unsigned_abs();
    let started = rate(|| STARTS.load(Ordering::Relaxed), 1, jobs);
    let ((), per_second) = tokio::try_join!(add_jobs(&producer, rows), started)?;
    let handled = || {
        apps.iter()
            .map(|(app, _)| app.counts().consumers.handled)
            .sum::<u64>()
    };
    wait_for(handled, jobs).await?;
    for (app, outbox) in apps {
        stop(app, &outbox).await?;
    }
    producer.pool().close().await;
    let started = STARTS.swap(0, Ordering::Relaxed);
    ensure!(started == jobs, "{started} starts for {jobs} jobs");
    Ok([per_second])
}
