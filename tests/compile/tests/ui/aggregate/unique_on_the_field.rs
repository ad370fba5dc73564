use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(unique)]
    email: String,
    root: AggregateRoot,
}

fn main() {}
