use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Booked {
    pub account: String,
    pub entry: i64,
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}", late = ignore))]
async fn book(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}", late = skip, number = event.entry, gap = skip))]
async fn second(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}", late = skip, number = "{event.entry}"))]
async fn third(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}", late = skip, number = event.entry, gap = wait, first = -1))]
async fn fourth(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}", lat = skip))]
async fn fifth(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", expires_after = "10")]
async fn sixth(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
