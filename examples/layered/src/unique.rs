//! Unique jobs: a job is enqueued unless one with the same key is still waiting.

// ANCHOR: helpers
use anyhow::Result;
use outbox_runtime::prelude::*;
use sqlx::{PgConnection, PgPool, Postgres};

pub async fn enqueue_unique(
    outbox: &Outbox<Postgres>,
    tx: &mut PgConnection,
    key: &str,
    event: impl DomainEvent,
) -> Result<()> {
    // This locks the row even if a job waits, so that job can't start before `tx` commits.
    let sql = "INSERT INTO unique_jobs AS job (key) VALUES ($1)
               ON CONFLICT (key) DO UPDATE SET number = job.number + 1, queued_at = now()
               WHERE job.queued_at IS NULL OR job.queued_at < now() - interval '1 hour'
               RETURNING number";
    let upsert = sqlx::query_scalar(sql).bind(key);
    if let Some(number) = upsert.fetch_optional(&mut *tx).await? {
        let context = MessageContext::new();
        outbox
            .raise_for_in(tx, context, "UniqueJob", key, number, event)
            .await?;
    }
    Ok(())
}

pub async fn mark_started(pool: &PgPool, event: &Metadata) -> sqlx::Result<()> {
    if let Some(job) = &event.aggregate {
        // With `number`, the retry of an older job leaves the mark of a waiting one.
        let sql = "UPDATE unique_jobs SET queued_at = NULL WHERE key = $1 AND number = $2";
        let update = sqlx::query(sql).bind(&job.aggregate_id).bind(job.sequence);
        update.execute(pool).await?;
    }
    Ok(())
}
// ANCHOR_END: helpers

use crate::storage::Storage;

// ANCHOR: job
#[domain_event(version = 1, name = "CardOutdated")]
pub struct CardOutdated {
    pub member: i64,
}

pub async fn add_points(outbox: &Outbox<Postgres>, member: i64, points: i64) -> Result<()> {
    let mut tx = outbox.pool().begin().await?;
    let sql = "UPDATE members SET points = points + $2, version = version + 1 WHERE id = $1";
    let update = sqlx::query(sql).bind(member).bind(points);
    update.execute(&mut *tx).await?;
    let key = format!("card:{member}");
    enqueue_unique(outbox, &mut tx, &key, CardOutdated { member }).await?;
    Ok(outbox.commit(tx).await?)
}

#[external_call(name = "card", on_unknown = repeat, handler)]
async fn upload_card(
    event: &CardOutdated,
    call: &Call,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> Result<(), CallError> {
    let started = mark_started(&pool, call.metadata()).await;
    started.map_err(CallError::not_sent)?;

    let query = sqlx::query_scalar("SELECT points FROM members WHERE id = $1");
    let found = query.bind(event.member).fetch_optional(&pool).await;
    let points: Option<i64> = found.map_err(CallError::not_sent)?;
    let Some(points) = points else {
        return Ok(()); // the member has left
    };
    let name = format!("card-{}.txt", event.member);
    storage.put(&name, format!("{points} points")).await
}
// ANCHOR_END: job
