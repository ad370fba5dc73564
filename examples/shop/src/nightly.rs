use outbox_runtime::prelude::*;

use crate::db::Uow;

#[domain_event(version = 1, name = "shop.day-ended")]
pub struct DayEnded {}

#[idempotent_handler(consumer = "billing.book", key = "{message_id}")]
async fn book(tick: Envelope<DayEnded>, uow: &mut Uow<'_>) -> Result<()> {
    sqlx::query("UPDATE invoices SET booked_on = $1 WHERE booked_on IS NULL")
        .bind(tick.metadata.local_time()?.date())
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}
