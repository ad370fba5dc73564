use outbox_runtime::prelude::*;
use time::OffsetDateTime;

#[value_object(id)]
#[derive(Clone)]
pub struct SlotId {
    room: i64,
    starts_at: OffsetDateTime,
}

#[aggregate]
pub struct Slot {
    #[aggregate(id, embed)]
    id: SlotId,
    root: AggregateRoot,
}

#[saga(id = OffsetDateTime)]
pub struct Closing {}

fn main() {}
