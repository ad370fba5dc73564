mod by_hand;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use outbox_runtime::Message;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::ConnectOptions as _;
use sqlx::mysql::{MySql, MySqlConnectOptions, MySqlPool, MySqlPoolOptions};
use tokio::time::Instant;

use super::inbox::{ACCOUNTS, handle, messages};
use super::memory;
use super::relay::{AGGREGATES, NoopBroker, publish};
use super::sqlite::RESET_POSITIONS;
use crate::domain::{Account, CREATE_ACCOUNTS, Deposited, commit_deposits};
use crate::load;
use crate::measure::{Bench, Comparison, Goal, side};

const CONSUMER: &str = "bench.on-mysql";
const DATABASE: &str = "outbox_bench_mysql";
const WORKERS: u8 = 8;
const ACCOUNTS_PER_WRITER: i64 = 50;

#[idempotent_handler(consumer = "bench.on-mysql", key = "{message_id}")]
async fn deposit(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, MySql>) -> Result<()> {
    by_hand::deposit(uow.connection().await?, &event.metadata, &event).await
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let (outbox, goal) = (&new_outbox().await?, [Goal::AtLeast(0.85)]);
    let time = bench.time(3_000, 1_000);
    let sides = vec![
        side("ours", || commit(outbox, time, false)),
        side("BEGIN, UPDATE, INSERT, COMMIT", || {
            commit(outbox, time, true)
        }),
    ];
    let name = format!("MySQL, commit, {WORKERS} writers");
    let mut results = bench
        .measure(sides)
        .await?
        .compare(name, "commits/s", &goal)?;

    let messages = &messages(bench.rows(5_000, 2_000));
    let sides = vec![
        side("ours", || handle_all(outbox, messages, false)),
        side("BEGIN, INSERT IGNORE, UPDATE, COMMIT", || {
            handle_all(outbox, messages, true)
        }),
    ];
    let name = format!("MySQL, handle, {WORKERS} in parallel");
    results.extend(
        bench
            .measure(sides)
            .await?
            .compare(name, "messages/s", &goal)?,
    );
    outbox.pool().close().await;

    let (outbox, rows) = (&new_outbox().await?, bench.rows(300_000, 50_000));
    bench.progress.set_message(format!("inserting {rows} rows"));
    let insert = sqlx::query(include_str!("mysql/backlog.sql")).bind(AGGREGATES);
    insert.bind(rows).bind(rows).execute(outbox.pool()).await?;
    script(outbox.pool(), "ANALYZE TABLE outbox_message").await?;
    let sides = vec![
        side("ours", || drain(outbox, rows)),
        side("SKIP LOCKED, DELETE", || {
            by_hand::skip_locked(outbox.pool(), rows)
        }),
    ];
    let (name, goal) = (format!("MySQL, drain {rows} rows"), [Goal::AtLeast(2.0)]);
    results.extend(bench.measure(sides).await?.compare(name, "rows/s", &goal)?);
    let measure = async || {
        script(outbox.pool(), RESET_POSITIONS).await?;
        memory::in_process(bench, &format!("{DATABASE} {rows} 10 mysql")).await
    };
    let name = format!("MySQL, memory of a relay, {rows} rows to a slow broker");
    results.push(memory::compare(bench, name, side("ours", &measure)).await?);
    outbox.pool().close().await;
    Ok(results)
}

fn server_options() -> Result<MySqlConnectOptions> {
    let url = std::env::var("OUTBOX_TEST_MYSQL_URL");
    let url = url.context("set OUTBOX_TEST_MYSQL_URL to a MySQL or MariaDB server")?;
    url.parse().context("invalid MySQL URL")
}

/// Replaces the database of this section.
async fn new_outbox() -> Result<Outbox<MySql>> {
    new_pool(1).await?.close().await;
    connect(DATABASE).await
}

/// An empty database.
pub(super) async fn new_pool(connections: u32) -> Result<MySqlPool> {
    let server = MySqlPool::connect_with(server_options()?).await?;
    let replace = format!("DROP DATABASE IF EXISTS {DATABASE}; CREATE DATABASE {DATABASE}");
    sqlx::raw_sql(sqlx::AssertSqlSafe(replace))
        .execute(&server)
        .await?;
    server.close().await;
    pool(DATABASE, connections).await
}

