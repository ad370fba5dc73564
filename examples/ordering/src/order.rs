//! An order with line items and an address.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;

use crate::buyer::{BuyerId, PaymentMethodId};

typed_id! {
    pub(crate) struct OrderId(i64);
    pub(crate) struct LineItemId(i64);
}

#[domain_event(version = 1, name = "ordering.order-placed")]
pub(crate) struct OrderPlaced {
    pub(crate) order_id: OrderId,
    pub(crate) buyer_id: BuyerId,
    pub(crate) payment_method_id: PaymentMethodId,
    pub(crate) total_cents: i64,
}

#[aggregate(table = "orders", events(OrderPlaced))]
pub(crate) struct Order {
    #[aggregate(sequence = "order_ids")]
    id: OrderId,
    #[aggregate(embed, prefix = "")]
    payer: Payer,
    #[aggregate(embed)]
    ship_to: Address,
    #[aggregate(children = "line_items")]
    items: Vec<LineItem>,
    placed: bool,
    root: AggregateRoot,
}

#[entity]
pub(crate) struct LineItem {
    #[entity(sequence = "line_item_ids")]
    pub(crate) id: LineItemId,
    pub(crate) sku: String,
    pub(crate) price_cents: i64,
    pub(crate) quantity: i32,
}

#[value_object]
pub(crate) struct Payer {
    pub(crate) buyer_id: BuyerId,
    pub(crate) payment_method_id: PaymentMethodId,
}

#[value_object]
pub(crate) struct Address {
    pub(crate) street: String,
    pub(crate) city: String,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum OrderError {
    #[error("the order is already placed")]
    AlreadyPlaced,
    #[error("the order has no items")]
    Empty,
    #[error("the order has no item `{0}`")]
    UnknownItem(String),
}

impl Order {
    pub(crate) fn draft(id: OrderId, payer: Payer, ship_to: Address, items: Vec<LineItem>) -> Self {
        Self {
            id,
            payer,
            ship_to,
            items,
            placed: false,
            root: AggregateRoot::new(),
        }
    }

    /// A quantity of 0 removes the item.
    pub(crate) fn set_quantity(&mut self, sku: &str, quantity: u16) -> Result<(), OrderError> {
        if self.placed {
            return Err(OrderError::AlreadyPlaced);
        }
        let item = self.items.iter_mut().find(|item| item.sku == sku);
        let item = item.ok_or_else(|| OrderError::UnknownItem(sku.to_owned()))?;
        item.quantity = quantity.into();
        self.items.retain(|item| item.quantity > 0);
        Ok(())
    }

    /// Returns the total in cents.
    pub(crate) fn place(&mut self) -> Result<i64, OrderError> {
        if self.placed {
            return Err(OrderError::AlreadyPlaced);
        }
        if self.items.is_empty() {
            return Err(OrderError::Empty);
        }
        let cents = |item: &LineItem| item.price_cents * i64::from(item.quantity);
        let total_cents: i64 = self.items.iter().map(cents).sum();
        self.placed = true;
        self.raise(OrderPlaced {
            order_id: self.id.clone(),
            buyer_id: self.payer.buyer_id.clone(),
            payment_method_id: self.payer.payment_method_id.clone(),
            total_cents,
        });
        Ok(total_cents)
    }
}
