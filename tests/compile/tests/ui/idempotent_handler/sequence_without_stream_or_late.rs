use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Booked {
    pub account: String,
    pub entry: i64,
}

#[idempotent_handler(key = "{message_id}", sequence(late = skip))]
async fn book(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}"))]
async fn second(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence())]
async fn third(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence)]
async fn fourth(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
