use outbox_runtime::prelude::*;

#[value_object(stored_as = u64)]
enum Priority {
    Low = 1,
}

#[aggregate(table = "repairs")]
struct Repair {
    id: i64,
    priority: Priority,
    root: AggregateRoot,
}

fn main() {}
