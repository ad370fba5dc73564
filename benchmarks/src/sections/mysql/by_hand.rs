use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Result, ensure};
use outbox_runtime::Message;
use outbox_runtime::prelude::*;
use sqlx::AssertSqlSafe;
use sqlx::mysql::{MySqlConnection, MySqlPool};
use time::OffsetDateTime;
use tokio::task::JoinSet;
use tokio::time::Instant;
use uuid::Uuid;

use super::script;
use crate::domain::{Account, Deposited, NOTE};
use crate::sections::relay::Columns;

/// Changes an account that has this version. It locks no slot, because a queue by hand needs none.
pub(super) async fn commit(pool: &MySqlPool, account: &mut Account, version: i64) -> Result<()> {
    account.balance_cents += 1;
    let payload = serde_json::to_string(&Deposited {
        account_id: account.id.clone(),
        amount_cents: 1,
        note: NOTE.to_owned(),
    })?;
    let mut transaction = pool.begin().await?;
    let update = "UPDATE accounts SET balance_cents = ?, owner = ?, version = ?
                  WHERE id = ? AND version = ?";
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
                      aggregate_id, sequence, payload, correlation_id, producer, writer_slot)
                  VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)";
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

/// The effect on both sides. It fails if the message is not the next one of its account.
pub(super) async fn deposit(
    connection: &mut MySqlConnection,
    metadata: &Metadata,
    event: &Deposited,
) -> Result<()> {
    let sql = "UPDATE accounts SET balance_cents = balance_cents + ?, version = version + 1
               WHERE id = ? AND version = ? - 1";
    let sequence = metadata.aggregate.as_ref().map(|one| one.sequence);
    let update = sqlx::query(sql).bind(event.amount_cents);
    let update = update.bind(*event.account_id.as_inner()).bind(sequence);
    let updated = update.execute(connection).await?.rows_affected();
    ensure!(updated == 1, "not the next message of its account");
    Ok(())
}

/// Handles each message in its own transaction. Returns the seconds.
pub(super) async fn handle(
    pool: &MySqlPool,
    workers: usize,
    messages: &Arc<[Message]>,
) -> Result<f64> {
    let (next, started) = (Arc::new(AtomicUsize::new(0)), Instant::now());
    let workers = (0..workers).map(|_| work(pool.clone(), Arc::clone(messages), Arc::clone(&next)));
    let mut workers: JoinSet<_> = workers.collect();
    while let Some(result) = workers.join_next().await {
        result??;
    }
    Ok(started.elapsed().as_secs_f64())
}

async fn work(pool: MySqlPool, messages: Arc<[Message]>, next: Arc<AtomicUsize>) -> Result<()> {
    let sql = "INSERT IGNORE INTO inbox_message (consumer, idempotency_key, message_id, event_type)
               VALUES ('bench.by-hand', ?, ?, ?)";
    while let Some(message) = messages.get(next.fetch_add(1, Ordering::Relaxed)) {
        let metadata = &message.metadata;
        let mut transaction = pool.begin().await?;
        let insert = sqlx::query(sql)
            .bind(metadata.message_id.to_string())
            .bind(metadata.message_id.as_uuid())
            .bind(&metadata.event_type);
        if insert.execute(&mut *transaction).await?.rows_affected() == 1 {
            let event = Deposited::decode(metadata.schema_version, &message.payload)?;
            deposit(&mut transaction, metadata, &event).await?;
        }
        transaction.commit().await?;
    }
    Ok(())
}

/// The usual queue by hand: reads a batch with `SKIP LOCKED` and deletes it in the same transaction.
pub(super) async fn skip_locked(pool: &MySqlPool, rows: i64) -> Result<[f64; 1]> {
    let create = "CREATE TABLE queue (PRIMARY KEY (id))
        SELECT id, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
            correlation_id, causation_id, producer, occurred_at, payload
        FROM outbox_message ORDER BY id;
        ANALYZE TABLE queue";
    script(pool, create).await?;
    let select = "SELECT * FROM queue ORDER BY id LIMIT 500 FOR UPDATE SKIP LOCKED";
    let (started, mut read) = (Instant::now(), 0);
    loop {
        let mut transaction = pool.begin().await?;
        let batch: Vec<Columns<OffsetDateTime>> =
            sqlx::query_as(select).fetch_all(&mut *transaction).await?;
        if batch.is_empty() {
            transaction.commit().await?;
            break;
        }
        let ids = Vec::from_iter(batch.iter().map(|(id, ..)| id.to_string()));
        let delete = format!("DELETE FROM queue WHERE id IN ({})", ids.join(","));
        sqlx::raw_sql(AssertSqlSafe(delete))
            .execute(&mut *transaction)
            .await?;
        transaction.commit().await?;
        read += batch.len();
    }
    let seconds = started.elapsed().as_secs_f64();
    ensure!(
        i64::try_from(read)? == rows,
        "{read} of {rows} rows were read"
    );
    script(pool, "DROP TABLE queue").await?;
    Ok([rows as f64 / seconds])
}
