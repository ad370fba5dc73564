use outbox_runtime::prelude::*;

#[domain_event(name = "order.placed")]
#[derive(Debug)]
#[domain_event(version = 1)]
pub struct OrderPlaced;

fn main() {}
