use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderShipped {
    pub carrier: &'static str,
}

fn main() {}
