use std::sync::{Arc, Mutex};

use outbox_runtime::prelude::*;
use sqlx::Postgres;

use crate::order::OrderPaid;

#[idempotent_handler(consumer = "ledger", key = "{event.order_id}:book")]
async fn book(event: &OrderPaid, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("INSERT INTO ledger (order_id, cents) VALUES ($1, $2)")
        .bind(event.order_id)
        .bind(event.cents)
        .execute(uow.connection().await?)
        .await?;
    Ok(()) // the runtime commits
}

#[external_call(name = "mail.receipt", on_unknown = repeat, handler)]
async fn send_receipt(event: &OrderPaid, State(mailer): State<Mailer>) -> Result<(), CallError> {
    let sent = mailer.send(&event.email).await;
    sent.map_err(CallError::unknown)
}

/// A fake that records the recipients. Replace it with your client.
#[derive(Clone, Default)]
pub struct Mailer(pub Arc<Mutex<Vec<String>>>);

impl Mailer {
    async fn send(&self, to: &str) -> std::io::Result<()> {
        self.0.lock().unwrap().push(to.to_owned());
        Ok(())
    }
}
