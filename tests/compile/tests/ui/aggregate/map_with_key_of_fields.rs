use outbox_runtime::prelude::*;

#[value_object]
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    aisle: i32,
    shelf: i32,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", column = "quantity")]
    lines: std::collections::BTreeMap<Place, i32>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}
