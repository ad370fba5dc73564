use outbox_runtime::prelude::*;

#[value_object(validate = Self::check)]
struct Period {
    since: i64,
    until: i64,
}

#[domain_event(version = 1)]
struct Renewed {
    term: Period,
}

fn main() {}
