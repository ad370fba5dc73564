use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    total: u64,
    root: AggregateRoot,
}

async fn touch(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, id: &i64) -> Result<()> {
    let mut order = uow.get::<Order>(id).await?;
    uow.save(&mut order).await
}

fn main() {}
