use std::sync::{Arc, Mutex};

use outbox_runtime::prelude::*;
use sqlx::Postgres;

use crate::order::OrderPaid;

#[idempotent_handler(consumer = "ledger", key = "{event.order_id}:book")]
async fn book(event: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("INSERT INTO ledger (order_id, cents) VALUES ($1, $2)")
        .bind(event.order_id)
        .bind(event.cents)
        .execute(&mut *uow.connection().await?)
        .await?;
    Ok(()) // the runtime commits
}

#[external_call(name = "mail.receipt", on_unknown = repeat, handler(key = "{event.order_id}"))]
async fn send_receipt(
    event: &OrderPaid,
    call: &Call,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let sent = mailer.send(call.key(), &event.email).await;
    sent.map_err(CallError::unknown)
}

/// A fake that records the recipients. Replace it with your client.
#[derive(Clone, Default)]
pub struct Mailer(pub Arc<Mutex<Vec<String>>>);

impl Mailer {
    async fn send(&self, _idempotency_key: &str, to: &str) -> std::io::Result<()> {
        self.0.lock().unwrap().push(to.to_owned());
        Ok(())
    }
}
