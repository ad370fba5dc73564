use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[saga(id = i64)]
struct Shipping {}

#[saga(consumer = "shipping", correlate = id, after_end = dead_letter)]
impl Shipping {
    fn paid(_: &Paid, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

fn main() {}
