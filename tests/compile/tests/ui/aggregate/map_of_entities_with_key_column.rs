use outbox_runtime::prelude::*;

#[outbox_runtime::entity]
pub struct Line {
    id: i64,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", key_column = "sku")]
    lines: std::collections::BTreeMap<i64, Line>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
