use outbox_runtime::prelude::*;

pub enum OrderEvent {
    Paid,
}

#[aggregate]
pub struct Order {
    id: i64,
    events: Vec<OrderEvent>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
