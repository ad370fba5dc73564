use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct PaymentWanted {
    cents: i64,
}

#[derive(serde::Serialize, serde::Deserialize)]
struct Charged;

#[external_call(on_unknown = never, timeout = none, concurrency = 0)]
fn charge(_: Envelope<PaymentWanted>, _: String, _: u8) -> Result<Charged> {
    Ok(Charged)
}

#[idempotent_handler(consumer = "payment", key = "{message_id}", after = charge)]
async fn charged(_: Envelope<PaymentWanted>, _: &mut UnitOfWork<'_, sqlx::Sqlite>, _: Answer<Charged>) -> Result<()> {
    Ok(())
}

fn main() {}
