use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    pub order_id: i64,
}

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[aggregate(events(OrderPlaced OrderPaid))]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

impl Order {
    pub fn pay(&mut self) {
        self.raise(OrderPlaced { order_id: self.id });
        self.raise(OrderPaid { order_id: self.id });
    }
}

fn main() {}
