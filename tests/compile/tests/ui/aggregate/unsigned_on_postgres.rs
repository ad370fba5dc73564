use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    quantity: u32,
    root: AggregateRoot,
}

fn stores<DB: Stores<Order>>() {}

fn store() {
    stores::<sqlx::Postgres>();
}

fn main() {}
