use outbox_runtime::prelude::*;

#[value_object(stored_as = i32)]
pub enum Status {
    Open,
    Paid { cents: i64 },
}

fn main() {}
