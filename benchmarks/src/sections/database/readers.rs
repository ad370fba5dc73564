//! Groups that read an outbox and have no handlers, so that only the reading costs something.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{DatabaseBroker, PublishError, Publisher, Subscriber, Subscription};
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::{RATE, commits_in};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::create_accounts;
use crate::sections::end_to_end::wait_for;
use crate::sections::latency::{Times, commit_on_schedule};
use crate::sections::relay::{NoopBroker, reset_positions};

/// The processor time that PostgreSQL needs for readers, each with its own pool as in its own process.
pub(super) async fn cost(bench: &Bench) -> Result<Vec<Comparison>> {
    let mut results = Vec::new();
    let time = bench.time(5_000, 2_000);
    let count = commits_in(time);
    for readers in [1_u8, 5, 20] {
        if bench.is_tiny() && readers != 5 {
            continue;
        }
        let measure = async || {
            let database = bench.server.database("readers").await?;
            let writer = database.as_application("writer").outbox(4).await?;
            let pool = writer.pool();
            create_accounts(pool, 0..i64::try_from(count)?, 1).await?;
            reset_positions(pool).await?;
            let (times, mut tasks, mut groups) = (Times::new(count), JoinSet::new(), Vec::new());
            for reader in 0..readers {
                let outbox = database.as_application("reader").outbox(3).await?;
                let received = NoopBroker::with_aggregates(count, 1);
                let receiver = Arc::new(Both(received.clone(), times.clone()));
                read(&outbox, &format!("reader-{reader}"), receiver, &mut tasks).await?;
                groups.push(received);
            }
            // Until they poll at their lowest rate.
            sleep(bench.time(3_000, 2_000)).await;
            let idle = Usage::start(pool, "reader").await?;
            sleep(time).await;
            let idle = idle.per_second()?;
            let (reading, writing) = (
                Usage::start(pool, "reader").await?,
                Usage::start(pool, "writer").await?,
            );
            commit_on_schedule(&writer, &times, RATE).await?;
            for group in groups {
                wait_for(|| group.published().unsigned_abs(), count as u64).await?;
                group.check(i64::try_from(count)?)?;
            }
            Ok([reading.per_second()?, idle, writing.per_second()?])
        };
        let measured = bench.measure_slow(vec![side("ours", &measure)]).await?;
        for (figure, load, share) in [
            (0, format!("at {RATE} commits/s"), 1.0),
            (1, "without events".to_owned(), 0.1),
        ] {
            let name = format!("processor time of PostgreSQL for {readers} reader(s), {load}");
            let (against, goal) = (
                format!("its time for {RATE} commits/s"),
                Goal::AtMost(f64::from(readers) * share),
            );
            results.push(measured.compare_figures(
                name,
                against,
                "ms/s",
                goal,
                [(0, figure), (0, 2)],
            )?);
        }
    }
    Ok(results)
}

/// Subscribes to all partitions, and adds tasks that pass the messages to `receiver` and acknowledge them.
pub(in crate::sections) async fn read(
    outbox: &Outbox<Postgres>,
    group: &str,
    receiver: Arc<dyn Publisher>,
    tasks: &mut JoinSet<Result<()>>,
) -> Result<()> {
    let broker = DatabaseBroker::new(outbox);
    let subscription = Subscription::new(group, ["bench.deposited"]);
    let partitions = broker.leased_partitions().context("no partitions")?;
    for partition in 0..partitions.get() {
        let mut deliveries = broker
            .subscribe(subscription.of_partition(partition))
            .await?;
        let receiver = Arc::clone(&receiver);
        tasks.spawn(async move {
            while let Some(delivery) = deliveries.next().await? {
                receiver
                    .publish(std::slice::from_ref(&delivery.message))
                    .await;
                delivery.ack().await?;
            }
            bail!("a subscription ended")
        });
    }
    Ok(())
}

/// Counts the messages of a group, and stores their arrival.
struct Both(NoopBroker, Times);

#[async_trait]
impl Publisher for Both {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        self.1.publish(messages).await;
        self.0.publish(messages).await
    }
}

/// The processor time of the server processes of an application.
struct Usage {
    processes: Vec<i32>,
    before: Duration,
    since: Instant,
}

impl Usage {
    async fn start(pool: &PgPool, application: &str) -> Result<Self> {
        let sql = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = $1";
        let processes = sqlx::query_scalar(sql)
            .bind(application)
            .fetch_all(pool)
            .await?;
        Ok(Self {
            before: processor_time(&processes)?,
            processes,
            since: Instant::now(),
        })
    }

    /// Milliseconds per second since the start.
    fn per_second(&self) -> Result<f64> {
        let used = processor_time(&self.processes)?.saturating_sub(self.before);
        Ok(used.div_duration_f64(self.since.elapsed()) * 1_000.0)
    }
}

fn processor_time(processes: &[i32]) -> Result<Duration> {
    let of = |process| {
        let statistics = std::fs::read_to_string(format!("/proc/{process}/schedstat"));
        let statistics =
            statistics.context("this needs Linux, and PostgreSQL on the same machine")?;
        let nanoseconds = statistics.split(' ').next().unwrap_or_default();
        Ok(Duration::from_nanos(nanoseconds.parse()?))
    };
    processes.iter().map(of).sum()
}
