use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    #[cfg_attr(all(), aggregate(json))]
    notes: Vec<(i64, String)>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
