use outbox_runtime::prelude::*;

#[value_object(stored_as = i16)]
pub enum Status {
    Open = 1,
    Paid,
    Shipped,
}

fn main() {}
