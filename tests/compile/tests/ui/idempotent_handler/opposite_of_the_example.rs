use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[idempotent_handler(key = "{message_id}", start = latest)]
async fn ship(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", grouped = false)]
async fn bill(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", ungrouped)]
async fn count(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", timeout = "0s")]
async fn export(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{aggregate_id}", late = skip, gap = skip))]
async fn track(_: Envelope<Paid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
