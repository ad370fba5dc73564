pub(super) mod by_hand;

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use sqlx::Postgres;
use sqlx::postgres::{PgPool, PgPoolOptions};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use self::by_hand::{Row, Statements};
use super::relay::NoopBroker;
use crate::domain::{Account, commit_deposits};
use crate::load;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{create_accounts, script};

/// Each worker changes its own accounts, so that workers do not wait for each other's locks.
const ACCOUNTS_PER_WORKER: i64 = 50;

/// How a worker changes an account and stores its events.
#[derive(Debug, Clone, Copy)]
enum Method {
    Ours,
    /// Loads the account first.
    Execute,
    /// Each commit is a new request.
    OursOnce,
    ByHand(Statements),
    OnceByHand,
}

/// Statements by hand with their name and the required ratio.
type ByHand = (&'static str, Statements, f64);

/// What is measured, how our side does it, with how many events, and against what.
const COMPARISONS: [(&str, Method, i64, &[ByHand]); 3] = [
    (
        "commit, one event",
        Method::Ours,
        1,
        &[
            (
                "BEGIN, UPDATE, INSERT, COMMIT",
                Statements::Transaction,
                1.6,
            ),
            ("the best single statement", Statements::Single, 0.9),
        ],
    ),
    (
        "commit, 20 events",
        Method::Ours,
        20,
        &[
            (
                "BEGIN, UPDATE, one multi-row INSERT, COMMIT",
                Statements::Transaction,
                0.95,
            ),
            (
                "one statement with a multi-row INSERT",
                Statements::Single,
                0.95,
            ),
        ],
    ),
    (
        "load, change, commit",
        Method::Execute,
        1,
        &[(
            "by hand, five round trips",
            Statements::TransactionWithLoad,
            1.5,
        )],
    ),
];

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let database = bench.server.database("commit").await?;
    let time = bench.time(1_000, 600);
    let connections = match bench.is_tiny() {
        true => &[2][..],
        false if bench.is_overview => &[8],
        false => &[1, 8, 32],
    };
    let mut results = Vec::new();
    for connections in connections.iter().copied() {
        // By default, sqlx tests a connection each time it leaves the pool.
        for (tests_connections, comparisons) in bench.variants([(true, 3), (false, 1)]) {
            let options = PgPoolOptions::new().test_before_acquire(tests_connections);
            let outbox = &Outbox::new("bench", database.pool_with(connections, options).await?);
            outbox.migrate().await?;
            let plural = if connections == 1 { "" } else { "s" };
            let pool = match tests_connections {
                true => format!("{connections} connection{plural}"),
                false => format!("{connections} connection{plural}, test_before_acquire off"),
            };
            for (what, method, events, others) in COMPARISONS.into_iter().take(comparisons) {
                let mut sides = vec![side("ours", move || round(outbox, method, events, time))];
                let mut goals = Vec::new();
                for (name, statements, goal) in others.iter().copied() {
                    let method = Method::ByHand(statements);
                    sides.push(side(name, move || round(outbox, method, events, time)));
                    goals.push(Goal::AtLeast(goal));
                }
                let measured = bench.measure(sides).await?;
                results.extend(measured.compare(format!("{what}, {pool}"), "commits/s", &goals)?);
            }
            outbox.pool().close().await;
        }
    }
    Ok(results)
}

/// What the key and the answer of a request cost a commit.
pub(crate) async fn once(bench: &Bench) -> Result<Vec<Comparison>> {
    let database = bench.server.database("once").await?;
    let time = bench.time(1_000, 600);
    let connections = match bench.is_tiny() {
        true => &[2][..],
        false => &[1, 8, 32],
    };
    let far = database.one_ms_away()?;
    // The statements by hand notify no relay.
    let variants = [
        (&database, true, ""),
        (&database, false, ", no notifications"),
        (&far, false, ", no notifications, the database is 1 ms away"),
    ];
    let runs = variants.map(|variant| connections.iter().map(move |count| (variant, *count)));
    let mut results = Vec::new();
    for ((database, notify, variant), connections) in runs.into_iter().flatten() {
        let outbox = Outbox::builder("bench", database.pool(connections).await?);
        let outbox = &outbox.notify(notify).build()?;
        outbox.migrate().await?;
        let commit = async |method| {
            script(outbox.pool(), "TRUNCATE outbox_request").await?;
            round(outbox, method, 1, time).await
        };
        let sides = vec![
            side("ours", || commit(Method::OursOnce)),
            side("BEGIN, the key, one statement, COMMIT", || {
                commit(Method::OnceByHand)
            }),
            side("our plain commit", || commit(Method::Ours)),
        ];
        let name = format!("begin_once, {connections} connection(s){variant}");
        let goals = [Goal::AtLeast(0.95), Goal::AtLeast(0.8)];
        results.extend(
            bench
                .measure(sides)
                .await?
                .compare(name, "commits/s", &goals)?,
        );
        outbox.pool().close().await;
    }
    Ok(results)
}

