use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[value_object]
enum Priority {
    Low,
}

#[aggregate(table = "repairs", discriminator(kind = "Repair"))]
struct Repair {
    id: i64,
    #[aggregate(stored_as = i16)]
    priority: Priority,
    root: AggregateRoot,
}

#[entity(discriminator(owner_type = "Repair"))]
struct Part {
    id: i64,
}

#[value_object(discriminator(owner_type = "Repair"))]
struct Note {
    text: String,
}

fn main() {}
