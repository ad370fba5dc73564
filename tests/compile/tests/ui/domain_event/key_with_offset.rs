use outbox_runtime::prelude::*;

type Time = time::OffsetDateTime;

#[derive(serde::Serialize, serde::Deserialize)]
pub struct Visit {
    pub starts_at: Option<Time>,
}

#[domain_event(version = 1, key = "{patient}:{visit.starts_at}")]
pub struct ReminderDue {
    pub patient: i64,
    pub visit: Visit,
}

#[domain_event(version = 1, key = "{at}")]
pub enum DoorEvent {
    Opened { at: time::UtcDateTime },
    Closed { at: Time },
}

#[domain_event(version = 1, offset_in_key)]
pub struct WithoutKey {}

fn main() {}
