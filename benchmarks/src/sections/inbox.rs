use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::broker::{InProcessBroker, Publisher as _};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::{AggregateRef, Message, MessageId};
use sqlx::Postgres;
use sqlx::postgres::PgPool;
use time::OffsetDateTime;
use tokio::task::JoinSet;
use tokio::time::Instant;
use uuid::Uuid;

use super::children::Cart;
use super::commit::by_hand::Row;
use super::end_to_end::wait_for;
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::create_accounts;

/// The accounts of the messages, in turn.
pub(crate) const ACCOUNTS: i64 = 10_000;

pub(super) const CONSUMER: &str = "bench.on-postgres";
pub(super) const GROUPED: &str = "bench.in-batches";
pub(super) const SLICES: &str = "bench.slices";

pub(crate) const INSERT: &str =
    "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
     VALUES ($1, $2, $3, $4) ON CONFLICT (consumer, idempotency_key) DO NOTHING";

/// The effect on both sides. It fails if the message is not the next one of its account.
pub(crate) const UPDATE: &str =
    "UPDATE accounts SET balance_cents = balance_cents + $1, version = $2
     WHERE id = $3 AND version = $2 - 1";

#[idempotent_handler(consumer = "bench.on-postgres", key = "{message_id}")]
async fn deposit(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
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

#[idempotent_handler(consumer = "bench.in-batches", key = "{message_id}", grouped)]
async fn deposit_grouped(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    deposit(event, uow).await
}

/// [`UPDATE`] for all messages of a batch.
#[idempotent_handler(consumer = "bench.slices", key = "{message_id}")]
async fn deposit_all(
    events: &[Envelope<Deposited>],
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let sql = "UPDATE accounts SET balance_cents = balance_cents + new.cents, version = new.version
               FROM unnest($1::bigint[], $2::bigint[], $3::bigint[]) AS new (cents, version, id)
               WHERE accounts.id = ANY ($3) AND accounts.id = new.id AND accounts.version = new.version - 1";
    let (cents, sequences, ids): (Vec<_>, Vec<_>, Vec<_>) = (events.iter())
        .map(|event| {
            let sequence = event.metadata.aggregate.as_ref().map(|one| one.sequence);
            (event.amount_cents, sequence, *event.account_id.as_inner())
        })
        .collect();
    let update = sqlx::query(sql).bind(cents).bind(sequences).bind(ids);
    let updated = update.execute(uow.connection().await?).await?;
    ensure!(
        updated.rows_affected() == events.len() as u64,
        "not the next message of its account"
    );
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let database = bench.server.database("inbox").await?;
    let mut results = Vec::new();
    for (concurrency, count) in [(1_u16, 1_500), (8, 5_000), (32, 10_000)] {
        if (bench.is_tiny() || bench.is_overview) && concurrency != 8 {
            continue;
        }
        let messages = &messages(bench.fixed_rows(count));
        // One connection more than handlers, for the other tasks of a consumer.
        let outbox = &database.outbox(u32::from(concurrency) + 1).await?;
        let workers = usize::from(concurrency);
        let options = ConsumerOptions::new().concurrency(workers);
        // Enough messages to fill a batch for each worker.
        let batches = options.clone().prefetch((workers * 100).max(256));
        let ours = async |consumer, options: &ConsumerOptions| {
            create_accounts(outbox.pool(), 0..ACCOUNTS, 0).await?;
            let first = handle(outbox, consumer, options, messages).await?;
            let again = handle(outbox, consumer, options, messages).await?;
            check(outbox.pool(), messages.len()).await?;
            let count = messages.len() as f64;
            anyhow::Ok([count / first, first * 1e6 / count, again * 1e6 / count])
        };
        let sides = vec![
            side("BEGIN, INSERT ON CONFLICT, UPDATE, COMMIT", || {
                by_hand(outbox.pool(), workers, messages, Effect::Update)
            }),
            side("ours", || ours(CONSUMER, &options)),
            side("ours, in batches", || ours(GROUPED, &batches)),
            side("ours, with slices", || ours(SLICES, &batches)),
        ];
        let measured = bench.measure(sides).await?;
        let mut add = |name: &str, against: &str, unit, goal, figures| -> Result<()> {
            let name = format!("{name}, {concurrency} in parallel");
            results.push(measured.compare_figures(name, against, unit, goal, figures)?);
            Ok(())
        };
        let statements = "BEGIN, INSERT ON CONFLICT, UPDATE, COMMIT";
        add(
            "handle",
            statements,
            "messages/s",
            Goal::AtLeast(1.25),
            [(1, 0), (0, 0)],
        )?;
        add(
            "handle in batches",
            statements,
            "messages/s",
            Goal::AtLeast(6.0),
            [(2, 0), (0, 0)],
        )?;
        add(
            "handle slices with one statement",
            statements,
            "messages/s",
            Goal::AtLeast(10.0),
            [(3, 0), (0, 0)],
        )?;
        if concurrency < 32 {
            add(
                "a duplicate",
                "a first delivery",
                "us",
                Goal::AtMost(0.3),
                [(1, 2), (1, 1)],
            )?;
        }
        outbox.pool().close().await;
    }
    Ok(results)
}

/// Lets a consumer, or several with spaces between them, handle the messages.
/// Returns the seconds until all are acknowledged.
pub(crate) async fn handle<DB: Backend>(
    outbox: &Outbox<DB>,
    consumer: &'static str,
    options: &ConsumerOptions,
    messages: &[Message],
) -> Result<f64> {
    let (seconds, failed) = handle_with_failures(outbox, consumer, options, messages).await?;
    ensure!(failed == 0, "{failed} attempts failed");
    Ok(seconds)
}

/// Like [`handle`], and also returns the number of failed attempts. The time includes the retries of parked messages.
pub(super) async fn handle_with_failures<DB: Backend>(
    outbox: &Outbox<DB>,
    consumer: &'static str,
    options: &ConsumerOptions,
    messages: &[Message],
) -> Result<(f64, u64)> {
    let broker = InProcessBroker::new()
        .capacity(messages.len())
        .confirm_within(Duration::from_secs(3_600));
    let app = App::new(outbox.clone())
        .broker(broker.clone())
        .without_relay()
        .consumer_options(options.clone())
        .select_consumers(move |name| consumer.split(' ').any(|one| one == name))
        .without_table_check::<Cart>()
        .start()
        .await?;
    app.started().await;
    let count = messages.len() as u64;
    let messages = messages.to_vec();
    // In a task, like the calls of a relay. Otherwise, each acknowledgement would wake the main thread.
    let publish = tokio::spawn(async move {
        let started = Instant::now();
        // It returns when the consumer has acknowledged all messages.
        for result in broker.publish(&messages).await {
            result?;
        }
        anyhow::Ok(started.elapsed().as_secs_f64())
    });
    let mut seconds = publish.await??;
    if app.counts().consumers.parked > 0 {
        let acknowledged = Instant::now();
        wait_for(|| app.counts().consumers.handled, count).await?;
        seconds += acknowledged.elapsed().as_secs_f64();
    }
    let failed = app.counts().consumers.failed_attempts;
    app.shutdown().await?;
    Ok((seconds, failed))
}

/// How a handler by hand changes its account.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    Update,
    LoadAndSave,
}

