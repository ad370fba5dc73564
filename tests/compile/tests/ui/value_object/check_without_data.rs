use outbox_runtime::prelude::*;

#[value_object(check = Self::check)]
enum Period {
    Month,
    Year,
}

#[domain_event(version = 1)]
struct Renewed {
    term: Period,
}

fn main() {}
