use outbox_runtime::entity;
use outbox_runtime::prelude::*;

pub trait Priced {}
#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", unordered)]
    lines: Vec<Box<dyn Priced + Send + Sync>>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
