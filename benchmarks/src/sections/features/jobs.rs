//! Jobs with their lists, queues, tenants and rate limits.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::app::RunningApp;
use outbox_runtime::jobs::JobState;
use outbox_runtime::prelude::*;
use tokio::time::sleep;

use super::{Database, Figures, each, median, raise, stop, until, worker};

pub(super) const TENANT: &str = "tenant";
const OWNER: &str = "somebody";
const PAGE: usize = 10;

/// While it is set, no job of a queue ends, so that all of them are parked.
static IS_HELD: AtomicBool = AtomicBool::new(false);

#[domain_event(version = 1, name = "bench.export-wanted")]
pub(super) struct ExportWanted {}

#[domain_event(version = 1, name = "bench.sync-wanted")]
struct SyncWanted {
    customer: u64,
}

#[domain_event(version = 1, name = "bench.newsletter-due")]
struct NewsletterDue {}

#[job(name = "bench.export", timeout = "10m")]
async fn export(_: &ExportWanted) -> Result<()> {
    pass().await
}

#[job(name = "bench.sync", timeout = "10m", queue(per = "{event.customer}"))]
async fn sync(_: &SyncWanted) -> Result<()> {
    pass().await
}

#[external_call(name = "bench.newsletter", on_unknown = repeat, rate_limit = "20/s", handler)]
async fn newsletter(_: &NewsletterDue) -> Result<(), CallError> {
    Ok(())
}

async fn pass() -> Result<()> {
    while IS_HELD.load(Ordering::Relaxed) {
        sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}

async fn handled(app: &RunningApp, jobs: u64) -> Result<()> {
    until(jobs, async || Ok(app.counts().consumers.handled)).await
}

/// The jobs of one owner: half of them run, and the others are cancelled.
pub(super) async fn owned<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let half = size / 2;
    let enqueue = async || {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        for _ in 0..half {
            uow.enqueue::<export>(OWNER, ExportWanted {}).await?;
        }
        Ok(uow.commit().await?)
    };
    let app = worker(outbox, "bench.export").await?;
    let enqueued = each(half, enqueue()).await?;
    let run = each(half, handled(&app, half)).await?;
    stop(app).await?;
    enqueue().await?;

    let jobs = &outbox.jobs::<export>(MessageContext::new(), OWNER)?;
    let page = async |states| {
        let found = jobs.list(states, None, PAGE).await?.len();
        ensure!(found == PAGE, "a page has {found} jobs");
        Ok(())
    };
    let count = async || {
        let counts = jobs.count().await?;
        let expected = [(JobState::Waiting, half), (JobState::Done, half)];
        ensure!(counts == expected.into(), "the counts are {counts:?}");
        Ok(())
    };
    let cancel = async {
        let cancelled = jobs.cancel_all().await?;
        ensure!(cancelled == half, "{cancelled} of {half} are cancelled");
        Ok(())
    };
    Ok(vec![
        ("enqueue a job", enqueued),
        ("run a job", run),
        (
            "a page of active jobs",
            median(async || page(JobState::ACTIVE).await).await?,
        ),
        (
            "a page of all jobs",
            median(async || page(&[]).await).await?,
        ),
        ("count a job", median(count).await? / size as f64),
        ("cancel a job", each(half, cancel).await?),
    ])
}

/// The time to park a job, and the time of a start while at least half of them wait.
async fn park_and_start(
    app: RunningApp,
    size: u64,
    add: impl Future<Output = Result<()>>,
) -> Result<(f64, f64)> {
    IS_HELD.store(true, Ordering::Relaxed);
    add.await?;
    let parked = until(size, async || Ok(app.counts().consumers.parked));
    let parked = each(size, parked).await;
    IS_HELD.store(false, Ordering::Relaxed);
    let starts = (size / 2).min(500);
    let started = each(starts, handled(&app, starts)).await?;
    stop(app).await?;
    Ok((parked?, started))
}

pub(super) async fn queue<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let app = worker(outbox, "bench.sync").await?;
    let jobs = (0..size).map(|job| SyncWanted { customer: job % 10 });
    let (parked, started) = park_and_start(app, size, raise(outbox, jobs)).await?;
    Ok(vec![
        ("park a queued job", parked),
        ("start a queued job", started),
    ])
}

/// Each tenant has ten jobs.
pub(super) async fn tenants<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let app = worker(outbox, "bench.export").await?;
    let add = async {
        let mut uow = outbox
            .begin(MessageContext::new().header(TENANT, "0"))
            .await?;
        for job in 0..size {
            uow.raise_for_tenant(&(job / 10).to_string(), ExportWanted {})?;
        }
        Ok(uow.commit().await?)
    };
    let (parked, started) = park_and_start(app, size, add).await?;
    Ok(vec![
        ("park a tenant's job", parked),
        ("start a tenant's job", started),
    ])
}

pub(super) async fn rate_limit<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    let app = worker(outbox, "bench.newsletter").await?;
    raise(outbox, (0..size).map(|_| NewsletterDue {})).await?;
    let sent = || app.counts().consumers.handled;
    let turns = "SELECT count(*) FROM inbox_rate_turn AS turn JOIN outbox_parked_message AS parked ON parked.id = turn.parked_id";
    let placed = async || {
        // Counting reads all turns, which would slow the worker. So it begins when all mails are parked, and has pauses.
        let is_near = app.counts().consumers.parked + sent() >= size;
        sleep(Duration::from_millis(size / 50)).await;
        Ok(if is_near {
            DB::count(outbox.pool(), turns).await? + sent()
        } else {
            0
        })
    };
    let time = each(size, until(size, placed)).await?;
    stop(app).await?;
    Ok(vec![("give a mail its turn under a rate limit", time)])
}
