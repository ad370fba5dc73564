use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[idempotent_handler(key = "{message_id}", grouped = 50)]
async fn ship(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", cron = "0 3 * * *")]
async fn bill(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", with_tenant)]
async fn count(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{tenant}:{event.id}")]
async fn export(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", timeouts = 5)]
async fn track(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
