use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Booked {
    pub account: String,
    pub entry: i64,
}

#[idempotent_handler(key = "{event.account}", sequence(of = "{event.account}", late = skip, number = event.entry, gap = wait))]
async fn book(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
