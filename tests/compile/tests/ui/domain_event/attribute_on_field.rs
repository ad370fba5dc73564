use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    #[domain_event(key)]
    pub order_id: i64,
}

fn main() {}
