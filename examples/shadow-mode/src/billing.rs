//! The service that consumes the shop's events before, during and after the switch.

use outbox_runtime::broker::{ConfigError, open};
use outbox_runtime::prelude::*;

use crate::database::ShopDb;
use crate::shop::ItemAdded;
use crate::streams::Source;

// ANCHOR: billing
/// The copies of an event have different message ids, so the key is the event's own.
/// They can differ in a time, so `shared_key` lets the first one win.
#[idempotent_handler(consumer = "billing.add-line", key = "{event.event_id}", shared_key)]
async fn add_line<DB: ShopDb>(
    event: Envelope<ItemAdded>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let connection = uow.connection().await?;
    Ok(DB::add_invoice_line(connection, &event.order_id, event.item.cents).await?)
}

/// An instance of billing.
pub fn app<DB: ShopDb>(
    outbox: Outbox<DB>,
    broker_url: &str,
    source: Source,
) -> Result<App<DB>, ConfigError> {
    let broker = open(broker_url, source.options()?)?;
    // The second copy of an event can arrive weeks later. Its key must still be in the inbox.
    let app = App::new(outbox).keep_everything();
    Ok(app.subscriber(broker).without_relay())
}
// ANCHOR_END: billing
