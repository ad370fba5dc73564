use outbox_runtime::prelude::*;

#[domain_event(schema_version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

fn main() {}