/// What a notification of the relay costs a commit. Without notifications, the relay polls.
pub(crate) async fn wakeup(bench: &Bench) -> Result<Vec<Comparison>> {
    let database = &bench.server.database("wakeup").await?;
    let pool = &database.outbox(32).await?.pool().clone();
    let time = bench.time(1_000, 600);
    let commit = async |notify| {
        let outbox = Outbox::builder("bench", pool.clone())
            .notify(notify)
            .build()?;
        // It shares only the database with the writers, like a relay in another process.
        let relay = Relay::new(database.outbox(4).await?, NoopBroker::default());
        let stop = CancellationToken::new();
        let stopped = stop.clone().cancelled_owned();
        let stop = stop.drop_guard();
        let running = tokio::spawn(async move { relay.run_until(stopped).await });
        let rate = round(&outbox, Method::Ours, 1, time).await?;
        drop(stop);
        running.await?;
        anyhow::Ok(rate)
    };
    let sides = vec![
        side("ours", || commit(true)),
        side("it polls", || commit(false)),
    ];
    let name = "commit, 32 connections, the relay is notified";
    bench
        .measure(sides)
        .await?
        .compare(name, "commits/s", &[Goal::AtLeast(0.9)])
}

/// Commits for some time with as many workers as the pool has connections.
async fn round(
    outbox: &Outbox<Postgres>,
    method: Method,
    events: i64,
    time: Duration,
) -> Result<[f64; 1]> {
    let pool = outbox.pool();
    let workers = i64::from(pool.options().get_max_connections());
    create_accounts(pool, 0..workers * ACCOUNTS_PER_WORKER, 1).await?;
    let workers = (0..workers).map(|worker| {
        let outbox = outbox.clone();
        move |deadline| work(outbox, method, events, worker, deadline)
    });
    let (commits, rate) = load::run(time, workers).await?;
    if matches!(method, Method::OursOnce | Method::OnceByHand) {
        let answers = sqlx::query_scalar("SELECT count(*) FROM outbox_request WHERE answer <> ''");
        let answers: i64 = answers.fetch_one(pool).await?;
        ensure!(
            answers == commits,
            "{commits} commits have {answers} answers"
        );
    }
    check(pool, commits, events).await?;
    Ok([rate])
}

async fn work(
    outbox: Outbox<Postgres>,
    method: Method,
    events: i64,
    worker: i64,
    deadline: Instant,
) -> Result<i64> {
    let first = worker * ACCOUNTS_PER_WORKER;
    let mut accounts = Account::stored(first..first + ACCOUNTS_PER_WORKER);
    let mut rows: Vec<Row> = accounts.iter().map(Row::new).collect();
    let mut commits = 0;
    loop {
        for (account, row) in accounts.iter_mut().zip(&mut rows) {
            if Instant::now() >= deadline {
                return Ok(commits);
            }
            match method {
                Method::Ours => commit_deposits(&outbox, account, events).await?,
                Method::Execute => {
                    outbox
                        .execute(MessageContext::new(), &account.id, Account::deposit)
                        .await?
                }
                Method::OursOnce => deposit_once(&outbox, account).await?,
                Method::OnceByHand => row.commit_once(outbox.pool()).await?,
                Method::ByHand(statements) => row.commit(outbox.pool(), events, statements).await?,
            }
            commits += 1;
        }
    }
}

async fn deposit_once(outbox: &Outbox<Postgres>, account: &mut Account) -> Result<()> {
    let key = IdempotencyKey::new(Uuid::now_v7().to_string())?;
    let request = OnceRequest::new("deposit", "somebody", &key, &account.id)?;
    let Once::New(mut uow) = outbox.begin_once(MessageContext::new(), &request).await? else {
        bail!("the key is not new");
    };
    account.deposit();
    uow.save(account).await?;
    uow.commit(account.balance_cents).await?;
    Ok(())
}

/// Each event added a cent, and the events of each account are stored in order.
async fn check(pool: &PgPool, commits: i64, events: i64) -> Result<()> {
    let cents: i64 = sqlx::query_scalar("SELECT sum(balance_cents)::bigint FROM accounts")
        .fetch_one(pool)
        .await?;
    let (stored, unordered): (i64, i64) = sqlx::query_as(
        "SELECT count(*), count(*) FILTER (WHERE sequence <> place)
         FROM (SELECT sequence, 1 + row_number() OVER (PARTITION BY aggregate_id ORDER BY id) AS place
               FROM outbox_message) AS event",
    )
    .fetch_one(pool)
    .await?;
    let expected = commits * events;
    ensure!(
        (cents, stored, unordered) == (expected, expected, 0),
        "{expected} events expected; {cents} cents and {stored} events are stored, {unordered} out of order"
    );
    Ok(())
}
