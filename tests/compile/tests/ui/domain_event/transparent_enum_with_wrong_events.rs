use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Planned {
    pub item: i64,
}

#[domain_event(version = 1)]
pub struct Done {
    pub item: i64,
}

pub struct Removed;

#[domain_event(transparent)]
pub enum WithOtherType {
    Planned(Planned),
    Removed(Removed),
}

#[domain_event(transparent)]
pub enum WithDuplicate {
    Done(Done),
    DoneAgain(Done),
}

fn main() {}
