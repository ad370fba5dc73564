//! A unique job: one run replaces all that wait for the same member.

use anyhow::Result;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

use crate::storage::Storage;

// ANCHOR: job
#[domain_event(version = 1, name = "CardOutdated")]
pub struct CardOutdated {
    pub member: i64,
}

#[job(name = "card", unique = "{event.member}")]
async fn upload_card(
    event: &CardOutdated,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> Result<()> {
    let query = sqlx::query_scalar("SELECT points FROM members WHERE id = $1");
    let points: Option<i64> = query.bind(event.member).fetch_optional(&pool).await?;
    if let Some(points) = points {
        let name = format!("card-{}.txt", event.member);
        storage.put(&name, format!("{points} points")).await?;
    }
    Ok(())
}
// ANCHOR_END: job

pub async fn add_points(outbox: &Outbox<Postgres>, member: i64, points: i64) -> Result<()> {
    let mut tx = outbox.pool().begin().await?;
    let sql = "UPDATE members SET points = points + $2, version = version + 1 WHERE id = $1";
    let update = sqlx::query(sql).bind(member).bind(points);
    update.execute(&mut *tx).await?;
    outbox
        .raise_in(&mut tx, MessageContext::new(), CardOutdated { member })
        .await?;
    Ok(outbox.commit(tx).await?)
}
