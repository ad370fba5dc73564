use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "lines", parent = ["tenant", "order_id"], unordered)]
    lines: Vec<Line>,
    root: AggregateRoot,
}

fn main() {}
