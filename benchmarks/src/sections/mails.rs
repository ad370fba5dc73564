//! A backlog of mails, as external calls and as jobs. If the provider answers at once, only the bookkeeping counts.

use std::hint::black_box;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Postgres;
use sqlx::postgres::PgPool;
use tokio::process::Command;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::end_to_end::{CONNECTIONS, drain, start};
use super::relay::{Ids, insert_with};
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::peers;
use crate::postgres::{Database, create_accounts, script};

/// The default `concurrency` of a call.
const WORKERS: usize = 16;
const BY_HAND: &str = "a SKIP LOCKED worker by hand";
/// The settings of the job queue, each with the number of mails that a crash can repeat.
const PEER_SETTINGS: [(&str, &[(&str, &str)]); 3] = [
    (
        "which repeats 16",
        &[("AT_A_TIME", "16"), ("COMPLETE_AT_ONCE", "1")],
    ),
    ("which repeats about 60", &[("AT_A_TIME", "16")]),
    ("which repeats over 500", &[]),
];
/// The milliseconds that a slow provider takes.
const SLOW: u64 = 100;

pub(super) const CREATE_JOBS: &str =
    "CREATE TABLE jobs AS SELECT id, payload::text FROM outbox_message;
    ALTER TABLE jobs ADD PRIMARY KEY (id); ANALYZE jobs";
const NEXT_JOB: &str = "SELECT id, payload FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

static SENT: AtomicI64 = AtomicI64::new(0);
static MILLIS: AtomicU64 = AtomicU64::new(0);

async fn send(event: &Deposited) {
    black_box(event);
    if let millis @ 1.. = MILLIS.load(Ordering::Relaxed) {
        sleep(Duration::from_millis(millis)).await;
    }
    SENT.fetch_add(1, Ordering::Relaxed);
}

#[external_call(name = "bench.mail", on_unknown = repeat, handler(key = "{message_id}"))]
async fn mail(event: &Deposited, _: &Call) -> Result<(), CallError> {
    send(event).await;
    Ok(())
}

#[external_call(name = "bench.mail.64", on_unknown = repeat, concurrency = 64, handler(key = "{message_id}"))]
async fn mail_64(event: &Deposited, _: &Call) -> Result<(), CallError> {
    send(event).await;
    Ok(())
}

#[external_call(name = "bench.mail.wide", on_unknown = repeat, concurrency = 500, handler(key = "{message_id}"))]
async fn wide_mail(event: &Deposited, _: &Call) -> Result<(), CallError> {
    send(event).await;
    Ok(())
}

#[domain_event(version = 1, name = "bench.paid")]
struct Paid {
    receipt: i64,
}

#[external_call(name = "bench.charge", on_unknown = operator)]
async fn charge(event: &Deposited, _: &Call) -> Result<i64, CallError> {
    send(event).await;
    Ok(event.amount_cents)
}

#[idempotent_handler(consumer = "bench.payment", key = "{message_id}", after = charge)]
async fn pay(
    _: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(receipt): Answer<i64>,
) -> Result<(), Error> {
    uow.raise(Paid { receipt })
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.fixed_rows(20_000);
    let (all, url) = (peers::job_queue(bench).await?, &bench.server.url);
    let mut sides = vec![
        side("ours", || ours(bench, "bench.mail", rows)),
        side(BY_HAND, || by_hand(bench, rows)),
    ];
    let mut rows_of_peer = Vec::new();
    if let Some((peer, program)) = &all {
        sides.push(side("ours, 64", || ours(bench, "bench.mail.64", rows)));
        for (how, variables) in PEER_SETTINGS {
            sides.push(side(how, move || {
                let mut command = Command::new(program);
                command.envs(variables.iter().copied());
                peers::run_with(command, "run", peer.clone(), url, rows)
            }));
        }
        let [equal, delayed, best] = PEER_SETTINGS.map(|(how, _)| format!("{peer}, {how}"));
        rows_of_peer.extend([
            ("", equal, Goal::AtLeast(1.5), [(0, 0), (3, 0)]),
            (
                ", concurrency 64",
                delayed.clone(),
                Goal::More,
                [(2, 0), (4, 0)],
            ),
            ("", delayed, Goal::More, [(0, 0), (4, 0)]),
            ("", best, Goal::More, [(0, 0), (5, 0)]),
        ]);
    }
    let (mails, what) = (bench.measure_slow(sides).await?, "send a backlog of mails");
    let mut results = mails.compare(what, "mails/s", &[Goal::AtLeast(1.4)])?;
    for (how, against, goal, figures) in rows_of_peer {
        results.push(mails.compare_figures(
            format!("{what}{how}"),
            against,
            "mails/s",
            goal,
            figures,
        )?);
    }
    let payments = side("ours", || ours(bench, "bench.payment", rows));
    let payments = bench.measure_slow(vec![payments]).await?;
    for (measured, what, most) in [
        (mails, "mail", 0.2),
        (payments, "payment with an event", 0.4),
    ] {
        let what = format!("commits for each {what} under a backlog");
        results.push(measured.figure(what, "commits", Goal::OursAtMost(most), (0, 1))?);
    }
    MILLIS.store(SLOW, Ordering::Relaxed);
    let slow = with_slow_provider(bench).await;
    MILLIS.store(0, Ordering::Relaxed);
    results.extend(slow?);
    Ok(results)
}

