use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use sqlx::postgres::{PgListener, PgPool, Postgres};
use tokio::task::JoinSet;
use tokio::time::{Instant, interval, sleep};
use tokio_util::sync::CancellationToken;

use super::commit::by_hand::{Row, Statements};
use super::relay::{read_page, wait_for_owners};
use crate::domain::Account;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, create_accounts};

/// How many commits are started per second.
const RATE: u32 = 200;
/// The first commits don't count. They wait for the start of the relay or the reader, and for new connections.
pub(super) const WARM_UP: usize = 100;
/// How long the last one may take to arrive.
const TIMEOUT: Duration = Duration::from_secs(10);

const BY_HAND: &str = "commit, NOTIFY and SELECT by hand";

/// The time from a commit to its publication at a steady rate, compared with the same work by hand.
///
/// Each commit starts on schedule, even if earlier ones have not returned. Waiting for a connection
/// counts.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let count = WARM_UP + bench.time(5_000, 2_000).as_millis() as usize * RATE as usize / 1_000;
    let database = &bench.server.database("latency").await?;
    let pool = &database.outbox(4).await?.pool().clone();
    let sides = vec![
        side("relay in another process", || {
            commits(database, pool, count, false)
        }),
        side("relay in the same process", || {
            commits(database, pool, count, true)
        }),
        side(BY_HAND, || by_hand(database, pool, count)),
    ];
    let measured = bench.measure(sides).await?;
    let mut results = Vec::new();
    for (figure, (percentile, goal)) in [("p50", 1.0), ("p99", 1.5)].into_iter().enumerate() {
        for (side, relay) in ["another process", "the same process"]
            .into_iter()
            .enumerate()
        {
            let name = format!(
                "from the start of a commit to its publication, {RATE} commits/s, relay in {relay}, {percentile}"
            );
            let (goal, figures) = (Goal::AtMost(goal), [(side, figure), (2, figure)]);
            results.push(measured.compare_figures(name, BY_HAND, "ms", goal, figures)?);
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
    let stop = stop.drop_guard();
    let running = tokio::spawn(async move { relay.run_until(stopped).await });
    wait_for_owners(pool, 1).await?;
    commit_on_schedule(&outbox, &times, RATE).await?;
    drop(stop);
    running.await?;
    times.percentiles(WARM_UP)
}

/// Deposits to each account of `times`, and waits until all events have arrived.
pub(super) async fn commit_on_schedule(
    outbox: &Outbox<Postgres>,
    times: &Times,
    per_second: u32,
) -> Result<()> {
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
    times.run(Duration::from_secs(1) / per_second, commit).await
}

/// Commits with one statement that also notifies. The reader selects the rows behind the last id, and so it would miss
/// an event that commits late. Therefore it starts at the first id that it has not seen.
async fn by_hand(database: &Database, pool: &PgPool, count: usize) -> Result<[f64; 4]> {
    create_accounts(pool, 0..i64::try_from(count)?, 1).await?;
    let times = Times::new(count);
    let reader = database.pool(2).await?;
    let mut listener = PgListener::connect_with(&reader).await?;
    listener.listen("by_hand").await?;
    let mut connection = reader.acquire().await?;
    let last = "SELECT nextval(pg_get_serial_sequence('outbox_message', 'id'))";
    let mut last: i64 = sqlx::query_scalar(last).fetch_one(pool).await?;
    let (received, end) = (times.clone(), last + i64::try_from(count)?);
    let reading = tokio::spawn(async move {
        while last < end {
            listener.recv().await?;
            for (id, _, _, _, _, account, ..) in read_page(&mut connection, last).await? {
                received.arrive(&account.unwrap_or_default());
                last += i64::from(id == last + 1);
            }
        }
        anyhow::Ok(())
    });
    let commit = |index: usize| {
        let (pool, times) = (pool.clone(), times.clone());
        async move {
            let account = Account::new(i64::try_from(index)?, AggregateRoot::at_version(1));
            let mut row = Row::new(&account);
            times.start(index);
            row.commit(&pool, 1, Statements::SingleWithNotify).await?;
            times.end(index);
            Ok(())
        }
    };
    times.run(Duration::from_secs(1) / RATE, commit).await?;
    reading.await??;
    times.percentiles(WARM_UP)
}

/// When each statement started, when it returned, and when its event arrived.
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
    pub(super) fn arrive(&self, index: &str) {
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
    /// statements, without the first ones.
    pub(super) fn percentiles(&self, skipped: usize) -> Result<[f64; 4]> {
        let percentile = |from: usize, part: f64| {
            let delay = |times: &[OnceLock<Instant>; 3]| {
                let delay = times
                    .get(2)?
                    .get()?
                    .duration_since(*times.get(from)?.get()?);
                Some(delay.as_secs_f64() * 1_000.0)
            };
            let mut delays: Vec<f64> = self.0.iter().skip(skipped).filter_map(delay).collect();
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
