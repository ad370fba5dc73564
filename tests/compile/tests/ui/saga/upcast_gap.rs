use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    order_id: i64,
}

#[saga(id = i64)]
pub struct FulfilmentV1;

impl From<FulfilmentV1> for Fulfilment {
    fn from(_: FulfilmentV1) -> Self {
        Self
    }
}

#[saga(id = i64, version = 3, upcast_from = FulfilmentV1)]
pub struct Fulfilment;

#[saga(consumer = "fulfilment", correlate = order_id)]
impl Fulfilment {
    fn placed(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
        Self
    }
}

fn main() {}
