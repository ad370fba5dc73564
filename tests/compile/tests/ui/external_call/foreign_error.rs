use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[external_call(name = "charge", on_unknown = operator)]
async fn charge(_: &OrderPaid, _: &Call) -> Result<String, CallError> {
    "7".parse::<u8>()?;
    Ok(String::new())
}

#[idempotent_handler(key = "{message_id}", after = charge)]
async fn charged(
    _: Envelope<OrderPaid>,
    _: &mut UnitOfWork<'_, sqlx::Sqlite>,
    _: Answer<String>,
) -> Result<()> {
    Ok(())
}

fn main() {}
