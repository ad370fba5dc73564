use outbox_runtime::prelude::*;

#[idempotent_handler(key = "{event.order_id}")]
async fn ship(_: Envelope<OrderPaid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}
