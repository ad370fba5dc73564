use outbox_runtime::prelude::*;

#[aggregate(rename_all = "camelcase")]
pub struct Order {
    id: i64,
    due_at: i64,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
