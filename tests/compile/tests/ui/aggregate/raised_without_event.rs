use outbox_runtime::prelude::*;
use outbox_runtime::testing::raised;

#[domain_event(version = 1)]
#[derive(Debug)]
pub struct OrderPaid;

#[aggregate(events(OrderPaid))]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

pub fn check(order: &Order) {
    assert_eq!(raised(order), [OrderPaid]);
}

fn main() {}
