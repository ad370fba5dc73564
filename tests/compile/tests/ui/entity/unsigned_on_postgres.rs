use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
    quantity: u32,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines")]
    lines: Vec<Line>,
    root: AggregateRoot,
}

fn stores<DB: Stores<Order>>() {}

fn store() {
    stores::<sqlx::Postgres>();
}

fn main() {}
