use outbox_runtime::prelude::*;

#[value_object(id)]
#[derive(Clone)]
pub struct Key {
    tenant: Option<String>,
    id: i64,
}

fn main() {}
