use outbox_runtime::prelude::*;

// There is only one error, because the aggregate that embeds it still compiles.
#[value_object(crat = "outbox_runtime")]
pub struct Money {
    cents: i64,
}

#[aggregate]
pub struct Product {
    id: i64,
    #[aggregate(embed)]
    price: Money,
    root: AggregateRoot,
}

fn main() {}
