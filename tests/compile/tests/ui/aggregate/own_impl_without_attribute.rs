use outbox_runtime::prelude::*;

impl Aggregate for Order {
    type Id = i64;
    const TYPE: &'static str = "Order";

    fn id(&self) -> &i64 {
        &self.id
    }

    fn root(&self) -> &AggregateRoot {
        &self.root
    }

    fn root_mut(&mut self) -> &mut AggregateRoot {
        &mut self.root
    }
}
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
