use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(generated)]
    number: i64,
    root: AggregateRoot,
}

fn main() {}
