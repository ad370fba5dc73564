//! Unique jobs in a transaction of Diesel. `examples/layered/src/unique.rs` has the same with sqlx, and a job.

use diesel::sql_types::{BigInt, Text};
use diesel::{OptionalExtension, QueryableByName};
use diesel_async::{AsyncPgConnection, RunQueryDsl};
use outbox_runtime::prelude::*;
use sqlx::Postgres;

// ANCHOR: enqueue
#[derive(QueryableByName)]
struct UniqueJob {
    #[diesel(sql_type = BigInt)]
    number: i64,
}

pub async fn enqueue_unique(
    outbox: &Outbox<Postgres>,
    tx: &mut AsyncPgConnection,
    key: &str,
    event: impl DomainEvent,
) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    let sql = "INSERT INTO unique_jobs AS job (key) VALUES ($1)
               ON CONFLICT (key) DO UPDATE SET number = job.number + 1, queued_at = now()
               WHERE job.queued_at IS NULL OR job.queued_at < now() - interval '1 hour'
               RETURNING number";
    let upsert = diesel::sql_query(sql).bind::<Text, _>(key);
    if let Some(UniqueJob { number }) = upsert.get_result(tx).await.optional()? {
        let events = outbox.statement(MessageContext::new());
        let events = events.raise_for("UniqueJob", key, number, event).build()?;
        let insert = diesel::sql_query(events.sql()).bind::<Text, _>(events.parameter());
        insert.execute(tx).await?;
    }
    Ok(())
}
// ANCHOR_END: enqueue
