//! The former jobs. They need no aggregate.

// ANCHOR: imports
use anyhow::{Result, bail};
use chrono::{DateTime, Utc};
use outbox_runtime::prelude::*;
use sqlx::Postgres;
// ANCHOR_END: imports

// ANCHOR: job
#[domain_event(version = 1, name = "SignedUp")]
pub struct SignedUp {
    pub member: i64,
}

#[job(name = "mail.welcome", timeout = "1m")]
async fn welcome(event: &SignedUp, State(mailer): State<Mailer>) -> Result<()> {
    mailer.welcome(event.member).await?;
    Ok(())
}
// ANCHOR_END: job

// ANCHOR: handle
#[domain_event(version = 1, name = "TrialEnded")]
pub struct TrialEnded {
    pub member: i64,
}

#[idempotent_handler(consumer = "trials.end", key = "{message_id}")]
async fn end_trial(event: &TrialEnded, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let id = event.member;
    sqlx::query!("UPDATE members SET trial_ends = NULL WHERE id = $1", id)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}
// ANCHOR_END: handle

// ANCHOR: raise
pub async fn sign_up(outbox: &Outbox<Postgres>, context: MessageContext) -> Result<i64> {
    let mut tx = outbox.pool().begin().await?;
    let insert = sqlx::query!("INSERT INTO members DEFAULT VALUES RETURNING id, trial_ends");
    let row = insert.fetch_one(&mut *tx).await?;
    let (member, trial_ends): (i64, Option<DateTime<Utc>>) = (row.id, row.trial_ends);

    outbox
        .raise_in(&mut tx, context.clone(), SignedUp { member })
        .await?;
    if let Some(at) = trial_ends {
        outbox
            .raise_at_in(&mut tx, context, TrialEnded { member }, at)
            .await?;
    }
    outbox.commit(tx).await?;
    Ok(member)
}
// ANCHOR_END: raise

/// Writes each mail to the standard output.
#[derive(Clone)]
pub struct Mailer;

impl Mailer {
    async fn welcome(&self, member: i64) -> std::io::Result<()> {
        use std::io::Write;
        let write = move || writeln!(std::io::stdout(), "Welcome, member {member}!");
        tokio::task::spawn_blocking(write).await?
    }
}

// ANCHOR: move
pub async fn move_jobs(outbox: &Outbox<Postgres>) -> Result<()> {
    loop {
        let mut tx = outbox.pool().begin().await?;
        let take = sqlx::query!(
            "DELETE FROM jobs
             WHERE id = (SELECT id FROM jobs WHERE status = 'waiting' ORDER BY id LIMIT 1 FOR UPDATE)
             RETURNING id, kind, member, run_at"
        );
        let Some(job) = take.fetch_optional(&mut *tx).await? else {
            return Ok(());
        };
        let (context, member, at) = (MessageContext::new(), job.member, job.run_at);
        match job.kind.as_str() {
            "welcome" => {
                let event = SignedUp { member };
                outbox.raise_at_in(&mut tx, context, event, at).await?;
            }
            "end_trial" => {
                let event = TrialEnded { member };
                outbox.raise_at_in(&mut tx, context, event, at).await?;
            }
            kind => bail!("job {} has the unknown kind {kind:?}", job.id),
        }
        outbox.commit(tx).await?;
    }
}
// ANCHOR_END: move
