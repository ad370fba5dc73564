use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced;

#[domain_event(version = 1)]
pub struct OrderPaid;

#[aggregate(table = "orders", events(OrderPlaced))]
#[aggregate(events(OrderPlaced, OrderPaid), unique(reference))]
pub struct Order {
    id: i64,
    reference: String,
    root: AggregateRoot,
}

impl Order {
    pub fn pay(&mut self) {
        let _ = Self::by_reference("r");
        self.raise(OrderPlaced);
        self.raise(OrderPaid);
    }
}

fn main() {}
