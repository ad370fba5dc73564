use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct PaymentWanted {
    cents: i64,
}

#[derive(serde::Serialize, serde::Deserialize)]
struct Charged;

#[external_call(name = "charge", on_unknown = operator)]
async fn charge(_: &PaymentWanted, _: &Call) -> Result<Charged, CallError> {
    Ok(Charged)
}

#[idempotent_handler(consumer = "payment", key = "{message_id}", after = charge)]
async fn charged(_: Envelope<RefundWanted>, _: &mut UnitOfWork<'_, sqlx::Sqlite>, _: Answer<Charged>) -> Result<()> {
    Ok(())
}

#[domain_event(version = 1)]
struct RefundWanted;

fn main() {}
