use outbox_runtime::prelude::*;

use sqlx::Sqlite;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[derive(Debug, thiserror::Error)]
#[error("failed")]
pub struct Failed;

#[idempotent_handler(key = "{message_id}", consumr = "shipping")]
async fn ship(_event: Envelope<OrderPaid>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Failed> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", version = 1, retries = 3)]
async fn second(_event: Envelope<OrderPaid>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Failed> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", start = first)]
async fn third(_event: Envelope<OrderPaid>, _uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Failed> {
    Ok(())
}

fn main() {}
