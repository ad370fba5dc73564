use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    #[entity(id)]
    number: i64,
    root: AggregateRoot,
}

async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&7).await
}

fn main() {}
