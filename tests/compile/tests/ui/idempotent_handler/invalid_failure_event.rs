use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Ordered {}

#[domain_event(version = 1)]
struct Failed {}

fn by_value(_: Ordered) -> Failed {
    Failed {}
}

fn text(_: Envelope<Ordered>) -> String {
    String::new()
}

#[idempotent_handler(key = "{message_id}", final_failure = Failed)]
async fn a_type(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", on_failure = failed)]
async fn guessed(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", rate_limit = "10/s")]
async fn misplaced(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", final_failure = by_value)]
async fn argument(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", final_failure = text)]
async fn result(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", failure_event = text)]
async fn removed(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", sequence(of = "{aggregate_id}", late = skip, number = event.number, gap = wait), final_failure = text)]
async fn stream(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

async fn later(_: Envelope<Ordered>) -> Failed {
    Failed {}
}

fn with_state(_: Envelope<Ordered>, _: State<i64>) -> Failed {
    Failed {}
}

#[idempotent_handler(key = "{message_id}", final_failure = later)]
async fn asynchronous(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", final_failure = with_state)]
async fn two_arguments(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
