//! Connects the use cases to PostgreSQL and to events.

use anyhow::Result;
use async_trait::async_trait;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

use crate::application::{Members, award_bonus};
use crate::domain::Member;
use crate::jobs::SignedUp;

// ANCHOR: adapter
#[async_trait]
impl Members for UnitOfWork<'_, Postgres> {
    async fn load(&mut self, id: i64) -> Result<Member> {
        Ok(self.get_for_update(&id).await?)
    }

    async fn store(&mut self, member: &mut Member) -> Result<()> {
        match member.root().is_new() {
            true => Ok(self.add(member).await?),
            false => Ok(self.save(member).await?),
        }
    }
}
// ANCHOR_END: adapter

// ANCHOR: handler
#[idempotent_handler(consumer = "members.bonus", key = "{event.member}")]
async fn bonus(event: Envelope<SignedUp>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    award_bonus(uow, event.member).await?;
    Ok(())
}
// ANCHOR_END: handler
