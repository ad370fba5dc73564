use std::path::PathBuf;

use outbox_runtime::prelude::*;

use crate::billing::InvoiceIssued;
use crate::db::Outbox;
use crate::order::{Order, OrderId};

#[external_call(name = "mail.invoice", on_unknown = repeat, handler)]
async fn send_invoice(
    event: &InvoiceIssued,
    call: &Call,
    State(outbox): State<Outbox>,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let to = address(&outbox, event.order_id).await;
    let to = to.map_err(CallError::not_sent)?;
    let text = format!("You have paid {} cents.", event.cents);
    mailer.send(call.key(), &to, &text).await
}

async fn address(outbox: &Outbox, id: OrderId) -> Result<String> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    Ok(uow.get::<Order>(&id).await?.email)
}

/// Writes each mail to a file in this folder.
#[derive(Clone)]
pub struct Mailer(pub PathBuf);

impl Mailer {
    async fn send(&self, key: &str, to: &str, text: &str) -> Result<(), CallError> {
        if !to.contains('@') || to.contains(char::is_control) {
            return Err(CallError::permanent("the address is invalid"));
        }
        let folder = tokio::fs::create_dir_all(&self.0).await;
        folder.map_err(CallError::not_sent)?;
        let sent = tokio::fs::write(self.0.join(key), format!("To {to}: {text}\n")).await;
        sent.map_err(CallError::unknown)
    }
}
