use std::time::Duration;

use outbox_runtime::prelude::*;

use crate::db::Uow;
use crate::order::{Order, OrderId, OrderPaid, OrderPlaced};

#[derive(Clone)]
pub struct TimeToPay(pub Duration);

#[domain_event(version = 1, name = "shop.payment-overdue")]
pub struct PaymentOverdue {
    pub order_id: OrderId,
}

#[saga(id = OrderId, events(PaymentOverdue))]
pub struct Payment {}

#[saga(consumer = "payment", correlate = order_id, after_end = ignore, without_start = ignore)]
impl Payment {
    fn placed(
        _: &OrderPlaced,
        saga: &mut SagaContext<Self>,
        State(time): State<TimeToPay>,
    ) -> Self {
        saga.schedule(Self::NOT_PAID, time.0);
        Self {}
    }

    fn paid(&mut self, _: &OrderPaid, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[timeout]
    fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(PaymentOverdue {
            order_id: saga.id(),
        });
        Next::Complete
    }
}

#[idempotent_handler(consumer = "orders.cancel", key = "{event.order_id}")]
async fn cancel(event: &PaymentOverdue, uow: &mut Uow<'_>) -> Result<()> {
    uow.update(&event.order_id, Order::cancel_if_open).await
}
