use outbox_runtime::prelude::*;

#[aggregate]
pub struct Book {
    id: i64,
    #[aggregate(children = "tags", column = "tag", discriminator(owner_type), unordered)]
    tags: Vec<String>,
    root: AggregateRoot,
}

fn main() {}
