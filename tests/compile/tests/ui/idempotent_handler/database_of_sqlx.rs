use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn ship<DB: sqlx::Database>(
    _: Envelope<OrderPaid>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.raise(OrderPaid { order_id: 1 })
}

fn main() {}
