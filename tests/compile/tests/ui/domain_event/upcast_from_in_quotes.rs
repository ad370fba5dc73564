use outbox_runtime::prelude::*;

#[domain_event(version = 1, name = "paid")]
pub struct OrderPaidV1;

#[domain_event(version = 2, name = "paid", upcast_from = "OrderPaidV1")]
pub struct OrderPaid {
    pub order_id: i64,
}

fn main() {}
