use outbox_runtime::prelude::*;

#[aggregate]
pub struct Customer {
    id: i64,
    root: AggregateRoot,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", unordered)]
    customers: Vec<Customer>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
