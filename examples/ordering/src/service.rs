//! The commands and the handler. Each is one transaction.

use outbox_runtime::prelude::*;
use sqlx::Sqlite;

use crate::buyer::{Buyer, PaymentMethod};
use crate::order::{Address, LineItem, Order, OrderError, OrderId, OrderPlaced, Payer};

#[derive(Debug, thiserror::Error)]
pub(crate) enum ServiceError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error(transparent)]
    Order(#[from] OrderError),
}

/// Finds or creates the buyer and the payment method. Call it with `retry`: if two requests create the same buyer, the
/// second one gets a conflict, and its next attempt finds the buyer.
pub(crate) async fn register_card(
    outbox: &Outbox<Sqlite>,
    login: &str,
    token: &str,
) -> Result<Payer> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut buyer = match uow.find_by(Buyer::by_login(login)).await? {
        Some(buyer) => buyer,
        None => {
            let mut buyer = Buyer::register(uow.next_id::<Buyer>().await?, login);
            uow.add(&mut buyer).await?;
            buyer
        }
    };
    let payment_method_id = match buyer.method_with(token) {
        Some(id) => id,
        None => {
            let id = uow.next_id::<PaymentMethod>().await?;
            buyer.add_method(id.clone(), token);
            uow.save(&mut buyer).await?;
            id
        }
    };
    uow.commit().await?;
    Ok(Payer {
        buyer_id: buyer.id().clone(),
        payment_method_id,
    })
}

/// Creates an order with one piece of each product. A product is its SKU and its price in cents.
pub(crate) async fn draft_order(
    outbox: &Outbox<Sqlite>,
    payer: Payer,
    ship_to: Address,
    products: &[(&str, i64)],
) -> Result<OrderId> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let id = uow.next_id::<Order>().await?;
    let item_ids = uow.next_ids::<LineItem>(products.len()).await?;
    let items = item_ids.into_iter().zip(products);
    let items = items.map(|(id, &(sku, price_cents))| LineItem {
        id,
        sku: sku.to_owned(),
        price_cents,
        quantity: 1,
    });
    let mut order = Order::draft(id.clone(), payer, ship_to, items.collect());
    uow.add(&mut order).await?;
    uow.commit().await?;
    Ok(id)
}

/// Updates or deletes one row of `line_items`, and increases the order's version.
pub(crate) async fn set_quantity(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
    sku: &str,
    quantity: u16,
) -> Result<(), ServiceError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(id, |order: &mut Order| order.set_quantity(sku, quantity))
        .await??;
    Ok(uow.commit().await?)
}

/// Returns the total in cents.
pub(crate) async fn place_order(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
) -> Result<i64, ServiceError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let total_cents = uow.update(id, |order: &mut Order| order.place()).await??;
    uow.commit().await?;
    Ok(total_cents)
}

#[idempotent_handler(consumer = "ordering.record-purchase", key = "{event.order_id}:v1")]
async fn record_purchase(
    event: Envelope<OrderPlaced>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<()> {
    uow.update(&event.buyer_id, |buyer: &mut Buyer| {
        buyer.record_purchase(&event.payment_method_id, event.total_cents);
    })
    .await
}
