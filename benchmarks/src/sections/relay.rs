mod by_hand;

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::{Relay, RelayOptions};
use sqlx::postgres::PgPool;
use sqlx::{Connection as _, Executor as _, Postgres};
use tokio::time::{Instant, sleep};

pub(crate) use self::by_hand::{Columns, read_page};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::peers;
use crate::postgres::script;

/// The number of aggregates that have raised the events of a backlog.
pub(crate) const AGGREGATES: i64 = 10_000;

/// Publishes a backlog, compared with loops by hand, other crates and a backlog of another size.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(500_000, 100_000);
    let outbox = &bench.server.database("relay").await?.outbox(4).await?;
    bench.progress.set_message(format!("inserting {rows} rows"));
    fill(outbox.pool(), rows, AGGREGATES).await?;
    let mut sides = vec![
        side("ours", || drain(outbox, rows)),
        side("plain SELECT", || by_hand::select(outbox.pool(), rows)),
        side("SKIP LOCKED, DELETE", || {
            by_hand::skip_locked(outbox.pool(), rows, "DELETE FROM queue WHERE id = ANY($1)")
        }),
    ];
    if !bench.is_overview {
        sides.push(side("SKIP LOCKED, UPDATE of a status", || {
            let mark = "UPDATE queue SET status = 1 WHERE id = ANY($1)";
            by_hand::skip_locked(outbox.pool(), rows, mark)
        }));
    }
    let goals = [Goal::Limit(0.72), Goal::AtLeast(3.0), Goal::AtLeast(3.0)];
    let measured = bench.measure(sides).await?;
    let mut results = measured.compare(format!("relay, drain {rows} rows"), "rows/s", &goals)?;
    if bench.is_overview {
        return Ok(results);
    }

    if let Some(program) = &bench.peers {
        // They need so much time for each message that a smaller backlog shows their speed as well.
        let rows = bench.rows(50_000, 10_000);
        fill(outbox.pool(), rows, AGGREGATES).await?;
        let mut sides = vec![side("ours", || drain(outbox, rows))];
        for peer in peers::list(program).await? {
            let name = peer.clone();
            sides.push(side(name, move || {
                peers::run(program, "run", peer.clone(), &bench.server.url, rows)
            }));
        }
        let goals = vec![Goal::AtLeast(2.0); sides.len() - 1];
        let measured = bench.measure_slow(sides).await?;
        results.extend(measured.compare(format!("relay, drain {rows} rows"), "rows/s", &goals)?);
    }

    let (large_rows, small_rows) = (bench.rows(5_000_000, 300_000), bench.rows(100_000, 50_000));
    let large = &bench
        .server
        .database("relay_large")
        .await?
        .outbox(4)
        .await?;
    bench
        .progress
        .set_message(format!("inserting {large_rows} rows"));
    fill(large.pool(), large_rows, AGGREGATES).await?;
    fill(outbox.pool(), small_rows, AGGREGATES).await?;
    let sides = vec![
        side("ours", || drain(large, large_rows)),
        side(format!("one of {small_rows}"), || drain(outbox, small_rows)),
    ];
    let measured = bench.measure(sides).await?;
    let name = format!("relay, a backlog of {large_rows} rows");
    results.extend(measured.compare(name, "rows/s", &[Goal::AtLeast(0.95)])?);
    // Frees several GB for the next sections.
    script(large.pool(), "TRUNCATE outbox_message").await?;
    Ok(results)
}

/// Publishes the backlog to a broker that does nothing.
async fn drain(outbox: &Outbox<Postgres>, rows: i64) -> Result<[f64; 1]> {
    reset_positions(outbox.pool()).await?;
    let broker = NoopBroker::default();
    let rate = publish(outbox, broker.clone(), rows).await?;
    broker.check(rows)?;
    Ok([rate])
}

/// Runs a relay until it has published all rows and stored its positions. Returns the rows per second.
pub(crate) async fn publish<DB: Backend>(
    outbox: &Outbox<DB>,
    broker: impl Publisher + 'static,
    rows: i64,
) -> Result<f64> {
    let relay = Relay::new(outbox.clone(), broker);
    let started = Instant::now();
    // A graceful shutdown stores the positions.
    let published = async {
        while relay.counts().published < rows.unsigned_abs() {
            sleep(Duration::from_millis(1)).await;
        }
    };
    relay.run_until(published).await;
    let counts = relay.counts();
    ensure!(counts.parked == 0, "{} messages were parked", counts.parked);
    Ok(rows as f64 / started.elapsed().as_secs_f64())
}

