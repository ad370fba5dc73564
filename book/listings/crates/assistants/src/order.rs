use outbox_runtime::prelude::*;
use uuid::Uuid;

#[domain_event(version = 1, name = "shop.order-paid")] // derives only serde's traits
pub struct OrderPaid {
    pub order_id: Uuid,
    pub email: String,
    pub cents: i64,
}

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Status {
    Open,
    Paid,
}

#[aggregate(table = "orders", events(OrderPaid))]
pub struct Order {
    pub id: Uuid,
    email: String,
    cents: i64,
    status: Status,
    root: AggregateRoot, // the column `version`, and the raised events
}

#[derive(Debug, thiserror::Error)]
#[error("the order is not open")]
pub struct NotOpen;

impl Order {
    pub fn new(email: &str, cents: i64) -> Self {
        Self {
            id: Uuid::now_v7(),
            email: email.to_owned(),
            cents,
            status: Status::Open,
            root: AggregateRoot::new(),
        }
    }

    pub fn pay(&mut self) -> Result<(), NotOpen> {
        if self.status != Status::Open {
            return Err(NotOpen);
        }
        self.status = Status::Paid;
        // `raise` is private to this module.
        self.raise(OrderPaid {
            order_id: self.id,
            email: self.email.clone(),
            cents: self.cents,
        });
        Ok(())
    }
}
