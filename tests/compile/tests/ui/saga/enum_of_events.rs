use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Issued {
    pub policy: i64,
}

#[domain_event(version = 1)]
pub struct Lapsed {
    pub policy: i64,
}

#[domain_event(transparent)]
pub enum PolicyEvent {
    Issued(Issued),
    Lapsed(Lapsed),
}

#[saga(id = i64)]
pub struct ByField;

#[saga(consumer = "by-field", correlate = policy)]
impl ByField {
    fn first(_: &PolicyEvent, _: &mut SagaContext<Self>) -> Self {
        Self
    }
}

#[domain_event(transparent)]
pub enum Ending {
    Lapsed(Lapsed),
}

#[saga(id = i64)]
pub struct TwoEnums;

#[saga(consumer = "two-enums")]
impl TwoEnums {
    #[correlate(1)]
    fn first(_: &PolicyEvent, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    #[correlate(1)]
    fn ended(&mut self, _: &Ending, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

fn main() {}
