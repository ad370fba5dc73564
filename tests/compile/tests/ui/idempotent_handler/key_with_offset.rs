use outbox_runtime::prelude::*;
use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct Measured {
    pub at: time::OffsetDateTime,
}

#[idempotent_handler(key = "{event.at}")]
async fn in_the_key(_: &Measured, _: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{event.at}", late = skip))]
async fn in_the_stream(_: &Measured, _: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[external_call(name = "report", on_unknown = repeat, handler(key = "{event.at}"))]
async fn report(_: &Measured) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "kept", on_unknown = repeat, handler(key = "{event.at}", offset_in_key))]
async fn kept(_: &Measured) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
