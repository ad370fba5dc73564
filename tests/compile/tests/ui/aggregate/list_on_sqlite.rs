use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    tags: Vec<String>,
    root: AggregateRoot,
}

fn stores<DB: Stores<Order>>() {}

fn store() {
    stores::<sqlx::Sqlite>();
}

fn main() {}
