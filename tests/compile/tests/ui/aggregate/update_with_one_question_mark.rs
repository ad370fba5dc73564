#![deny(unused_must_use)]

use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

impl Order {
    fn pay(&mut self) -> Result<(), std::fmt::Error> {
        Ok(())
    }
}

pub async fn pay(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.update(&1, Order::pay).await?;
    Ok(())
}

fn main() {}
