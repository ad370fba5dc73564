//! A job that calls an API for minutes, writes rows, and keeps a status that users see.

use anyhow::Result;
use outbox_runtime::prelude::*;
use sqlx::{PgExecutor, PgPool, Postgres};

#[domain_event(version = 1)]
pub struct ImportWanted {
    pub import: i64,
    pub club: String,
}

#[domain_event(version = 1)]
pub struct ImportFailed {
    pub import: i64,
}

/// Returns the id under which the user finds the status.
pub async fn start_import(outbox: &Outbox<Postgres>, club: String) -> Result<i64> {
    let mut tx = outbox.pool().begin().await?;
    let insert = sqlx::query_scalar("INSERT INTO imports (club) VALUES ($1) RETURNING id");
    let import = insert.bind(&club).fetch_one(&mut *tx).await?;
    let event = ImportWanted { import, club };
    outbox
        .raise_in(&mut tx, MessageContext::new(), event)
        .await?;
    outbox.commit(tx).await?;
    Ok(import)
}

#[external_call(name = "import", on_unknown = repeat, timeout = "30m", concurrency = 4)]
async fn download(
    event: &ImportWanted,
    State(pool): State<PgPool>,
) -> Result<Vec<String>, CallError> {
    let started = set_status(&pool, event.import, "running").await;
    started.map_err(CallError::not_sent)?;
    let mut names = Vec::new();
    // A cancelled call starts no further page. One thread for all pages would run on beside the next attempt.
    for page in 1.. {
        let club = event.club.clone();
        let fetch = tokio::task::spawn_blocking(move || fetch_members(&club, page));
        let found = fetch.await.map_err(CallError::unknown)??;
        if found.is_empty() {
            break;
        }
        names.extend(found);
    }
    Ok(names)
}

#[idempotent_handler(consumer = "import", key = "{message_id}", after = download, final_failure = failed)]
async fn store(
    event: Envelope<ImportWanted>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(names): Answer<Vec<String>>,
) -> Result<()> {
    let insert = sqlx::query("INSERT INTO imported_members SELECT $1, unnest($2::text[])");
    let connection = uow.connection().await?;
    insert
        .bind(event.import)
        .bind(names)
        .execute(&mut *connection)
        .await?;
    Ok(set_status(connection, event.import, "done").await?)
}

fn failed(event: Envelope<ImportWanted>) -> ImportFailed {
    let import = event.import;
    ImportFailed { import }
}

#[idempotent_handler(consumer = "import.failed", key = "{message_id}")]
async fn mark_failed(
    event: Envelope<ImportFailed>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    Ok(set_status(uow.connection().await?, event.import, "failed").await?)
}

/// A finished import keeps its status, also if a cancelled request writes late.
async fn set_status(executor: impl PgExecutor<'_>, import: i64, status: &str) -> sqlx::Result<()> {
    let update =
        "UPDATE imports SET status = $2 WHERE id = $1 AND status IN ('waiting', 'running')";
    sqlx::query(update)
        .bind(import)
        .bind(status)
        .execute(executor)
        .await?;
    Ok(())
}

/// Stands for the synchronous client of an API.
fn fetch_members(club: &str, page: u32) -> Result<Vec<String>, CallError> {
    match club {
        "" => Err(CallError::permanent("status 404")),
        "offline" => Err(CallError::unknown("status 500")),
        _ if page > 3 => Ok(Vec::new()),
        _ => Ok(vec![format!("{club} {page}")]),
    }
}
