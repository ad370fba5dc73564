use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
#[derive(Debug, Clone, PartialEq)]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

fn is_copied(order: Order) -> bool {
    order.clone() == order
}

fn main() {}
