use anyhow::{Result, ensure};
use outbox_runtime::Message;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Sqlite;
use sqlx::sqlite::{
    SqliteConnectOptions, SqliteJournalMode, SqlitePool, SqlitePoolOptions, SqliteSynchronous,
};
use tempfile::TempDir;
use tokio::time::Instant;
use uuid::Uuid;

use super::inbox::{ACCOUNTS, INSERT as INSERT_INBOX, UPDATE, handle, messages};
use super::relay::{AGGREGATES, Columns, NoopBroker, publish};
use crate::domain::{Account, CREATE_ACCOUNTS, Deposited, NOTE, commit_deposits};
use crate::measure::{Bench, Comparison, Goal, side};

const CONSUMER: &str = "bench.on-sqlite";
/// Makes the next relay start at the first event.
pub(super) const RESET_POSITIONS: &str = "UPDATE outbox_shard SET position = 0, owner = NULL;
                 DELETE FROM outbox_journal; DELETE FROM outbox_lease";

#[idempotent_handler(consumer = "bench.on-sqlite", key = "{message_id}")]
async fn deposit(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    let sequence = event
        .metadata
        .aggregate
        .as_ref()
        .map(|aggregate| aggregate.sequence);
    let update = sqlx::query(UPDATE).bind(event.amount_cents).bind(sequence);
    let update = update.bind(event.account_id.as_inner());
    let updated = update
        .execute(uow.connection().await?)
        .await?
        .rows_affected();
    ensure!(updated == 1, "not the next message of its account");
    Ok(())
}

/// An empty database, which lasts as long as its folder.
pub(super) async fn new_pool() -> Result<(SqlitePool, TempDir)> {
    // Not in the folder for temporary files, which may be in memory.
    let folder = TempDir::with_prefix_in("outbox-bench-", std::env::current_dir()?)?;
    let options = SqliteConnectOptions::new()
        .filename(folder.path().join("bench.db"))
        .create_if_missing(true)
        .journal_mode(SqliteJournalMode::Wal)
        .synchronous(SqliteSynchronous::Full);
    let pool = SqlitePoolOptions::new()
        .max_connections(8)
        .connect_with(options)
        .await?;
    Ok((pool, folder))
}

/// SQLite has one writer at a time, so all sides have one worker.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let (pool, _folder) = new_pool().await?;
    let outbox = &Outbox::new("bench", pool);
    outbox.migrate().await?;

    let commits = bench.fixed_rows(3_000);
    let sides = vec![
        side("ours", || commit(outbox, commits, false)),
        side("BEGIN IMMEDIATE, UPDATE, INSERT, COMMIT", || {
            commit(outbox, commits, true)
        }),
    ];
    let measured = bench.measure(sides).await?;
    let mut results = measured.compare("SQLite, commit", "commits/s", &[Goal::AtLeast(1.0)])?;

    if !bench.is_overview {
        let rows = bench.rows(300_000, 50_000);
        bench.progress.set_message(format!("inserting {rows} rows"));
        fill(outbox.pool(), rows).await?;
        let sides = vec![
            side("ours", || drain(outbox, rows)),
            side("plain SELECT", || select(outbox.pool(), rows)),
        ];
        let name = format!("SQLite, drain {rows} rows");
        results.extend(bench.measure(sides).await?.compare(
            name,
            "rows/s",
            &[Goal::AtLeast(0.7)],
        )?);
    }

    let messages = &messages(bench.fixed_rows(3_000));
    let sides = vec![
        side("ours", async || {
            create_accounts(outbox.pool(), 0, ACCOUNTS, 0).await?;
            let seconds = handle(outbox, CONSUMER, &ConsumerOptions::new(), messages).await?;
            check_accounts(outbox.pool(), messages.len()).await?;
            Ok([messages.len() as f64 / seconds])
        }),
        side(
            "BEGIN IMMEDIATE, INSERT ON CONFLICT, UPDATE, COMMIT",
            || handle_by_hand(outbox.pool(), messages),
        ),
    ];
    let measured = bench.measure(sides).await?;
    results.extend(measured.compare("SQLite, handle", "messages/s", &[Goal::AtLeast(1.0)])?);
    outbox.pool().close().await;
    Ok(results)
}

