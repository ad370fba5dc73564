use outbox_runtime::prelude::*;

#[value_object(check = Self::is_valid)]
struct Period {
    since: i64,
    until: i64,
}

impl Period {
    fn is_valid(&self) -> bool {
        self.since <= self.until
    }
}

#[domain_event(version = 1)]
struct Renewed {
    term: Period,
}

fn main() {}
