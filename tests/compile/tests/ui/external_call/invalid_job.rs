use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Wanted {}

#[job]
async fn unnamed(_: &Wanted) -> Result<()> {
    Ok(())
}

#[job(name = "payment", on_unknown = operator)]
async fn payment(_: &Wanted) -> Result<()> {
    Ok(())
}

#[job(name = "retries", retries = 3)]
async fn retries(_: &Wanted) -> Result<()> {
    Ok(())
}

#[job(name = "never", attempts = 0, backoff = "1")]
async fn never(_: &Wanted) -> Result<()> {
    Ok(())
}

#[job(name = "both", own_handler, final_failure = failed)]
async fn both(_: &Wanted) -> Result<()> {
    Ok(())
}

#[job(name = "by_value")]
async fn by_value(_: &Wanted, _: Job) -> Result<()> {
    Ok(())
}

#[job(name = "no_result")]
async fn no_result(_: &Wanted) {
    todo!()
}

fn main() {}
