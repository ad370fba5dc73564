//! The commands and the handler. Each is one transaction.

use outbox_runtime::prelude::*;
use sqlx::Sqlite;

use crate::buyer::{Buyer, PaymentMethod};
use crate::order::{
    Address, LineItem, LineItemId, Order, OrderError, OrderEvent, OrderId, Payer, Quantity,
};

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

/// Creates an order with one piece of each product, and returns its id and those of its items. A product is its SKU and
/// its price in cents.
pub(crate) async fn draft_order(
    outbox: &Outbox<Sqlite>,
    payer: Payer,
    ship_to: Address,
    products: &[(&str, i64)],
) -> Result<(OrderId, Vec<LineItemId>)> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let id = uow.next_id::<Order>().await?;
    let item_ids = uow.next_ids::<LineItem>(products.len()).await?;
    let items = item_ids.iter().cloned().zip(products);
    let items = items.map(|(id, &(sku, price_cents))| LineItem {
        id,
        sku: sku.to_owned(),
        price_cents,
        quantity: Quantity::ONE,
    });
    let mut order = Order::draft(id.clone(), payer, ship_to, items.collect());
    uow.add(&mut order).await?;
    uow.commit().await?;
    Ok((id, item_ids))
}

/// Updates or deletes one row of `line_items`, and increases the order's version.
pub(crate) async fn set_quantity(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
    item: &LineItemId,
    quantity: Option<Quantity>,
) -> Result<(), ServiceError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(id, |order: &mut Order| order.set_quantity(item, quantity))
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

pub(crate) async fn cancel_order(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
) -> Result<(), ServiceError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(id, |order: &mut Order| order.cancel()).await??;
    Ok(uow.commit().await?)
}

/// Gets each event of an order, so a refund never comes before its purchase.
#[idempotent_handler(consumer = "ordering.spending", key = "{message_id}")]
async fn record_spending(event: &OrderEvent, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    let (buyer_id, method, cents) = match event {
        OrderEvent::Placed(it) => (&it.buyer_id, &it.payment_method_id, it.total_cents),
        OrderEvent::Cancelled(it) => (&it.buyer_id, &it.payment_method_id, -it.refund_cents),
    };
    let record = |buyer: &mut Buyer| buyer.record_spending(method, cents);
    uow.update(buyer_id, record).await
}
