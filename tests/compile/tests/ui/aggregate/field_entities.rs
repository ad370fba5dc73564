use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    lines: Vec<Line>,
    root: AggregateRoot,
}

async fn touch(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, id: &i64) -> Result<()> {
    let mut order = uow.get::<Order>(id).await?;
    uow.save(&mut order).await
}

fn main() {}
