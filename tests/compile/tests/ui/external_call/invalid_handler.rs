use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Paid {
    id: i64,
}

#[external_call(name = "charge", on_unknown = operator, handler(key = "{event.id}"))]
async fn charge(_: &Paid, _: &Call) -> Result<bool, CallError> {
    Ok(true)
}

#[external_call(name = "mail", on_unknown = repeat, handler())]
async fn mail(_: &Paid, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "text", on_unknown = repeat, handler(key = "{event.id}", after = mail))]
async fn text(_: &Paid, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "push", on_unknown = repeat, handler(key = "{event.order}"))]
async fn push(_: &Paid, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
