use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Wanted {
    customer: i64,
}

#[external_call(name = "payment", on_unknown = operator, queue(total = 2), unique = "{event.customer}")]
async fn payment(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "no_key", on_unknown = repeat, queue(each = 2))]
async fn no_key(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "none", on_unknown = repeat, queue(per = none, each = 2))]
async fn none(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "above", on_unknown = repeat, queue(per = tenant, each = 3, total = 2))]
async fn above(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "zero", on_unknown = repeat, queue(total = 0))]
async fn zero(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "word", on_unknown = repeat, queue(per = customer))]
async fn word(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "placeholder", on_unknown = repeat, unique = "{customer}")]
async fn placeholder(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "outside", on_unknown = repeat, total = 2)]
async fn outside(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
