use outbox_runtime::prelude::*;

#[value_object(id)]
#[derive(Clone)]
pub struct Key {
    tenant: String,
    number: i64,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: Key,
    root: AggregateRoot,
}

async fn touch(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, id: &Key) -> Result<()> {
    let mut order = uow.get::<Order>(id).await?;
    uow.save(&mut order).await
}

fn main() {}
