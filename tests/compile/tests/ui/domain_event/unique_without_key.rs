use outbox_runtime::prelude::*;

#[domain_event(version = 1, unique_across_tenants)]
pub struct OrderPlaced {
    pub order_id: i64,
}

fn main() {}
