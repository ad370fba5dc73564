use outbox_runtime::prelude::*;
use serde::*; // the attribute does not resolve this import

#[derive(Serialize)]
#[domain_event(version = 1)]
pub struct OrderPlaced;

fn main() {}
