use outbox_runtime::entity;

#[entity]
pub struct Line {
    #[id]
    sku: String,
}

fn main() {}
