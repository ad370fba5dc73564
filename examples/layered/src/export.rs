//! An export of a member's data, which that member can watch and cancel. `export_page.rs` has its endpoints.

// ANCHOR: start
use anyhow::Result;
use outbox_runtime::jobs::{CancelOutcome, JobHandle, JobState};
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

#[domain_event(version = 1, name = "ExportRequested")]
pub struct ExportRequested {
    pub export: i64,
    pub member: i64,
}

pub async fn start_export(outbox: &Outbox<Postgres>, member: i64, title: &str) -> Result<i64> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let sql = "INSERT INTO member_exports (member, title) VALUES ($1, $2) RETURNING id";
    let insert = sqlx::query_scalar(sql).bind(member).bind(title);
    let export = insert.fetch_one(uow.connection().await?).await?;

    uow.raise(ExportRequested { export, member })?;
    let job = uow.job_for("member.export")?.to_string();

    let sql = "UPDATE member_exports SET job = $2 WHERE id = $1";
    let update = sqlx::query(sql).bind(export).bind(job);
    update.execute(uow.connection().await?).await?;
    uow.commit().await?;
    Ok(export)
}
// ANCHOR_END: start

use crate::storage::Storage;

// ANCHOR: job
#[external_call(name = "export.upload", on_unknown = repeat, timeout = "30m")]
async fn upload(
    event: &ExportRequested,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> Result<String, CallError> {
    let query = sqlx::query_scalar("SELECT points FROM members WHERE id = $1");
    let points = query.bind(event.member).fetch_one(&pool).await;
    let points: i64 = points.map_err(CallError::not_sent)?;
    let file = format!("export-{}.csv", event.export);
    storage.put(&file, format!("points\n{points}\n")).await?; // takes minutes
    Ok(file)
}

#[idempotent_handler(consumer = "member.export", key = "{message_id}", after = upload)]
async fn store_file(
    event: &ExportRequested,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(file): Answer<String>,
) -> Result<()> {
    let sql = "UPDATE member_exports SET file = $2 WHERE id = $1";
    let update = sqlx::query(sql).bind(event.export).bind(file);
    update.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: job

// ANCHOR: status
#[derive(serde::Serialize)]
pub struct Export {
    pub id: i64,
    pub title: String,
    pub state: JobState,
    pub failed_attempts: u32,
    pub file: Option<String>,
}

/// The member's newest exports, or only the one with `id`.
pub async fn exports_of(
    outbox: &Outbox<Postgres>,
    member: i64,
    id: Option<i64>,
) -> Result<Vec<Export>> {
    let sql = "SELECT id, title, file, job FROM member_exports
               WHERE member = $1 AND ($2 IS NULL OR id = $2) ORDER BY id DESC LIMIT 50";
    let query = sqlx::query_as(sql).bind(member).bind(id);
    let rows: Vec<(i64, String, Option<String>, String)> = query.fetch_all(outbox.pool()).await?;
    let jobs = rows.iter().map(|(.., job)| job.parse());
    let jobs: Vec<JobHandle> = jobs.collect::<Result<_, _>>()?;

    let statuses = outbox.job_statuses(&jobs).await?;

    let exports = rows.into_iter().zip(statuses);
    let exports = exports.map(|((id, title, file, _), status)| Export {
        id,
        title,
        state: match (&file, status.state) {
            (Some(_), _) => JobState::Done,              // also after retention
            (None, JobState::Done) => JobState::Running, // it has stored its file since the query
            (None, state) => state,
        },
        failed_attempts: status.attempts,
        file,
    });
    Ok(exports.collect())
}
// ANCHOR_END: status

// ANCHOR: cancel
/// Returns `None` if the member has no such export.
pub async fn cancel_export(
    outbox: &Outbox<Postgres>,
    member: i64,
    id: i64,
) -> Result<Option<CancelOutcome>> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let sql = "SELECT job FROM member_exports WHERE member = $1 AND id = $2";
    let query = sqlx::query_scalar::<_, String>(sql).bind(member).bind(id);
    let Some(job) = query.fetch_optional(uow.connection().await?).await? else {
        return Ok(None);
    };
    let outcome = uow.cancel_job(&job.parse()?).await?;
    uow.commit().await?;
    Ok(Some(outcome))
}
// ANCHOR_END: cancel
