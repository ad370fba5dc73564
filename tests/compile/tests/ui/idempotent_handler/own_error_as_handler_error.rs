use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

struct OutOfStock;

fn reserve(_order_id: i64) -> Result<(), OutOfStock> {
    Err(OutOfStock)
}

#[idempotent_handler(key = "{message_id}")]
async fn ship(event: &OrderPaid, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<(), HandlerError> {
    reserve(event.order_id)?;
    Ok(())
}

fn main() {}
