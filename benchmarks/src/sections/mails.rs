//! A backlog of mails, as external calls and as jobs. The provider answers at once, so only the bookkeeping counts.

use std::hint::black_box;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use anyhow::{Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::PgPool;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::end_to_end::{CONNECTIONS, start, wait_for};
use super::relay::{Ids, insert_with};
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::peers;
use crate::postgres::{create_accounts, script};

const CONSUMER: &str = "bench.mail";
/// The default `concurrency` of a call.
const WORKERS: usize = 16;
/// The job crate with the highest rate in the section `relay`.
const PEER: &str = "graphile_worker ";

const CREATE_JOBS: &str = "CREATE TABLE jobs AS SELECT id, payload::text FROM outbox_message;
    ALTER TABLE jobs ADD PRIMARY KEY (id); ANALYZE jobs";
const NEXT_JOB: &str = "SELECT id, payload FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

static SENT: AtomicI64 = AtomicI64::new(0);

fn send(event: &Deposited) {
    black_box(event);
    SENT.fetch_add(1, Ordering::Relaxed);
}

#[external_call(name = "bench.mail", on_unknown = repeat, handler(key = "{message_id}"))]
async fn mail(event: &Deposited, _: &Call) -> Result<(), CallError> {
    send(event);
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.fixed_rows(3_000);
    let mut sides = vec![
        side("ours", || ours(bench, rows)),
        side("a SKIP LOCKED worker by hand", || by_hand(bench, rows)),
    ];
    if let Some(program) = &bench.peers {
        let all = peers::list(program).await?;
        sides.extend(
            all.into_iter()
                .filter(|peer| peer.starts_with(PEER))
                .map(|peer| {
                    side(peer.clone(), move || {
                        peers::run(program, "run", peer.clone(), &bench.server.url, rows)
                    })
                }),
        );
    }
    let measured = bench.measure_slow(sides).await?;
    measured.compare("send a backlog of mails", "mails/s", &[Goal::More; 2])
}

/// A new database with one event for each of `rows` aggregates.
async fn backlog(bench: &Bench, rows: i64) -> Result<Outbox<sqlx::Postgres>> {
    let outbox = bench
        .server
        .database("mails")
        .await?
        .outbox(CONNECTIONS)
        .await?;
    // An app does not start without the tables of all aggregates.
    create_accounts(outbox.pool(), 0..0, 0).await?;
    insert_with(outbox.pool(), 0, rows, rows, Ids::Ascending).await?;
    script(outbox.pool(), "VACUUM ANALYZE outbox_message").await?;
    Ok(outbox)
}

async fn ours(bench: &Bench, rows: i64) -> Result<[f64; 1]> {
    let outbox = backlog(bench, rows).await?;
    let (pool, broker) = (
        outbox.pool().clone(),
        Arc::new(DatabaseBroker::new(&outbox)),
    );
    let started = Instant::now();
    let app = start(outbox, broker, &ConsumerOptions::new(), |name| {
        name == CONSUMER
    })
    .await?;
    wait_for(|| app.counts().consumers.handled, rows.unsigned_abs()).await?;
    let seconds = started.elapsed().as_secs_f64();
    app.shutdown().await?;
    pool.close().await;
    checked_rate(rows, seconds)
}

async fn by_hand(bench: &Bench, rows: i64) -> Result<[f64; 1]> {
    let pool = backlog(bench, rows).await?.pool().clone();
    script(&pool, CREATE_JOBS).await?;
    let started = Instant::now();
    let workers: JoinSet<_> = (0..WORKERS).map(|_| work(pool.clone())).collect();
    workers
        .join_all()
        .await
        .into_iter()
        .collect::<Result<()>>()?;
    let seconds = started.elapsed().as_secs_f64();
    pool.close().await;
    checked_rate(rows, seconds)
}

/// Sends each mail in the transaction that locks its job.
async fn work(pool: PgPool) -> Result<()> {
    loop {
        let mut transaction = pool.begin().await?;
        let job = sqlx::query_as::<_, (i64, String)>(NEXT_JOB);
        let Some((id, payload)) = job.fetch_optional(&mut *transaction).await? else {
            return Ok(());
        };
        send(&serde_json::from_str(&payload)?);
        let delete = sqlx::query("DELETE FROM jobs WHERE id = $1").bind(id);
        delete.execute(&mut *transaction).await?;
        transaction.commit().await?;
    }
}

fn checked_rate(rows: i64, seconds: f64) -> Result<[f64; 1]> {
    let sent = SENT.swap(0, Ordering::Relaxed);
    ensure!(sent == rows, "{sent} mails were sent for {rows} events");
    Ok([rows as f64 / seconds])
}
