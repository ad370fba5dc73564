use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[derive(Clone)]
pub struct Limits;

mod axum {
    pub struct State<S>(pub S);
}

use axum::State;

#[idempotent_handler(key = "{message_id}")]
async fn ship(_: Envelope<OrderPaid>, _: &mut UnitOfWork<'_, sqlx::Sqlite>, State(_limits): State<Limits>) -> Result<()> {
    Ok(())
}

fn main() {}
