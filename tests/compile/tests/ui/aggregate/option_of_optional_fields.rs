use outbox_runtime::prelude::*;

#[value_object]
pub struct Note {
    text: Option<String>,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(embed)]
    note: Option<Note>,
    root: AggregateRoot,
}

fn main() {}
