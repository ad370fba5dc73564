use outbox_runtime::prelude::*;

#[aggregate(unique(mail))]
pub struct Order {
    id: i64,
    email: String,
    root: AggregateRoot,
}

fn main() {}