/// Commits one event at a time, for 50 accounts in turn.
async fn commit(outbox: &Outbox<Sqlite>, commits: i64, by_hand: bool) -> Result<[f64; 1]> {
    let pool = outbox.pool();
    create_accounts(pool, 0, 50, 1).await?;
    let mut accounts = Account::stored(0..50);
    let started = Instant::now();
    for number in 0..commits {
        let version = 1 + number / 50;
        accounts.rotate_left(1);
        let Some(account) = accounts.last_mut() else {
            continue;
        };
        match by_hand {
            true => commit_by_hand(pool, account, version).await?,
            false => commit_deposits(outbox, account, 1).await?,
        }
    }
    let seconds = started.elapsed().as_secs_f64();
    check_accounts(pool, usize::try_from(commits)?).await?;
    let sql = "SELECT count(*) FROM outbox_message";
    let events: i64 = sqlx::query_scalar(sql).fetch_one(pool).await?;
    ensure!(events == commits, "{events} of {commits} events are stored");
    Ok([commits as f64 / seconds])
}

/// Changes an account that has this version.
async fn commit_by_hand(pool: &SqlitePool, account: &mut Account, version: i64) -> Result<()> {
    account.balance_cents += 1;
    let payload = serde_json::to_string(&Deposited {
        account_id: account.id.clone(),
        amount_cents: 1,
        note: NOTE.to_owned(),
    })?;
    let mut transaction = pool.begin_with("BEGIN IMMEDIATE").await?;
    let update = "UPDATE accounts SET balance_cents = $1, owner = $2, version = $3
                  WHERE id = $4 AND version = $5";
    let update = sqlx::query(update)
        .bind(account.balance_cents)
        .bind(&account.owner);
    let update = update
        .bind(version + 1)
        .bind(account.id.as_inner())
        .bind(version);
    let updated = update.execute(&mut *transaction).await?.rows_affected();
    ensure!(updated == 1, "version conflict");
    let id = Uuid::now_v7();
    let insert =
        "INSERT INTO outbox_message (shard, message_id, event_type, schema_version, aggregate_type,
                      aggregate_id, sequence, payload, correlation_id, producer)
                  VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)";
    sqlx::query(insert)
        .bind(7_i16)
        .bind(id)
        .bind("bench.deposited")
        .bind(1_i32)
        .bind("Account")
        .bind(account.id.to_string())
        .bind(version + 1)
        .bind(payload)
        .bind(id.to_string())
        .bind("bench")
        .execute(&mut *transaction)
        .await?;
    Ok(transaction.commit().await?)
}

/// Publishes the backlog to a broker that does nothing.
async fn drain(outbox: &Outbox<Sqlite>, rows: i64) -> Result<[f64; 1]> {
    script(outbox.pool(), RESET_POSITIONS).await?;
    let broker = NoopBroker::default();
    let rate = publish(outbox, broker.clone(), rows).await?;
    broker.check(rows)?;
    Ok([rate])
}

/// The upper limit: reads all events and does nothing with them.
async fn select(pool: &SqlitePool, rows: i64) -> Result<[f64; 1]> {
    // As many rows as our relay reads.
    let page =
        "SELECT id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
                    correlation_id, causation_id, producer, occurred_at, payload
                FROM outbox_message WHERE id > $1 ORDER BY id LIMIT 800";
    let mut connection = pool.acquire().await?;
    let started = Instant::now();
    let (mut last, mut read) = (0, 0);
    loop {
        let select = sqlx::query_as(page).bind(last);
        let page: Vec<Columns<i64>> = select.fetch_all(&mut *connection).await?;
        let Some((id, ..)) = page.last() else { break };
        last = *id;
        read += page.len();
    }
    let seconds = started.elapsed().as_secs_f64();
    ensure!(
        i64::try_from(read)? == rows,
        "{read} of {rows} rows were read"
    );
    Ok([rows as f64 / seconds])
}

