use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
    root: AggregateRoot,
}

fn main() {}