/// The same by hand, with this number of workers.
pub(super) async fn by_hand(
    pool: &PgPool,
    workers: usize,
    messages: &Arc<[Message]>,
    effect: Effect,
) -> Result<[f64; 1]> {
    create_accounts(pool, 0..ACCOUNTS, 0).await?;
    let next = Arc::new(AtomicUsize::new(0));
    let started = Instant::now();
    let workers = (0..workers).map(|_| {
        work(
            pool.clone(),
            Arc::clone(messages),
            Arc::clone(&next),
            effect,
        )
    });
    let mut workers: JoinSet<_> = workers.collect();
    while let Some(result) = workers.join_next().await {
        result??;
    }
    let seconds = started.elapsed().as_secs_f64();
    check(pool, messages.len()).await?;
    Ok([messages.len() as f64 / seconds])
}

async fn work(
    pool: PgPool,
    messages: Arc<[Message]>,
    next: Arc<AtomicUsize>,
    effect: Effect,
) -> Result<()> {
    while let Some(message) = messages.get(next.fetch_add(1, Ordering::Relaxed)) {
        let metadata = &message.metadata;
        let sequence = metadata.aggregate.as_ref().map(|one| one.sequence);
        let id = metadata.message_id.as_uuid();
        let payload = &message.payload;
        handle_by_hand(&pool, id, sequence, payload, effect).await?;
    }
    Ok(())
}

/// Handles one message in its own transaction.
pub(super) async fn handle_by_hand(
    pool: &PgPool,
    id: Uuid,
    sequence: Option<i64>,
    payload: &str,
    effect: Effect,
) -> Result<()> {
    let mut transaction = pool.begin().await?;
    let insert = sqlx::query(INSERT)
        .bind("bench.by-hand")
        .bind(id.to_string())
        .bind(id)
        .bind("bench.deposited");
    if insert.execute(&mut *transaction).await?.rows_affected() == 1 {
        let event = Deposited::decode(1, payload)?;
        if effect == Effect::LoadAndSave {
            Row::load_and_save(&mut transaction, *event.account_id.as_inner()).await?;
            return Ok(transaction.commit().await?);
        }
        let update = sqlx::query(UPDATE).bind(event.amount_cents).bind(sequence);
        let update = update.bind(event.account_id.as_inner());
        let updated = update.execute(&mut *transaction).await?.rows_affected();
        ensure!(updated == 1, "not the next message of its account");
    }
    Ok(transaction.commit().await?)
}

/// Each message had its effect once.
pub(super) async fn check(pool: &PgPool, messages: usize) -> Result<()> {
    let sql =
        "SELECT (SELECT sum(balance_cents)::bigint FROM accounts), count(*) FROM inbox_message";
    let (cents, stored): (i64, i64) = sqlx::query_as(sql).fetch_one(pool).await?;
    let expected = i64::try_from(messages)?;
    ensure!(
        (cents, stored) == (expected, expected),
        "{expected} messages had {cents} effects, and {stored} are in the inbox"
    );
    Ok(())
}

/// Deposits to all accounts in turn.
pub(crate) fn messages(count: i64) -> Arc<[Message]> {
    (0..count).map(message).collect()
}

fn message(number: i64) -> Message {
    let account = number % ACCOUNTS;
    let before = number / ACCOUNTS;
    // Ids of version 7 in ascending order, as a real outbox has them.
    let id = 0x0198_0000_0000_7000_8000_0000_0000_0000 + u128::from(number.unsigned_abs());
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::from_u128(id)),
            event_type: "bench.deposited".to_owned(),
            schema_version: 1,
            aggregate: Some(AggregateRef {
                aggregate_type: "Account".to_owned(),
                aggregate_id: account.to_string(),
                sequence: before + 1,
            }),
            correlation_id: "a day at the counter".to_owned(),
            causation_id: None,
            producer: "counter".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: format!(
            r#"{{"account_id":{account},"amount_cents":1,"note":"a deposit at the counter"}}"#
        ),
    }
}