/// Four relays compared with one. The backlog appears after they have divided the shards.
pub(crate) async fn instances(bench: &Bench) -> Result<Vec<Comparison>> {
    const RELAYS: u8 = 4;
    let rows = bench.rows(300_000, 100_000);
    let run = async |count: u8| {
        let database = bench.server.database("instances").await?;
        let writer = database.outbox(2).await?;
        // Shorter than the defaults, so that the relays soon divide the shards and find the backlog.
        let lease = Duration::from_secs(if bench.is_tiny() { 1 } else { 3 });
        let poll = Duration::from_millis(10);
        let options = RelayOptions::default()
            .lease(lease)
            .poll_interval(poll, poll);
        let mut relays = Vec::new();
        for _ in 0..count {
            let broker = NoopBroker::default();
            let relay = Relay::new(database.outbox(4).await?, broker.clone());
            let relay = Arc::new(relay.with_options(options.clone())?);
            relays.push((broker, relay));
        }
        let published = || {
            relays
                .iter()
                .map(|(_, relay)| relay.counts().published)
                .sum::<u64>()
        };
        let mut running = tokio::task::JoinSet::new();
        for (_, relay) in &relays {
            let relay = Arc::clone(relay);
            running.spawn(async move { relay.run_until(std::future::pending()).await });
        }
        wait_for_owners(writer.pool(), count).await?;
        insert(writer.pool(), 0, rows, AGGREGATES).await?;
        let started = Instant::now();
        while published() < rows.unsigned_abs() {
            sleep(Duration::from_millis(1)).await;
        }
        let rate = rows as f64 / started.elapsed().as_secs_f64();
        running.shutdown().await;
        let mut fewest = u64::MAX;
        for (broker, relay) in &relays {
            ensure!(
                broker.unordered() == 0,
                "{} messages were out of order",
                broker.unordered()
            );
            fewest = fewest.min(relay.counts().published);
        }
        anyhow::Ok([rate, fewest as f64, rows as f64 / f64::from(count)])
    };
    let sides = vec![side("four relays", || run(RELAYS)), side("one", || run(1))];
    let measured = bench.measure(sides).await?;
    let name = format!("{RELAYS} relays in total, {rows} rows");
    let mut results = measured.compare(name, "rows/s", &[Goal::AtLeast(1.0)])?;
    let name = format!("the relay of {RELAYS} that published the fewest rows");
    let goal = Goal::AtLeast(0.8);
    results.push(measured.compare_figures(
        name,
        "an equal share",
        "rows",
        goal,
        [(0, 1), (0, 2)],
    )?);
    Ok(results)
}

/// Waits until this number of relays have equal shares of the shards.
pub(crate) async fn wait_for_owners(pool: &PgPool, relays: u8) -> Result<()> {
    let sql = "SELECT count(*) = $1 AND min(shards) = 64 / $1
               FROM (SELECT count(*) AS shards FROM outbox_shard WHERE owner IS NOT NULL GROUP BY owner) AS owner";
    let divided = async {
        while !sqlx::query_scalar::<_, Option<bool>>(sql)
            .bind(i64::from(relays))
            .fetch_one(pool)
            .await?
            .unwrap_or(false)
        {
            sleep(Duration::from_millis(20)).await;
        }
        anyhow::Ok(())
    };
    tokio::time::timeout(Duration::from_secs(30), divided).await?
}

/// Whether the relay becomes slower while an old snapshot keeps PostgreSQL from removing old versions of
/// the rows that the relay updates.
pub(crate) async fn snapshot(bench: &Bench) -> Result<Vec<Comparison>> {
    /// Rows of a statement, and how many rows the relay may be behind.
    const ROWS: i64 = 1_000;
    const BEHIND: i64 = 20_000;
    let time = bench.time(20_000, 5_000);
    let run = async |holds_snapshot| {
        let database = bench.server.database("snapshot").await?;
        let outbox = database.outbox(6).await?;
        let mut other = outbox.pool().acquire().await?.detach();
        if holds_snapshot {
            other
                .execute("BEGIN ISOLATION LEVEL REPEATABLE READ")
                .await?;
            other
                .execute("SELECT max(position) FROM outbox_shard")
                .await?;
        }
        let broker = NoopBroker::default();
        let relay = Relay::new(outbox.clone(), broker.clone());
        let (started, mut rows) = (Instant::now(), 0);
        let (stop, stopped) = tokio::sync::oneshot::channel();
        let write = async {
            while started.elapsed() < time || broker.published() < rows {
                if started.elapsed() < time && rows - broker.published() < BEHIND {
                    insert(outbox.pool(), rows, ROWS, AGGREGATES).await?;
                    rows += ROWS;
                } else {
                    sleep(Duration::from_millis(1)).await;
                }
            }
            let _running = stop.send(());
            anyhow::Ok(())
        };
        let stopped = async { drop(stopped.await) };
        let (written, ()) = tokio::join!(write, relay.run_until(stopped));
        written?;
        let rate = rows as f64 / started.elapsed().as_secs_f64();
        broker.check(rows)?;
        other.close().await?;
        anyhow::Ok([rate])
    };
    let sides = vec![side("ours", || run(true)), side("without", || run(false))];
    let name = format!("relay under load, a snapshot held for {time:?}");
    bench
        .measure_slow(sides)
        .await?
        .compare(name, "rows/s", &[Goal::AtLeast(0.95)])
}

