//! The commands and the handler. Each is one transaction.

use outbox_runtime::prelude::*;
use sqlx::Sqlite;

use crate::buyer::{Buyer, PaymentMethod};
use crate::order::{
    Address, LineItem, LineItemId, Order, OrderError, OrderEvent, OrderId, Payer, Quantity,
};

/// Finds or creates the buyer and the payment method. If two requests create the same buyer, the second one has a
/// conflict, and its next attempt finds the buyer.
pub(crate) async fn register_card(
    outbox: &Outbox<Sqlite>,
    login: &str,
    token: &str,
) -> Result<Payer> {
    let register = outbox.transact(MessageContext::new(), async |uow| {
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
        Ok(Payer {
            buyer_id: buyer.id().clone(),
            payment_method_id,
        })
    });
    register.await
}

/// Creates an order with one piece of each product, and returns its id and those of its items. A product is its SKU and
/// its price in cents.
pub(crate) async fn draft_order(
    outbox: &Outbox<Sqlite>,
    payer: Payer,
    ship_to: Address,
    products: &[(&str, i64)],
) -> Result<(OrderId, Vec<LineItemId>)> {
    let draft = outbox.transact(MessageContext::new(), async |uow| {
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
        Ok((id, item_ids))
    });
    draft.await
}

/// Updates or deletes one row of `line_items`, and increases the order's version.
pub(crate) async fn set_quantity(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
    item: &LineItemId,
    quantity: Option<Quantity>,
) -> Result<(), CommandError<OrderError>> {
    let change = |order: &mut Order| order.set_quantity(item, quantity);
    outbox.execute(MessageContext::new(), id, change).await
}

/// Returns the total in cents.
pub(crate) async fn place_order(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
) -> Result<i64, CommandError<OrderError>> {
    outbox
        .execute(MessageContext::new(), id, Order::place)
        .await
}

pub(crate) async fn cancel_order(
    outbox: &Outbox<Sqlite>,
    id: &OrderId,
) -> Result<(), CommandError<OrderError>> {
    outbox
        .execute(MessageContext::new(), id, Order::cancel)
        .await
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
