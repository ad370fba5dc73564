use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Paid {
    id: i64,
}

#[external_call(name = "mail", on_unknown = repeat, handler(key = "{message_id}", grouped))]
async fn mail(_: &Paid, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
