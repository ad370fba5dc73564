use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Ordered {}

#[external_call(name = "number", on_unknown = repeat, rate_limit = 10)]
async fn number(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "zero", on_unknown = repeat, rate_limit = "0/s")]
async fn zero(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "words", on_unknown = repeat, rate_limit = "10 per second")]
async fn words(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "high", on_unknown = repeat, rate_limit = "20000/s")]
async fn high(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "guessed", on_unknown = repeat, rate = "10/s")]
async fn guessed(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "burst", on_unknown = repeat, burst = 5)]
async fn burst(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "misplaced", on_unknown = repeat, failure_event = failed)]
async fn misplaced(_: &Ordered, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn main() {}
