use outbox_runtime::prelude::*;

#[value_object(stored_as = i64, check = Self::check)]
struct Period(u8);

#[domain_event(version = 1)]
struct Renewed {
    term: Period,
}

fn main() {}
