use outbox_runtime::prelude::*;

#[value_object(stored_as = i32)]
#[derive(Clone)]
struct Hours(u16);

impl From<Hours> for i32 {
    fn from(hours: Hours) -> Self {
        hours.0.into()
    }
}

#[aggregate(table = "tasks")]
struct Task {
    id: i64,
    estimate: Hours,
    root: AggregateRoot,
}

fn main() {}
