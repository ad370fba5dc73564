//! The rules of orders, without a database.

use outbox_runtime::prelude::*;

#[domain_event(version = 1, name = "orders.order-paid")]
pub struct OrderPaid {
    pub order_id: i64,
}

#[derive(Debug, thiserror::Error)]
#[error("the order costs {0} cents")]
pub struct WrongAmount(i64);

#[aggregate(table = "orders", events(OrderPaid))]
pub struct Order {
    id: i64,
    cents: i64,
    is_paid: bool,
    root: AggregateRoot,
}

impl Order {
    pub fn pay(&mut self, cents: i64) -> Result<(), WrongAmount> {
        if cents != self.cents {
            return Err(WrongAmount(self.cents));
        }
        self.is_paid = true;
        self.raise(OrderPaid { order_id: self.id });
        Ok(())
    }
}

/// An event of the payment service.
#[domain_event(version = 1, name = "payments.payment-received")]
pub struct PaymentReceived {
    pub order_id: i64,
    pub cents: i64,
}

impl Order {
    pub fn place(id: i64, cents: i64) -> Self {
        Self {
            id,
            cents,
            is_paid: false,
            root: AggregateRoot::new(),
        }
    }
}
