use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
}

#[value_object(id)]
#[derive(Clone)]
pub struct Key {
    tenant: String,
    id: i64,
}

#[aggregate]
pub struct Order {
    #[aggregate(id, embed)]
    id: Key,
    #[aggregate(children = "lines", parent = "order_id", unordered)]
    lines: Vec<Line>,
    root: AggregateRoot,
}

fn main() {}
