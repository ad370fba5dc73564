use outbox_runtime::prelude::*;

#[value_object(stored_as = i32)]
#[derive(Clone)]
struct Hours(u16);

impl TryFrom<i32> for Hours {
    type Error = std::num::TryFromIntError;

    fn try_from(hours: i32) -> Result<Self, Self::Error> {
        hours.try_into().map(Self)
    }
}

#[aggregate(table = "tasks")]
struct Task {
    id: i64,
    estimate: Hours,
    root: AggregateRoot,
}

fn main() {}
