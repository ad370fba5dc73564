//! An export of a member's data, which that member can watch and cancel. `export_page.rs` has its endpoints.

use outbox_runtime::jobs::Jobs;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

use crate::storage::Storage;

#[domain_event(version = 1, name = "ExportRequested")]
pub struct ExportRequested {
    pub member: i64,
    pub title: String,
}

/// Returns the name of the file. Members take turns, and each has one running export at most.
#[job(
    name = "member.export",
    timeout = "30m",
    queue(per = "{event.member}", each = 1)
)]
pub async fn export(
    event: &ExportRequested,
    job: &Job,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> anyhow::Result<String> {
    let query = sqlx::query_scalar("SELECT points FROM members WHERE id = $1");
    let points: Option<i64> = query.bind(event.member).fetch_optional(&pool).await?;
    let points = points.ok_or_else(|| HandlerError::permanent("the member has left"))?;
    // Each attempt writes the same file.
    let file = format!("export-{}.csv", job.metadata().message_id);
    storage.put(&file, format!("points\n{points}\n")).await?; // takes minutes
    Ok(file)
}

/// The member is the owner, so an id from a request finds no export of another member.
pub fn exports_of(outbox: &Outbox<Postgres>, member: i64) -> Result<Jobs<'_, export, Postgres>> {
    outbox.jobs(MessageContext::new(), member)
}
