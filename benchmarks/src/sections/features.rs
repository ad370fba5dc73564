//! Each feature of the manual at a usual size and at ten times that, on each database.
//!
//! Each figure is the time of one item or one call, so a ratio above 1 shows a cost that grows faster than the work.

mod databases;
mod history;
mod jobs;
mod workflows;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use tokio::time::{Instant, sleep};

pub(crate) use self::databases::Database;
use super::children::Cart;
use super::memory::memory;
use crate::measure::{Bench, Comparison, Goal, side};

/// What one feature has measured, in milliseconds.
type Figures = Vec<(&'static str, f64)>;

#[derive(Debug, Clone, Copy)]
pub(crate) enum Feature {
    Commands,
    Sagas,
    Schedules,
    Jobs,
    Queue,
    Tenants,
    RateLimit,
    History,
}

impl Feature {
    pub(crate) const ALL: [Self; 8] = [
        Self::Commands,
        Self::Sagas,
        Self::Schedules,
        Self::Jobs,
        Self::Queue,
        Self::Tenants,
        Self::RateLimit,
        Self::History,
    ];

    async fn run<DB: Database>(self, bench: &Bench, size: u64) -> Result<Figures> {
        let (pool, _folder) = DB::create(bench).await?;
        let mut outbox = Outbox::builder("bench", pool);
        if matches!(self, Self::Tenants) {
            outbox = outbox.tenants(outbox_runtime::Tenants::header(jobs::TENANT));
        }
        let outbox = &outbox.build()?;
        DB::script(outbox.pool(), crate::domain::CREATE_ACCOUNTS).await?;
        outbox.migrate().await?;
        let figures = match self {
            Self::Commands => workflows::commands(outbox, size).await,
            Self::Sagas => workflows::sagas(outbox, size).await,
            Self::Schedules => workflows::schedules(outbox, size).await,
            Self::Jobs => jobs::owned(outbox, size).await,
            Self::Queue => jobs::queue(outbox, size).await,
            Self::Tenants => jobs::tenants(outbox, size).await,
            Self::RateLimit => jobs::rate_limit(outbox, size).await,
            Self::History => history::run(outbox, size).await,
        };
        outbox.pool().close().await;
        figures
    }

    pub(crate) async fn compare<DB: Database>(self, bench: &Bench) -> Result<Vec<Comparison>> {
        let (large, goal) = match self {
            // Some of its calls read ten times as many rows, up to their limits.
            Self::History => (bench.rows(50_000, 20_000), Goal::AtMost(10.0)),
            _ => (bench.rows(5_000, 2_000), Goal::AtMost(2.0)),
        };
        let labels = std::cell::RefCell::new(Vec::new());
        let round = async |size: i64| {
            // It resets the peak of the memory.
            std::fs::write("/proc/self/clear_refs", "5")?;
            let figures = Box::pin(self.run::<DB>(bench, size.unsigned_abs())).await?;
            let (names, mut figures): (_, Vec<_>) = figures.into_iter().unzip();
            labels.replace(names);
            figures.push(memory("VmHWM:")? / 1_024.0);
            Ok(figures)
        };
        let (large_side, usual) = ("ten times", (large / 10).to_string());
        let sides = vec![
            side(large_side, || round(large)),
            side(&usual, || round(large / 10)),
        ];
        let measured = bench.measure_slow(sides).await?;
        let peak = format!("peak memory of {self:?}");
        let times = labels.take().into_iter().map(|label| (label, "ms"));
        let compare = |(index, (label, unit))| {
            let what = format!("{}, {label}, of {large}", DB::SHOWN);
            let figures = [(0, index), (1, index)];
            measured.compare_figures(what, format!("of {usual}"), unit, goal, figures)
        };
        let rows = times.chain([(&*peak, "MiB")]);
        rows.enumerate().map(compare).collect()
    }
}

pub(crate) async fn run<DB: Database>(bench: &Bench) -> Result<Vec<Comparison>> {
    let mut results = Vec::new();
    for feature in Feature::ALL {
        results.extend(feature.compare::<DB>(bench).await?);
    }
    Ok(results)
}

/// An app with `DatabaseBroker` and default options.
fn app<DB: Database>(outbox: &Outbox<DB>) -> App<DB> {
    let broker = Arc::new(DatabaseBroker::new(outbox));
    let app = App::new(outbox.clone()).broker(broker);
    app.without_table_check::<Cart>()
}

async fn worker<DB: Database>(outbox: &Outbox<DB>, consumer: &'static str) -> Result<RunningApp> {
    let app = app(outbox).select_consumers(move |name| name == consumer);
    let app = app.start().await?;
    app.started().await;
    Ok(app)
}

/// Stops an app, none of whose attempts may have failed.
async fn stop(app: RunningApp) -> Result<()> {
    let counts = app.counts().consumers;
    ensure!(counts.failed_attempts == 0, "attempts failed: {counts:?}");
    Ok(app.shutdown().await?)
}

/// The milliseconds that `work` takes for each of its items.
async fn each(items: u64, work: impl Future<Output = Result<()>>) -> Result<f64> {
    let started = Instant::now();
    work.await?;
    Ok(started.elapsed().as_secs_f64() * 1_000.0 / items as f64)
}

/// The milliseconds of a call that only reads: the median of three.
async fn median(call: impl AsyncFn() -> Result<()>) -> Result<f64> {
    let mut times = [0.0; 3];
    for time in &mut times {
        *time = each(1, call()).await?;
    }
    times.sort_by(f64::total_cmp);
    Ok(times[1])
}

/// Waits until `count` has reached `least`. The time limit is that of the round.
async fn until(least: u64, count: impl AsyncFn() -> Result<u64>) -> Result<()> {
    while count().await? < least {
        sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}

/// Raises events in one transaction.
async fn raise<DB: Database, E: DomainEvent>(
    outbox: &Outbox<DB>,
    mut events: impl Iterator<Item = E>,
) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    events.try_for_each(|event| uow.raise(event))?;
    Ok(uow.commit().await?)
}
