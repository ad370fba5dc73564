use outbox_runtime::prelude::*;
use uuid::Uuid;

typed_id! {
    #[derive(Copy)]
    pub struct OrderId(Uuid);
}

#[domain_event(version = 1, name = "shop.order-placed")]
pub struct OrderPlaced {
    pub order_id: OrderId,
}

#[domain_event(version = 1, name = "shop.order-paid")]
pub struct OrderPaid {
    pub order_id: OrderId,
    pub cents: i64,
}

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Status {
    Open,
    Paid,
    Cancelled,
}

#[aggregate(table = "orders", events(OrderPlaced, OrderPaid))]
pub struct Order {
    pub id: OrderId,
    pub email: String,
    cents: i64,
    status: Status,
    root: AggregateRoot, // the version and the raised events
}

#[derive(Debug)]
pub struct NotOpen;

impl Order {
    pub fn place(email: &str, cents: u32) -> Self {
        let id = OrderId::from(Uuid::now_v7());
        let mut order = Self {
            id,
            email: email.to_owned(),
            cents: cents.into(),
            status: Status::Open,
            root: AggregateRoot::new(),
        };
        order.raise(OrderPlaced { order_id: id });
        order
    }

    pub fn pay(&mut self) -> Result<(), NotOpen> {
        if self.status != Status::Open {
            return Err(NotOpen);
        }
        self.status = Status::Paid;
        self.raise(OrderPaid {
            order_id: self.id,
            cents: self.cents,
        });
        Ok(())
    }

    pub fn cancel_if_open(&mut self) {
        if self.status == Status::Open {
            self.status = Status::Cancelled;
        }
    }
}
