use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid;

#[entity]
pub struct Line {
    id: i64,
}

impl Line {
    pub fn pay(&mut self) {
        self.raise(OrderPaid);
    }
}

fn main() {}
