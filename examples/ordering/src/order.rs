//! An order with line items and an address.

use std::collections::btree_map::{BTreeMap, Entry};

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

#[domain_event(version = 1, name = "ordering.order-cancelled")]
pub(crate) struct OrderCancelled {
    pub(crate) order_id: OrderId,
    pub(crate) buyer_id: BuyerId,
    pub(crate) payment_method_id: PaymentMethodId,
    pub(crate) refund_cents: i64,
}

/// Only the event inside is stored, with its own name and version.
#[domain_event(transparent)]
pub(crate) enum OrderEvent {
    Placed(OrderPlaced),
    Cancelled(OrderCancelled),
}

#[aggregate(table = "orders", events(OrderEvent))]
pub(crate) struct Order {
    #[aggregate(sequence = "order_ids")]
    id: OrderId,
    #[aggregate(embed, prefix = "")]
    payer: Payer,
    #[aggregate(embed)]
    ship_to: Address,
    #[aggregate(children = "line_items")]
    items: BTreeMap<LineItemId, LineItem>,
    status: Status,
    root: AggregateRoot,
}

#[entity]
pub(crate) struct LineItem {
    #[entity(sequence = "line_item_ids")]
    pub(crate) id: LineItemId,
    pub(crate) sku: String,
    pub(crate) price_cents: i64,
    pub(crate) quantity: Quantity,
}

#[value_object(rename_all = "snake_case")]
#[derive(PartialEq)]
enum Status {
    Draft,
    Placed,
    Cancelled,
}

/// From 1 to 99 pieces. A load checks that too, because it calls `try_from`.
#[value_object(stored_as = i32)]
#[derive(Clone, Copy)]
pub(crate) struct Quantity(u8);

impl Quantity {
    pub(crate) const ONE: Self = Self(1);
}

impl TryFrom<i32> for Quantity {
    type Error = OrderError;

    fn try_from(pieces: i32) -> Result<Self, OrderError> {
        match u8::try_from(pieces) {
            Ok(pieces @ 1..=99) => Ok(Self(pieces)),
            _ => Err(OrderError::InvalidQuantity),
        }
    }
}

impl From<Quantity> for i32 {
    fn from(quantity: Quantity) -> Self {
        quantity.0.into()
    }
}

#[value_object]
#[derive(Clone)]
pub(crate) struct Payer {
    pub(crate) buyer_id: BuyerId,
    pub(crate) payment_method_id: PaymentMethodId,
}

#[value_object]
#[derive(Clone)]
pub(crate) struct Address {
    pub(crate) street: String,
    pub(crate) city: String,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum OrderError {
    #[error("the order is already placed")]
    AlreadyPlaced,
    #[error("only a placed order can be cancelled")]
    NotPlaced,
    #[error("the order has no items")]
    Empty,
    #[error("the order has no item {0}")]
    UnknownItem(LineItemId),
    #[error("a quantity must be between 1 and 99")]
    InvalidQuantity,
}

impl Order {
    pub(crate) fn draft(id: OrderId, payer: Payer, ship_to: Address, items: Vec<LineItem>) -> Self {
        let items = items.into_iter().map(|item| (item.id.clone(), item));
        Self {
            id,
            payer,
            ship_to,
            items: items.collect(),
            status: Status::Draft,
            root: AggregateRoot::new(),
        }
    }

    /// `None` removes the item.
    pub(crate) fn set_quantity(
        &mut self,
        id: &LineItemId,
        quantity: Option<Quantity>,
    ) -> Result<(), OrderError> {
        if self.status != Status::Draft {
            return Err(OrderError::AlreadyPlaced);
        }
        let Entry::Occupied(mut item) = self.items.entry(id.clone()) else {
            return Err(OrderError::UnknownItem(id.clone()));
        };
        match quantity {
            Some(quantity) => item.get_mut().quantity = quantity,
            None => drop(item.remove()),
        }
        Ok(())
    }

    /// Returns the total in cents.
    pub(crate) fn place(&mut self) -> Result<i64, OrderError> {
        if self.status != Status::Draft {
            return Err(OrderError::AlreadyPlaced);
        }
        if self.items.is_empty() {
            return Err(OrderError::Empty);
        }
        self.status = Status::Placed;
        self.raise(OrderEvent::Placed(OrderPlaced {
            order_id: self.id.clone(),
            buyer_id: self.payer.buyer_id.clone(),
            payment_method_id: self.payer.payment_method_id.clone(),
            total_cents: self.total_cents(),
        }));
        Ok(self.total_cents())
    }

    pub(crate) fn cancel(&mut self) -> Result<(), OrderError> {
        if self.status != Status::Placed {
            return Err(OrderError::NotPlaced);
        }
        self.status = Status::Cancelled;
        self.raise(OrderEvent::Cancelled(OrderCancelled {
            order_id: self.id.clone(),
            buyer_id: self.payer.buyer_id.clone(),
            payment_method_id: self.payer.payment_method_id.clone(),
            refund_cents: self.total_cents(),
        }));
        Ok(())
    }

    fn total_cents(&self) -> i64 {
        let cents = |item: &LineItem| item.price_cents * i64::from(item.quantity.0);
        self.items.values().map(cents).sum()
    }
}
