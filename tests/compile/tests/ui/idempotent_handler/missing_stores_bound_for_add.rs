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

#[idempotent_handler(key = "{message_id}")]
async fn ship<DB: Backend>(event: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let mut order = Order { id: event.order_id, note: String::new(), root: AggregateRoot::new() };
    uow.add(&mut order).await
}

fn main() {}
