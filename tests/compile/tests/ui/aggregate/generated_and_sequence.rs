use outbox_runtime::prelude::*;

#[aggregate]
pub struct Order {
    #[aggregate(generated, sequence = "ids")]
    id: i64,
    root: AggregateRoot,
}

fn main() {}
