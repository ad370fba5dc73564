use outbox_runtime::prelude::*;

#[derive(serde::Serialize)]
#[domain_event(version = 1)]
pub struct OrderPlaced;

fn main() {}
