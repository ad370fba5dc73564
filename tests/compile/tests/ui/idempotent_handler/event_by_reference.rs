use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn ship(_: &mut OrderPaid, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

pub struct OrderSent {
    pub order_id: i64,
}

#[idempotent_handler(key = "{event.order_id}")]
async fn track(_: &OrderSent, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
