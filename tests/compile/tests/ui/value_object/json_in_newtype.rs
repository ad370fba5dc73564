use outbox_runtime::prelude::*;

#[value_object]
pub struct Tags(#[value_object(json)] Vec<String>);

#[aggregate]
pub struct Order {
    id: i64,
    tags: Tags,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
