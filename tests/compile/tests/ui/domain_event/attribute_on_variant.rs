use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub enum ItemEvent {
    #[domain_event(name = "item.planned")]
    Planned { item: i64 },
    #[domain_event(name = "item.done")]
    Done { item: i64 },
}

fn main() {}
