use outbox_runtime::prelude::*;

#[value_object]
pub enum Status {
    Open = 1,
    Paid = 2,
}

#[value_object(stored_as = String)]
pub enum Silenced {
    Open = 1,
}

fn main() {}
