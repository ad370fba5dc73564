use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    note: String,
    root: AggregateRoot,
}

#[aggregate(table = "invoices")]
pub struct Invoice {
    id: i64,
    note: String,
    root: AggregateRoot,
}

#[idempotent_handler(key = "{message_id}")]
async fn ship<DB: Stores<Invoice>>(
    event: Envelope<OrderPaid>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let mut order = uow.get::<Order>(&event.order_id).await?;
    uow.save(&mut order).await
}

fn main() {}
