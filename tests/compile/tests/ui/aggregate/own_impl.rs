use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid;

#[aggregate(events(OrderPaid))]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

impl Aggregate for Order {
    type Id = i64;
    const TYPE: &'static str = "Order";

    fn id(&self) -> &i64 {
        &self.id
    }

    fn root(&self) -> &AggregateRoot {
        &self.root
    }

    fn root_mut(&mut self) -> &mut AggregateRoot {
        &mut self.root
    }
}

fn main() {}
