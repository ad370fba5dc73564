use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct Paid {}

#[idempotent_handler(key = "{message_id}", grouped)]
async fn slice<DB: Backend>(_: &[Envelope<Paid>], _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", grouped, expires_after = "1m")]
async fn expiring<DB: Backend>(_: Envelope<Paid>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

fn main() {}
