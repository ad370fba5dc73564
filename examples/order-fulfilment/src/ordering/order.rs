use std::time::Duration;

use outbox_runtime::prelude::*;

use super::events::OrderPlaced;
use super::status::OrderStatus;
use crate::{CustomerId, OrderId, Sku};

/// An order for one product.
#[aggregate(table = "ordering_orders", events(OrderPlaced))]
#[derive(Debug)]
pub struct Order {
    #[aggregate(id)]
    id: OrderId,
    customer_id: CustomerId,
    sku: Sku,
    quantity: i64,
    total_cents: i64,
    status: OrderStatus,
    root: AggregateRoot,
}

/// A violated rule of an order.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum OrderError {
    /// The quantity or the price is not positive.
    #[error("the quantity and the unit price must be at least 1")]
    Empty,
    /// The total is too large.
    #[error("the total of the order is too large")]
    TooLarge,
}

impl Order {
    /// Places a new order.
    pub fn place(
        id: OrderId,
        customer_id: CustomerId,
        sku: Sku,
        quantity: i64,
        unit_price_cents: i64,
        pay_within: Duration,
    ) -> Result<Self, OrderError> {
        if quantity < 1 || unit_price_cents < 1 {
            return Err(OrderError::Empty);
        }
        let total_cents = quantity
            .checked_mul(unit_price_cents)
            .ok_or(OrderError::TooLarge)?;
        let mut order = Self {
            id: id.clone(),
            customer_id: customer_id.clone(),
            sku: sku.clone(),
            quantity,
            total_cents,
            status: OrderStatus::Placed,
            root: AggregateRoot::new(),
        };
        order.raise(OrderPlaced {
            order_id: id,
            customer_id,
            sku,
            quantity,
            total_cents,
            pay_within,
        });
        Ok(order)
    }

    /// Marks the order as confirmed.
    pub fn confirm(&mut self) {
        self.status = OrderStatus::Confirmed;
    }

    /// Marks the order as cancelled.
    pub fn cancel(&mut self) {
        self.status = OrderStatus::Cancelled;
    }

    /// Whether both orders have the same id and content.
    pub fn is_same_as(&self, other: &Order) -> bool {
        self.id == other.id
            && self.customer_id == other.customer_id
            && self.sku == other.sku
            && self.quantity == other.quantity
            && self.total_cents == other.total_cents
    }

    /// The status.
    pub fn status(&self) -> OrderStatus {
        self.status
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use outbox_runtime::testing::{event, raised};

    use super::*;

    fn place(quantity: i64, price: i64) -> Result<Order, OrderError> {
        let id = || "x".to_owned();
        Order::place(
            id().into(),
            id().into(),
            id().into(),
            quantity,
            price,
            Duration::ZERO,
        )
    }

    #[test]
    fn a_placed_order_has_a_total() {
        let order = place(3, 250).unwrap();
        let placed = OrderPlaced {
            order_id: order.id.clone(),
            customer_id: order.customer_id.clone(),
            sku: order.sku.clone(),
            quantity: 3,
            total_cents: 750,
            pay_within: Duration::ZERO,
        };
        assert_eq!(raised(&order), [event(placed)]);
        assert_eq!(order.status(), OrderStatus::Placed);
    }

    #[test]
    fn invalid_quantities_and_prices_are_errors() {
        assert!(matches!(place(0, 1), Err(OrderError::Empty)));
        assert!(matches!(place(1, 0), Err(OrderError::Empty)));
        assert!(matches!(place(i64::MAX, 2), Err(OrderError::TooLarge)));
    }
}
