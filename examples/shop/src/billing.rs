use outbox_runtime::prelude::*;

use crate::db::Uow;
use crate::order::{OrderId, OrderPaid};

#[domain_event(version = 1, name = "shop.invoice-issued")]
pub struct InvoiceIssued {
    pub order_id: OrderId,
    pub cents: i64,
}

#[aggregate(table = "invoices", events(InvoiceIssued))]
pub struct Invoice {
    #[aggregate(id)]
    order_id: OrderId,
    cents: i64,
    root: AggregateRoot,
}

#[idempotent_handler(consumer = "billing.issue", key = "{event.order_id}")]
async fn issue(event: &OrderPaid, uow: &mut Uow<'_>) -> Result<()> {
    let (order_id, cents) = (event.order_id, event.cents);
    let mut invoice = Invoice {
        order_id,
        cents,
        root: AggregateRoot::new(),
    };
    invoice.raise(InvoiceIssued { order_id, cents });
    uow.add(&mut invoice).await
}
