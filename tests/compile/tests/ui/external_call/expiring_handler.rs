use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[external_call(name = "mail", on_unknown = repeat, handler(key = "{message_id}", expires_after = "10m"))]
async fn mail(_: &Paid, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
