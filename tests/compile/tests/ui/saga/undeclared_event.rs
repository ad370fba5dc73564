use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    order_id: i64,
}

#[domain_event(version = 1)]
pub struct OrderPaid {
    order_id: i64,
}

#[domain_event(version = 1)]
pub struct StockWanted;

#[saga(id = i64)]
pub struct Fulfilment;

#[saga(consumer = "fulfilment", correlate = order_id)]
impl Fulfilment {
    fn placed(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    fn paid(&mut self, _: &OrderPaid, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(StockWanted);
        Next::Wait
    }
}

fn main() {}
