use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Planned {
    pub item: i64,
}

#[domain_event(version = 1)]
pub struct Done {
    pub item: i64,
}

pub enum ItemEvent {
    Planned(Planned),
    Done(Done),
}

#[aggregate(events(ItemEvent))]
pub struct Item {
    id: i64,
    root: AggregateRoot,
}

fn main() {}
