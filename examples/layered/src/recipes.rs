//! What job queues offer as options: debounced jobs, jobs in steps, and batches.

// ANCHOR: imports
use std::time::Duration;

use anyhow::Result;
use outbox_runtime::prelude::*;
use sqlx::Postgres;
// ANCHOR_END: imports

// A debounce. It merges only the changes within its delay; `unique.rs` also merges those in a backlog.

/// The key decides which jobs are the same. Schedule it only with `reschedule_after`, because `raise` refuses a key that
/// was used before. Each call postpones the waiting job: it runs when the member's points have not changed for the delay.
// ANCHOR: debounce
#[domain_event(version = 1, name = "RankingOutdated", key = "{member}")]
pub struct RankingOutdated {
    pub member: i64,
}

pub async fn set_points(outbox: &Outbox<Postgres>, member: i64, points: i64) -> Result<()> {
    let mut tx = outbox.pool().begin().await?;
    let update = sqlx::query("UPDATE members SET points = $2, version = version + 1 WHERE id = $1");
    update.bind(member).bind(points).execute(&mut *tx).await?;
    let mut uow = outbox.join(&mut tx, MessageContext::new()).await?;
    uow.reschedule_after(RankingOutdated { member }, Duration::from_secs(1))
        .await?;
    uow.commit().await?;
    Ok(outbox.commit(tx).await?)
}

/// With the member in its `key`, this handler would run only once for each member.
#[idempotent_handler(consumer = "rankings", key = "{message_id}")]
async fn rank(event: Envelope<RankingOutdated>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    // The lock keeps two jobs of one member from writing in the wrong order.
    let copy = "INSERT INTO rankings SELECT id, points FROM members WHERE id = $1 FOR UPDATE
                ON CONFLICT (member) DO UPDATE SET points = excluded.points";
    sqlx::query(copy)
        .bind(event.member)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}
// ANCHOR_END: debounce

// A chain of steps. A deployment repeats at most one of them.

// ANCHOR: steps
const ROWS_IN_A_STEP: i64 = 1_000;

#[domain_event(version = 1, name = "ExportStepDue")]
pub struct ExportStepDue {
    pub export: i64,
    /// The last member that is exported.
    pub after: i64,
}

pub async fn start_export(outbox: &Outbox<Postgres>) -> Result<i64> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let insert = sqlx::query_scalar("INSERT INTO exports DEFAULT VALUES RETURNING id");
    let export = insert.fetch_one(uow.connection().await?).await?;
    uow.raise(ExportStepDue { export, after: 0 })?;
    uow.commit().await?;
    Ok(export)
}

#[idempotent_handler(consumer = "export", key = "{event.export}:{event.after}")]
async fn export_step(
    event: Envelope<ExportStepDue>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let copy = "INSERT INTO exported_points SELECT $1, id, points FROM members WHERE id > $2 ORDER BY id LIMIT $3
                RETURNING member";
    let export = event.export;
    let copy = sqlx::query_scalar(copy)
        .bind(export)
        .bind(event.after)
        .bind(ROWS_IN_A_STEP);
    let members: Vec<i64> = copy.fetch_all(uow.connection().await?).await?;
    if let Some(after) = members.into_iter().max() {
        return Ok(uow.raise(ExportStepDue { export, after })?);
    }
    let finish = sqlx::query("UPDATE exports SET is_done = true WHERE id = $1");
    finish.bind(export).execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: steps

// When all are done. Each job counts down in its own transaction, so a redelivery does not count twice.

// ANCHOR: campaign
#[domain_event(version = 1, name = "InvitationDue")]
pub struct InvitationDue {
    pub campaign: i64,
    pub member: i64,
}

#[domain_event(version = 1, name = "InvitationFailed")]
pub struct InvitationFailed {
    pub campaign: i64,
}

#[domain_event(version = 1, name = "CampaignFinished")]
pub struct CampaignFinished {
    pub campaign: i64,
}

pub async fn start_campaign(outbox: &Outbox<Postgres>, members: &[i64]) -> Result<i64> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let insert = sqlx::query_scalar("INSERT INTO campaigns (remaining) VALUES ($1) RETURNING id");
    let insert = insert.bind(i64::try_from(members.len())?);
    let campaign = insert.fetch_one(uow.connection().await?).await?;
    for &member in members {
        uow.raise(InvitationDue { campaign, member })?;
    }
    if members.is_empty() {
        uow.raise(CampaignFinished { campaign })?;
    }
    uow.commit().await?;
    Ok(campaign)
}
// ANCHOR_END: campaign

// ANCHOR: count_down
#[job(name = "invitation", own_handler)]
async fn invite(event: &InvitationDue) -> Result<(), HandlerError> {
    // Stands for a mail server that rejects some addresses.
    match event.member {
        ..0 => Err(HandlerError::permanent("no such mailbox")),
        _ => Ok(()),
    }
}

#[idempotent_handler(consumer = "invitation", key = "{message_id}", after = invite, final_failure = not_invited)]
async fn invited(event: Envelope<InvitationDue>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    count_down(uow, event.campaign).await
}

fn not_invited(event: &InvitationDue) -> InvitationFailed {
    let campaign = event.campaign;
    InvitationFailed { campaign }
}

/// A failed job counts too. Otherwise, its campaign would never finish.
#[idempotent_handler(consumer = "invitation.failed", key = "{message_id}")]
async fn count_failure(
    event: Envelope<InvitationFailed>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    count_down(uow, event.campaign).await
}

async fn count_down(uow: &mut UnitOfWork<'_, Postgres>, campaign: i64) -> Result<()> {
    let update = "UPDATE campaigns SET remaining = remaining - 1 WHERE id = $1 RETURNING remaining";
    let update = sqlx::query_scalar(update).bind(campaign);
    let remaining: i64 = update.fetch_one(uow.connection().await?).await?;
    if remaining == 0 {
        uow.raise(CampaignFinished { campaign })?;
    }
    Ok(())
}
// ANCHOR_END: count_down
