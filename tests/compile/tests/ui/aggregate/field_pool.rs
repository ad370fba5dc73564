use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    pool: sqlx::SqlitePool,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
