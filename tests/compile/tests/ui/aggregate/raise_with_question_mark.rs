use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid;

#[aggregate(events(OrderPaid))]
pub struct Order {
    id: i64,
    root: AggregateRoot,
}

impl Order {
    pub fn pay(&mut self) -> Result<()> {
        self.raise(OrderPaid)?;
        Ok(())
    }
}

fn main() {}
