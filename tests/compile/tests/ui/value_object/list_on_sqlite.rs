use outbox_runtime::prelude::*;

#[value_object]
pub struct Note {
    tags: Vec<String>,
}

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    #[aggregate(children = "notes")]
    notes: Vec<Note>,
    root: AggregateRoot,
}

#[aggregate(table = "carts")]
pub struct Cart {
    id: i64,
    #[aggregate(embed)]
    note: Option<Note>,
    root: AggregateRoot,
}

fn stores<DB: Stores<A>, A: Aggregate>() {}

fn store() {
    stores::<sqlx::Sqlite, Order>();
    stores::<sqlx::Sqlite, Cart>();
}

fn main() {}
