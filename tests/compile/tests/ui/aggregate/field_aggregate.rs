use outbox_runtime::prelude::*;

#[aggregate]
pub struct Buyer {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    buyer: Option<Buyer>,
    root: AggregateRoot,
}

async fn touch(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, id: &i64) -> Result<()> {
    let mut order = uow.get::<Order>(id).await?;
    uow.save(&mut order).await
}

fn main() {}
