use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid;

mod domain {
    use super::*;

    #[aggregate(events(OrderPaid))]
    pub struct Order {
        id: i64,
        root: AggregateRoot,
    }
}

pub fn pay(order: &mut domain::Order) {
    order.raise(OrderPaid);
}

fn main() {}
