use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", key_column = "sku", column = "sku")]
    lines: std::collections::BTreeMap<String, i32>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
