use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: Option<i64>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&Some(1)).await
}

fn main() {}
