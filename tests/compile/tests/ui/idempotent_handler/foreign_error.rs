use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[derive(Debug, thiserror::Error)]
#[error("out of stock")]
pub struct OutOfStock;

#[idempotent_handler(key = "{message_id}")]
async fn ship(_: Envelope<OrderPaid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Err(OutOfStock)?
}

fn main() {}
