use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};

#[domain_event(version = 1)]
pub struct OrderPlaced {
    order_id: i64,
}

#[derive(Debug, Serialize, Deserialize)]
#[saga(id = i64)]
pub struct Fulfilment {
    is_paid: bool,
}

#[saga(consumer = "ordering.fulfilment", correlate = order_id)]
impl Fulfilment {
    fn start(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
        Self { is_paid: false }
    }
}

fn main() {}
