use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line<'a> {
    id: i64,
    order: &'a Order,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", unordered)]
    lines: Vec<Line<'static>>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
