use outbox_runtime::prelude::*;

#[value_object(stored_as = i32)]
#[derive(Clone)]
struct Hours {
    least: u16,
    most: u16,
}

#[aggregate(table = "tasks")]
struct Task {
    id: i64,
    estimate: Hours,
    root: AggregateRoot,
}

fn main() {}
