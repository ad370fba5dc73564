use outbox_runtime::entity;

#[entity]
pub struct Line {
    id: Option<i64>,
}

fn main() {}
