use outbox_runtime::prelude::*;

typed_id! { pub struct OrderId(i64) }

pub fn first() -> OrderId {
    OrderId::from(1)
}

fn main() {}
