use outbox_runtime::entity;

#[entity]
pub struct Line {
    sku: String,
}

fn main() {}
