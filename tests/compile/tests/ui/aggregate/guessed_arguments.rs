use outbox_runtime::prelude::*;

#[aggregate(stored_copy)]
pub struct Order {
    #[aggregate(primary_key)]
    number: i64,
    root: AggregateRoot,
}

#[aggregate(tenant = "tenant_id")]
pub struct Cart {
    id: i64,
    root: AggregateRoot,
}

#[aggregate]
pub struct Product {
    id: i64,
    #[aggregate(json, default)]
    tags: Vec<String>,
    root: AggregateRoot,
}

async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.get::<Order>(&1).await?.stored_copy();
    Ok(())
}

fn main() {}
