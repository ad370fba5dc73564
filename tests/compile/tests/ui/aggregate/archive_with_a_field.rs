use outbox_runtime::prelude::*;

#[aggregate(archive = "deleted_at")]
pub struct Order {
    id: i64,
    deleted_at: Option<String>,
    root: AggregateRoot,
}

fn main() {}
