use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Issued {
    pub policy: i64,
}

#[domain_event(version = 1)]
pub struct Lapsed {
    pub policy: i64,
}

#[domain_event(transparent)]
pub enum PolicyEvent {
    Issued(Issued),
    Lapsed(Lapsed),
}

#[job(name = "print", queue(per = "{event.policy}"))]
async fn print(_: &PolicyEvent) -> Result<()> {
    Ok(())
}

#[job(name = "mail", handler(key = "{event.policy()}"))]
async fn mail(_: &PolicyEvent) -> Result<()> {
    Ok(())
}

async fn cancel(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<bool> {
    uow.cancel_scheduled::<PolicyEvent>("7").await
}

fn main() {}
