use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use sqlx::postgres::{PgListener, PgPool};
use tokio::task::JoinSet;
use tokio::time::{Instant, interval, sleep};
use tokio_util::sync::CancellationToken;

use super::relay::wait_for_owners;
use crate::domain::Account;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, create_accounts};

/// How many commits or notifications are started per second.
const RATE: u32 = 200;
/// How long the last one may take to arrive.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The time from a commit to its publication at a steady rate, compared with a bare NOTIFY.
///
/// Each commit starts on schedule, even if earlier ones have not returned. Waiting for a connection
/// counts.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let count = bench.time(5_000, 1_000).as_millis() as usize * RATE as usize / 1_000;
    let database = &bench.server.database("latency").await?;
    let pool = &database.outbox(4).await?.pool().clone();
    let sides = vec![
        side("relay in another process", || {
            commits(database, pool, count, false)
        }),
        side("relay in the same process", || {
            commits(database, pool, count, true)
        }),
        side("a bare NOTIFY and LISTEN", || notifications(pool, count)),
    ];
    let measured = bench.measure(sides).await?;
    let mut results = Vec::new();
    for (percentile, name) in ["p50", "p99"].into_iter().enumerate() {
        for (start, first) in [("the start", 0), ("the end", 2)] {
            for (side, relay, goal) in [(0, "another process", 2.0), (1, "the same process", 0.5)] {
                let name = format!(
                    "from {start} of a commit to its publication, {RATE} commits/s, relay in {relay}, {name}"
                );
                let figures = [(side, first + percentile), (2, percentile)];
                let against = "a bare NOTIFY and LISTEN";
                let goal = Goal::AtMost(goal);
                results.push(measured.compare_figures(name, against, "ms", goal, figures)?);
            }
        }
    }
    Ok(results)
}

/// Commits one event for each account.
async fn commits(database: &Database, pool: &PgPool, count: usize, same: bool) -> Result<[f64; 4]> {
    create_accounts(pool, 0..i64::try_from(count)?, 1).await?;
    let times = Times::new(count);
    let outbox = Outbox::new("bench", pool.clone());
    // With its own outbox, the relay shares only the database, as in another process.
    let relay_outbox = match same {
        true => outbox.clone(),
        false => database.outbox(4).await?,
    };
    let relay = Relay::new(relay_outbox, times.clone());
    let stop = CancellationToken::new();
    let stopped = stop.clone().cancelled_owned();
    let running = tokio::spawn(async move { relay.run_until(stopped).await });
    wait_for_owners(pool, 1).await?;
    let commit = |index| {
        let (outbox, times) = (outbox.clone(), times.clone());
        async move {
            let id = i64::try_from(index)?;
            let mut account = Account::new(id, AggregateRoot::at_version(1));
            let mut uow = outbox.begin(MessageContext::new()).await?;
            account.deposit();
            uow.save(&mut account).await?;
            times.start(index);
            uow.commit().await?;
            times.end(index);
            Ok(())
        }
    };
    times.run(Duration::from_secs(1) / RATE, commit).await?;
    stop.cancel();
    running.await?;
    times.percentiles()
}

/// Sends notifications from one connection to another.
async fn notifications(pool: &PgPool, count: usize) -> Result<[f64; 4]> {
    let times = Times::new(count);
    let mut listener = PgListener::connect_with(pool).await?;
    listener.listen("bare").await?;
    let received = times.clone();
    let listening = tokio::spawn(async move {
        for _ in 0..count {
            received.arrive(listener.recv().await?.payload());
        }
        anyhow::Ok(())
    });
    let notify = |index: usize| {
        let (pool, times) = (pool.clone(), times.clone());
        async move {
            let notify = sqlx::query("SELECT pg_notify('bare', $1)").bind(index.to_string());
            times.start(index);
            notify.execute(&pool).await?;
            times.end(index);
            Ok(())
        }
    };
    times.run(Duration::from_secs(1) / RATE, notify).await?;
    listening.await??;
    times.percentiles()
}

/// When each statement started, when it returned, and when its event or notification arrived.
#[derive(Clone)]
pub(super) struct Times(Arc<[[OnceLock<Instant>; 3]]>);

impl Times {
    pub(super) fn new(count: usize) -> Self {
        Self((0..count.max(1)).map(|_| Default::default()).collect())
    }

    pub(super) fn start(&self, index: usize) {
        self.set(index, |[start, ..]| start);
    }

    pub(super) fn end(&self, index: usize) {
        self.set(index, |[_, end, _]| end);
    }

    /// Stores the arrival for an index as text.
    fn arrive(&self, index: &str) {
        if let Ok(index) = index.parse() {
            self.set(index, |[.., arrival]| arrival);
        }
    }

    fn set(&self, index: usize, which: fn(&[OnceLock<Instant>; 3]) -> &OnceLock<Instant>) {
        if let Some(times) = self.0.get(index) {
            which(times).get_or_init(Instant::now);
        }
    }

    /// Starts each statement on schedule, and waits until everything has arrived.
    pub(super) async fn run<F>(&self, pause: Duration, statement: impl Fn(usize) -> F) -> Result<()>
    where
        F: Future<Output = Result<()>> + Send + 'static,
    {
        let mut schedule = interval(pause);
        let mut running = JoinSet::new();
        for index in 0..self.0.len() {
            schedule.tick().await;
            running.spawn(statement(index));
        }
        while let Some(result) = running.join_next().await {
            result??;
        }
        let started = Instant::now();
        while self.0.iter().any(|[.., arrival]| arrival.get().is_none()) {
            ensure!(
                started.elapsed() < TIMEOUT,
                "some events did not arrive within {TIMEOUT:?}"
            );
            sleep(Duration::from_millis(1)).await;
        }
        Ok(())
    }

    /// The median and the 99th percentile in milliseconds, from the start and from the end of the
    /// statements.
    pub(super) fn percentiles(&self) -> Result<[f64; 4]> {
        let percentile = |from: usize, part: f64| {
            let delay = |times: &[OnceLock<Instant>; 3]| {
                let delay = times
                    .get(2)?
                    .get()?
                    .duration_since(*times.get(from)?.get()?);
                Some(delay.as_secs_f64() * 1_000.0)
            };
            let mut delays: Vec<f64> = self.0.iter().filter_map(delay).collect();
            delays.sort_by(f64::total_cmp);
            let rank = (delays.len() as f64 * part).ceil() as usize;
            delays
                .get(rank.max(1) - 1)
                .copied()
                .context("nothing has arrived")
        };
        Ok([
            percentile(0, 0.5)?,
            percentile(0, 0.99)?,
            percentile(1, 0.5)?,
            percentile(1, 0.99)?,
        ])
    }
}

#[async_trait]
impl Publisher for Times {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        for message in messages {
            if let Some(aggregate) = &message.metadata.aggregate {
                self.arrive(&aggregate.aggregate_id);
            }
        }
        messages.iter().map(|_| Ok(())).collect()
    }
}
