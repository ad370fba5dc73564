use outbox_runtime::prelude::*;

#[derive(serde::Serialize, serde::Deserialize)]
#[value_object(check = Self::check)]
struct Period {
    since: i64,
    until: i64,
}

impl Period {
    fn check(&self) -> Result<(), ()> {
        Ok(())
    }
}

#[domain_event(version = 1)]
struct Renewed {
    term: Period,
}

fn main() {}