async fn with_slow_provider(bench: &Bench) -> Result<Vec<Comparison>> {
    let (few, many) = (bench.rows(800, 800), bench.fixed_rows(20_000));
    let what = format!("send mails that take {SLOW} ms");
    let sides = vec![
        side("ours", || ours(bench, "bench.mail", few)),
        side(BY_HAND, || by_hand(bench, few)),
        side("ours, counted", || statements(bench, few)),
    ];
    let measured = bench.measure_slow(sides).await?;
    let mut results = measured.compare(&what, "mails/s", &[Goal::AtLeast(0.9)])?;
    for (unit, figure) in [("statements", (2, 0)), ("commits", (0, 1))] {
        let what = format!("{unit} for each mail that takes {SLOW} ms");
        results.push(measured.figure(what, unit, Goal::Less, figure)?);
    }
    let sides = vec![side("ours", || ours(bench, "bench.mail.wide", many))];
    let wide = bench.measure_slow(sides).await?;
    // 500 requests at all times would be 5,000 mails per second.
    results.push(wide.figure(
        format!("{what}, concurrency 500"),
        "mails/s",
        Goal::More,
        (0, 0),
    )?);
    Ok(results)
}

/// A new database with one event for each of `rows` aggregates.
async fn backlog(bench: &Bench, rows: i64) -> Result<Database> {
    let database = bench.server.database("mails").await?;
    let pool = database.outbox(1).await?.pool().clone();
    // An app does not start without the tables of all aggregates.
    create_accounts(&pool, 0..0, 0).await?;
    insert_with(&pool, 0, rows, rows, Ids::Ascending).await?;
    script(&pool, "VACUUM ANALYZE outbox_message").await?;
    pool.close().await;
    Ok(database)
}

async fn ours(bench: &Bench, consumer: &'static str, rows: i64) -> Result<[f64; 2]> {
    send_all(&backlog(bench, rows).await?, consumer, rows).await
}

/// The statements for each mail, including those of the app's start.
async fn statements(bench: &Bench, rows: i64) -> Result<[f64; 1]> {
    let (database, count) = backlog(bench, rows).await?.counting_statements()?;
    send_all(&database, "bench.mail", rows).await?;
    Ok([count.load(Ordering::Relaxed) as f64 / rows as f64])
}

/// Returns the messages per second, and the commits for each.
async fn send_all(database: &Database, consumer: &'static str, rows: i64) -> Result<[f64; 2]> {
    let outbox = Outbox::new("bench", database.pool(CONNECTIONS).await?);
    let (pool, broker) = (
        outbox.pool().clone(),
        Arc::new(DatabaseBroker::new(&outbox)),
    );
    let commits = async || {
        sqlx::query_scalar::<_, i64>("SELECT txid_current()")
            .fetch_one(&pool)
            .await
    };
    let before = commits().await?;
    let app = start(outbox, broker, &ConsumerOptions::new(), move |name| {
        name == consumer
    })
    .await?;
    let rate = drain(app, rows).await?;
    let each = (commits().await? - before) as f64 / rows as f64;
    pool.close().await;
    check(rows).map(|()| [rate, each])
}

async fn by_hand(bench: &Bench, rows: i64) -> Result<[f64; 1]> {
    let pool = backlog(bench, rows).await?.pool(CONNECTIONS).await?;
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
    check(rows).map(|()| [rows as f64 / seconds])
}

/// Sends each mail in the transaction that locks its job.
async fn work(pool: PgPool) -> Result<()> {
    loop {
        let mut transaction = pool.begin().await?;
        let job = sqlx::query_as::<_, (i64, String)>(NEXT_JOB);
        let Some((id, payload)) = job.fetch_optional(&mut *transaction).await? else {
            return Ok(());
        };
        send(&serde_json::from_str(&payload)?).await;
        let delete = sqlx::query("DELETE FROM jobs WHERE id = $1").bind(id);
        delete.execute(&mut *transaction).await?;
        transaction.commit().await?;
    }
}

fn check(rows: i64) -> Result<()> {
    let sent = SENT.swap(0, Ordering::Relaxed);
    ensure!(sent == rows, "{sent} mails were sent for {rows} events");
    Ok(())
}
