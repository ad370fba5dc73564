use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[aggregate(require_event)]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(require_event, events())]
pub struct Cart {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(require_event, events(Paid))]
pub struct Valid {
    id: i64,
    root: AggregateRoot,
}

fn main() {}
