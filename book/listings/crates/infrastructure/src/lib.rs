//! The handlers of orders.

use orders_domain::{Order, PaymentReceived, WrongAmount};
use outbox_runtime::prelude::*;
use sqlx::Postgres;

#[idempotent_handler(consumer = "orders.pay", key = "{message_id}")]
async fn pay(
    event: Envelope<PaymentReceived>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), PayError> {
    let pay = |order: &mut Order| order.pay(event.cents);
    Ok(uow.update(&event.order_id, pay).await??)
}

#[derive(Debug, thiserror::Error)]
enum PayError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error(transparent)]
    Amount(#[from] WrongAmount),
}

impl Classify for PayError {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::Store(error) => error.failure_kind(),
            Self::Amount(_) => FailureKind::Permanent,
        }
    }
}
