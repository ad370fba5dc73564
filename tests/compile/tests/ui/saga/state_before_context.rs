use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Paid {
    id: i64,
}

#[saga(id = i64)]
struct Shipping {}

#[saga(consumer = "shipping", correlate = id)]
impl Shipping {
    fn paid(_: &Paid, _: State<u32>, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

fn main() {}
