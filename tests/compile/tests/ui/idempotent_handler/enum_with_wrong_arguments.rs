use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Planned {
    pub item: i64,
}

#[domain_event(version = 1)]
pub struct Done {
    pub item: i64,
}

#[domain_event(transparent)]
pub enum ItemEvent {
    Planned(Planned),
    Done(Done),
}

#[idempotent_handler(key = "board")]
async fn constant(_: &ItemEvent, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{aggregate_id}")]
async fn of_aggregate(_: &ItemEvent, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{event.item}")]
async fn of_field(_: &ItemEvent, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", versions = 1..=1)]
async fn with_versions(_: &ItemEvent, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
