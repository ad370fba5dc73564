use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.next_id::<Order>().await?;
    Ok(())
}

fn main() {}
