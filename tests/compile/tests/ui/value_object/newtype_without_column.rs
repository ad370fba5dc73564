use outbox_runtime::prelude::*;

#[value_object]
struct Estimate(std::time::Duration);

#[aggregate(table = "tasks")]
struct Task {
    id: i64,
    estimate: Estimate,
    root: AggregateRoot,
}

fn main() {}
