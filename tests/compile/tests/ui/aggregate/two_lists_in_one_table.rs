use outbox_runtime::prelude::*;

#[value_object]
pub struct Recipient {
    address: String,
}

#[aggregate]
pub struct Mail {
    id: i64,
    #[aggregate(children = "recipients", unordered)]
    to: Vec<Recipient>,
    #[aggregate(children = "recipients", unordered)]
    cc: Vec<Recipient>,
    root: AggregateRoot,
}

fn main() {}
