use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Booked {
    pub account: String,
    pub entry: i64,
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{message_id}", late = skip))]
async fn book(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.account}:{event.entry}", late = skip, number = event.entry))]
async fn second(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