/// Makes the next relay start at the first event.
pub(crate) async fn reset_positions(pool: &PgPool) -> Result<()> {
    let reset = "UPDATE outbox_shard SET position = 0, owner = NULL;
                 TRUNCATE outbox_journal, outbox_start, outbox_subscription, outbox_broker; DELETE FROM outbox_lease";
    script(pool, reset).await?;
    script(pool, "VACUUM outbox_shard").await?;
    script(pool, "CHECKPOINT").await
}

/// Replaces all events by new ones with payloads of 300 bytes.
pub(crate) async fn fill(pool: &PgPool, rows: i64, aggregates: i64) -> Result<()> {
    script(pool, "TRUNCATE outbox_message RESTART IDENTITY").await?;
    insert(pool, 0, rows, aggregates).await?;
    script(pool, "VACUUM ANALYZE outbox_message").await
}

/// Inserts events behind the first ones, in one statement.
pub(super) async fn insert(pool: &PgPool, first: i64, rows: i64, aggregates: i64) -> Result<()> {
    insert_with(pool, first, rows, aggregates, Ids::Random).await
}

/// The message ids and correlation ids of a backlog.
#[derive(PartialEq, Eq)]
pub(super) enum Ids {
    Random,
    /// Like those of the runtime.
    Ascending,
}

pub(super) async fn insert_with(
    pool: impl sqlx::PgExecutor<'_>,
    first: i64,
    rows: i64,
    aggregates: i64,
    ids: Ids,
) -> Result<()> {
    let insert = "INSERT INTO outbox_message (
            shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
            payload, correlation_id, producer
        )
        SELECT
            (n % $2) % 64, coalesce(id, gen_random_uuid()), 'bench.deposited', 1, 'Account', (n % $2)::text, n / $2 + 1,
            ('{\"account_id\":' || n % $2 || ',\"amount_cents\":1,\"note\":\"' || repeat('x', 250) || '\"}')::json,
            coalesce(id, gen_random_uuid())::text, 'bench'
        FROM generate_series($3, $3 + $1 - 1) AS n,
            LATERAL (SELECT CASE WHEN $4 THEN '01980000-0000-7000-8000-' || lpad(n::text, 12, '0') END::uuid) AS own (id)";
    let insert = sqlx::query(insert)
        .bind(rows)
        .bind(aggregates)
        .bind(first)
        .bind(ids == Ids::Ascending);
    insert.execute(pool).await?;
    Ok(())
}

/// A broker that confirms everything at once, and checks the order of each aggregate's events.
#[derive(Clone)]
pub(crate) struct NoopBroker(Arc<Received>);

struct Received {
    messages: AtomicI64,
    unordered: AtomicI64,
    /// The last sequence of each aggregate.
    last: Vec<AtomicI64>,
}

impl Default for NoopBroker {
    fn default() -> Self {
        Self::with_aggregates(AGGREGATES.unsigned_abs() as usize, 0)
    }
}

impl NoopBroker {
    /// Expects the events that follow `sequence`.
    pub(super) fn with_aggregates(aggregates: usize, sequence: i64) -> Self {
        Self(Arc::new(Received {
            messages: AtomicI64::new(0),
            unordered: AtomicI64::new(0),
            last: (0..aggregates).map(|_| AtomicI64::new(sequence)).collect(),
        }))
    }

    pub(crate) fn published(&self) -> i64 {
        self.0.messages.load(Ordering::Relaxed)
    }

    fn unordered(&self) -> i64 {
        self.0.unordered.load(Ordering::Relaxed)
    }

    /// Fails unless exactly this number of messages was published, each aggregate's in order.
    pub(crate) fn check(&self, messages: i64) -> Result<()> {
        let (published, unordered) = (self.published(), self.unordered());
        ensure!(
            (published, unordered) == (messages, 0),
            "{published} of {messages} messages were published, {unordered} out of order"
        );
        Ok(())
    }
}

#[async_trait]
impl Publisher for NoopBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        for message in messages {
            let is_next = message
                .metadata
                .aggregate
                .as_ref()
                .is_some_and(|aggregate| {
                    let last = aggregate.aggregate_id.parse().ok();
                    let last = last.and_then(|index: usize| self.0.last.get(index));
                    let before = last.map(|last| last.swap(aggregate.sequence, Ordering::Relaxed));
                    before == Some(aggregate.sequence - 1)
                });
            self.0
                .unordered
                .fetch_add((!is_next).into(), Ordering::Relaxed);
        }
        let count = i64::try_from(messages.len()).unwrap_or(i64::MAX);
        self.0.messages.fetch_add(count, Ordering::Relaxed);
        messages.iter().map(|_| Ok(())).collect()
    }
}
