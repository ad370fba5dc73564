use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.find_all::<Order>("SELECT id FROM orders").await?;
    Ok(())
}

fn main() {}
