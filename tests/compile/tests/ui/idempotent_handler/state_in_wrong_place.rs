use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[derive(Clone)]
pub struct Limits;

#[idempotent_handler(key = "{message_id}")]
async fn ship(
    _: Envelope<OrderPaid>,
    State(_limits): State<Limits>,
    _: &mut UnitOfWork<'_, sqlx::Sqlite>,
) -> Result<()> {
    Ok(())
}

fn main() {}
