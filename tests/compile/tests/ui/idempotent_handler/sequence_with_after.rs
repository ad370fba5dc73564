use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Booked {
    pub account: String,
    pub entry: i64,
}

#[external_call(name = "notify", on_unknown = operator)]
async fn notify(_event: &Booked, _call: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", after = notify, sequence(of = "{event.account}", late = skip))]
async fn book(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", after = notify, expires_after = "10m")]
async fn second(_event: Envelope<Booked>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
