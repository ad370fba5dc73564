use outbox_runtime::prelude::*;

#[value_object(id)]
#[derive(Clone)]
pub struct Key {
    tenant: String,
    id: i64,
}

#[aggregate]
pub struct Order {
    #[aggregate(id, embed, generated)]
    id: Key,
    root: AggregateRoot,
}

fn main() {}
