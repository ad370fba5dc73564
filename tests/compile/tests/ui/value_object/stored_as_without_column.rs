use outbox_runtime::prelude::*;

#[value_object(stored_as = u128)]
#[derive(Clone)]
struct Hours(u16);

#[aggregate(table = "tasks")]
struct Task {
    id: i64,
    estimate: Hours,
    root: AggregateRoot,
}

fn main() {}
