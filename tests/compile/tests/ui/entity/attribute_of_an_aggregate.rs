use outbox_runtime::entity;

#[entity]
pub struct Line {
    #[aggregate(id)]
    sku: String,
}

fn main() {}