async fn handle_by_hand(pool: &SqlitePool, messages: &[Message]) -> Result<[f64; 1]> {
    create_accounts(pool, 0, ACCOUNTS, 0).await?;
    let started = Instant::now();
    for message in messages {
        let metadata = &message.metadata;
        let mut transaction = pool.begin_with("BEGIN IMMEDIATE").await?;
        let insert = sqlx::query(INSERT_INBOX)
            .bind("bench.by-hand")
            .bind(metadata.message_id.to_string())
            .bind(metadata.message_id.as_uuid())
            .bind(&metadata.event_type);
        if insert.execute(&mut *transaction).await?.rows_affected() == 1 {
            let event = Deposited::decode(metadata.schema_version, &message.payload)?;
            let sequence = metadata
                .aggregate
                .as_ref()
                .map(|aggregate| aggregate.sequence);
            let update = sqlx::query(UPDATE).bind(event.amount_cents).bind(sequence);
            let update = update.bind(event.account_id.as_inner());
            let updated = update.execute(&mut *transaction).await?.rows_affected();
            ensure!(updated == 1, "not the next message of its account");
        }
        transaction.commit().await?;
    }
    let seconds = started.elapsed().as_secs_f64();
    check_accounts(pool, messages.len()).await?;
    Ok([messages.len() as f64 / seconds])
}

/// Each commit or message added one cent.
async fn check_accounts(pool: &SqlitePool, expected: usize) -> Result<()> {
    let sql = "SELECT sum(balance_cents) FROM accounts";
    let cents: i64 = sqlx::query_scalar(sql).fetch_one(pool).await?;
    ensure!(
        usize::try_from(cents)? == expected,
        "{cents} cents are stored, not {expected}"
    );
    Ok(())
}

/// Creates accounts with this version, and removes all events and messages.
async fn create_accounts(pool: &SqlitePool, first: i64, count: i64, version: i64) -> Result<()> {
    let drop =
        "DROP TABLE IF EXISTS accounts; DELETE FROM outbox_message; DELETE FROM inbox_message";
    script(pool, drop).await?;
    script(pool, CREATE_ACCOUNTS).await?;
    let insert = "WITH RECURSIVE number (n) AS (SELECT $1 UNION ALL SELECT n + 1 FROM number WHERE n < $1 + $2 - 1)
                  INSERT INTO accounts SELECT n, 0, 'somebody', $3 FROM number";
    let insert = sqlx::query(insert).bind(first).bind(count).bind(version);
    insert.execute(pool).await?;
    script(pool, "PRAGMA wal_checkpoint(TRUNCATE)").await
}

/// Replaces all events by new ones with payloads of 300 bytes.
async fn fill(pool: &SqlitePool, rows: i64) -> Result<()> {
    script(
        pool,
        "DELETE FROM outbox_message; DELETE FROM sqlite_sequence WHERE name = 'outbox_message'",
    )
    .await?;
    let insert = "WITH RECURSIVE number (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM number WHERE n < $1 - 1)
        INSERT INTO outbox_message (
            shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
            payload, correlation_id, producer
        )
        SELECT
            (n % $2) % 64, randomblob(16), 'bench.deposited', 1, 'Account', CAST(n % $2 AS TEXT), n / $2 + 1,
            '{\"note\":\"' || substr(hex(zeroblob(150)), 1, 289) || '\"}', hex(randomblob(18)), 'bench'
        FROM number";
    let insert = sqlx::query(insert).bind(rows).bind(AGGREGATES);
    insert.execute(pool).await?;
    script(pool, "PRAGMA wal_checkpoint(TRUNCATE)").await
}

async fn script(pool: &SqlitePool, sql: &'static str) -> Result<()> {
    sqlx::raw_sql(sql).execute(pool).await?;
    Ok(())
}
