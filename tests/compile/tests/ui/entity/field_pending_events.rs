use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub enum LineEvent {
    Paid,
}

#[entity]
pub struct Line {
    id: i64,
    pending: Vec<LineEvent>,
}

fn main() {}