async fn pool(database: &str, connections: u32) -> Result<MySqlPool> {
    let options = server_options()?
        .database(database)
        .disable_statement_logging();
    let pool = MySqlPoolOptions::new()
        .min_connections(connections)
        .max_connections(connections);
    Ok(pool.connect_with(options).await?)
}

pub(super) async fn connect(database: &str) -> Result<Outbox<MySql>> {
    // One connection more than handlers, for the other tasks of a consumer.
    let outbox = Outbox::new("bench", pool(database, u32::from(WORKERS) + 1).await?);
    outbox.migrate().await?;
    Ok(outbox)
}

async fn commit(outbox: &Outbox<MySql>, time: Duration, is_by_hand: bool) -> Result<[f64; 1]> {
    create_accounts(outbox.pool(), 1).await?;
    let writers = (0..i64::from(WORKERS)).map(|writer| {
        let (outbox, first) = (outbox.clone(), writer * ACCOUNTS_PER_WRITER);
        let accounts = Account::stored(first..first + ACCOUNTS_PER_WRITER);
        move |deadline: Instant| write(outbox, accounts, deadline, is_by_hand)
    });
    let (commits, rate) = load::run(time, writers).await?;
    check(outbox.pool(), commits, 0).await?;
    Ok([rate])
}

/// Commits one event at a time, for the accounts in turn. Returns the number of commits.
async fn write(
    outbox: Outbox<MySql>,
    mut accounts: Vec<Account>,
    deadline: Instant,
    is_by_hand: bool,
) -> Result<i64> {
    let mut commits = 0_i64;
    loop {
        for account in &mut accounts {
            let version = 1 + commits / ACCOUNTS_PER_WRITER;
            match is_by_hand {
                true => by_hand::commit(outbox.pool(), account, version).await?,
                false => commit_deposits(&outbox, account, 1).await?,
            }
            commits += 1;
            if Instant::now() >= deadline {
                return Ok(commits);
            }
        }
    }
}

async fn handle_all(
    outbox: &Outbox<MySql>,
    messages: &Arc<[Message]>,
    is_by_hand: bool,
) -> Result<[f64; 1]> {
    create_accounts(outbox.pool(), 0).await?;
    let workers = usize::from(WORKERS);
    let options = ConsumerOptions::new().concurrency(workers);
    let seconds = match is_by_hand {
        true => by_hand::handle(outbox.pool(), workers, messages).await?,
        false => handle(outbox, CONSUMER, &options, messages).await?,
    };
    check(outbox.pool(), 0, i64::try_from(messages.len())?).await?;
    Ok([messages.len() as f64 / seconds])
}

/// Publishes the backlog to a broker that does nothing.
async fn drain(outbox: &Outbox<MySql>, rows: i64) -> Result<[f64; 1]> {
    script(outbox.pool(), RESET_POSITIONS).await?;
    let broker = NoopBroker::default();
    let rate = publish(outbox, broker.clone(), rows).await?;
    broker.check(rows)?;
    Ok([rate])
}

/// Each commit stored an event, each message an inbox row, and both added one cent.
async fn check(pool: &MySqlPool, commits: i64, messages: i64) -> Result<()> {
    let sql = "SELECT (SELECT count(*) FROM outbox_message), (SELECT count(*) FROM inbox_message),
                   CAST(sum(balance_cents) AS SIGNED) FROM accounts";
    let found: (i64, i64, i64) = sqlx::query_as(sql).fetch_one(pool).await?;
    let expected = (commits, messages, commits + messages);
    ensure!(
        found == expected,
        "events, inbox rows and cents are {found:?}, not {expected:?}"
    );
    Ok(())
}

/// Creates accounts with this version, and removes all events and messages.
async fn create_accounts(pool: &MySqlPool, version: i64) -> Result<()> {
    let drop = "DROP TABLE IF EXISTS accounts; TRUNCATE outbox_message; TRUNCATE inbox_message";
    script(pool, drop).await?;
    script(pool, CREATE_ACCOUNTS).await?;
    let insert = sqlx::query(include_str!("mysql/accounts.sql"));
    insert.bind(version).bind(ACCOUNTS).execute(pool).await?;
    Ok(())
}

async fn script(pool: &MySqlPool, sql: &'static str) -> Result<()> {
    sqlx::raw_sql(sql).execute(pool).await?;
    Ok(())
}
