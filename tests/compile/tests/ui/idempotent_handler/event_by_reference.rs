use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn ship(_: &OrderPaid, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
