//! Workers on a job table. A job is deleted in the transaction of its effect, so it takes effect once without an inbox.

use anyhow::{Context as _, Result};
use sqlx::postgres::{PgConnection, PgPool};
use tokio::task::JoinSet;
use tokio::time::Instant;
use uuid::Uuid;

use super::{Credited, Work, credit};
use crate::domain::Deposited;
use crate::postgres::script;
use crate::sections::children::by_hand::{commit, load_with_array};
use crate::sections::mails::CREATE_JOBS;

const TAKE_JOB: &str = "DELETE FROM jobs
    WHERE id = (SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING payload";
const INSERT_EVENT: &str = "
    INSERT INTO outbox_message (shard, event_type, message_id, correlation_id, producer, payload)
    VALUES (7, 'bench.credited', $1, $2, 'bench', $3::text::json)";

/// Handles the outbox's events as jobs, with one worker for each connection. Returns the jobs per second.
pub(super) async fn drain(pool: &PgPool, work: Work, rows: i64) -> Result<f64> {
    script(pool, CREATE_JOBS).await?;
    let started = Instant::now();
    let workers = 0..pool.options().get_max_connections();
    let workers: JoinSet<_> = workers.map(|_| take_jobs(pool.clone(), work)).collect();
    let results = workers.join_all().await;
    let seconds = started.elapsed().as_secs_f64();
    results.into_iter().collect::<Result<()>>()?;
    Ok(rows as f64 / seconds)
}

async fn take_jobs(pool: PgPool, work: Work) -> Result<()> {
    loop {
        let mut transaction = pool.begin().await?;
        let job = sqlx::query_scalar::<_, String>(TAKE_JOB);
        let Some(payload) = job.fetch_optional(&mut *transaction).await? else {
            return Ok(());
        };
        handle(&mut transaction, work, &serde_json::from_str(&payload)?).await?;
        transaction.commit().await?;
    }
}

async fn handle(connection: &mut PgConnection, work: Work, event: &Deposited) -> Result<()> {
    let account_id = *event.account_id.as_inner();
    if work == Work::Child {
        let mut carts = load_with_array(&mut *connection, &[account_id]).await?;
        let cart = carts.first_mut().context("a cart is missing")?;
        let changed = cart.add_piece(0)?;
        return commit(connection, &changed, cart.root.version()).await;
    }
    credit(connection, event).await?;
    if work == Work::SqlAndEvent {
        let (id, payload) = (Uuid::now_v7(), Credited { account_id });
        let insert = sqlx::query(INSERT_EVENT).bind(id).bind(id.to_string());
        let insert = insert.bind(serde_json::to_string(&payload)?);
        insert.execute(connection).await?;
    }
    Ok(())
}
