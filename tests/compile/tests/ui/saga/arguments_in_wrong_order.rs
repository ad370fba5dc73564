use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    pub order_id: i64,
}

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[domain_event(version = 1)]
pub struct StockWanted {
    pub order_id: i64,
}

#[saga(id = i64, events(StockWanted))]
pub struct Fulfilment {
    cents: i64,
}

#[saga(consumer = "fulfilment", correlate = order_id)]
impl Fulfilment {
    fn placed(saga: &mut SagaContext<Self>, event: &OrderPlaced) -> Self {
        saga.raise(StockWanted { order_id: event.order_id });
        saga.schedule(Self::NOT_PAID, std::time::Duration::from_secs(60));
        Self { cents: 0 }
    }

    fn paid(&mut self, _: &OrderPaid, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(StockWanted { order_id: saga.id() });
        Next::Wait
    }

    #[timeout]
    fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

fn main() {}
