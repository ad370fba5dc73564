use outbox_runtime::prelude::*;

#[value_object]
pub enum Status {
    Open { at: i32 },
    Closed { at: i64 },
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(embed)]
    status: Status,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
