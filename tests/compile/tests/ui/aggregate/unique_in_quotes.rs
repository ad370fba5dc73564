use outbox_runtime::prelude::*;

#[aggregate(unique("email"))]
pub struct Customer {
    id: i64,
    email: String,
    root: AggregateRoot,
}

fn find() {
    let _ = Customer::by_email("a@example.com");
}

fn main() {}
