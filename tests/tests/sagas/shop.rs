//! The sagas of the tests.

use std::time::Duration;

use outbox_runtime::prelude::*;

pub const HOUR: Duration = Duration::from_secs(3600);

macro_rules! events {
    ($($name:ident)*) => {$(
        #[domain_event(version = 1)]
        pub struct $name { pub order: i64 }
    )*};
}

events!(StockWanted StockReturnWanted Reserved Paid Withdrawn Confirmed Cancelled Extended Exempted Poisoned);
events!(Opened Voted Closed);

#[domain_event(version = 1)]
pub struct Placed {
    pub order: i64,
    pub deadline: Duration,
}

#[domain_event(version = 1)]
pub struct PaymentWanted {
    pub order: i64,
    pub cents: i64,
}

#[domain_event(version = 1)]
pub struct RefundWanted {
    pub order: i64,
    pub cents: i64,
}

#[domain_event(version = 1)]
pub struct Counted {
    pub order: i64,
    pub votes: i64,
    pub run: String,
}

pub const fn placed(order: i64) -> Placed {
    Placed {
        order,
        deadline: HOUR,
    }
}

pub const fn price(order: i64) -> i64 {
    order * 7 + 4711
}

#[saga(id = i64, events(StockWanted, StockReturnWanted, PaymentWanted, RefundWanted, Confirmed, Cancelled))]
pub struct Order {
    pub cents: i64,
}

#[saga(consumer = "order", correlate = order, overdue_after = "2h")]
impl Order {
    fn placed(event: &Placed, saga: &mut SagaContext<Self>) -> Self {
        let order = saga.id();
        saga.raise_with_undo(StockWanted { order }, StockReturnWanted { order });
        saga.schedule(Self::NOT_PAID, event.deadline);
        Self {
            cents: price(order),
        }
    }

    fn reserved(&mut self, _: &Reserved, saga: &mut SagaContext<Self>) -> Next {
        let (order, cents) = (saga.id(), self.cents);
        saga.raise_with_undo(
            PaymentWanted { order, cents },
            RefundWanted { order, cents },
        );
        Next::Wait
    }

    fn paid(&mut self, _: &Paid, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(Confirmed { order: saga.id() });
        Next::Complete
    }

    fn withdrawn(&mut self, _: &Withdrawn, saga: &mut SagaContext<Self>) -> Next {
        self.not_paid(saga)
    }

    fn extended(&mut self, _: &Extended, saga: &mut SagaContext<Self>) -> Next {
        saga.schedule(Self::NOT_PAID, 5 * HOUR);
        Next::Wait
    }

    fn exempted(&mut self, _: &Exempted, saga: &mut SagaContext<Self>) -> Next {
        saga.cancel(Self::NOT_PAID);
        Next::Wait
    }

    fn poisoned(&mut self, _: &Poisoned, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        panic!("a bug in the saga");
    }

    #[timeout]
    fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        saga.raise(Cancelled { order: saga.id() });
        Next::Complete
    }

    #[after_end]
    fn reserved_late(&mut self, _: &Reserved, _: &mut SagaContext<Self>) {}

    #[after_end]
    fn paid_late(&mut self, _: &Paid, saga: &mut SagaContext<Self>) {
        // It must not raise the compensations again.
        saga.compensate();
    }

    #[after_end]
    fn withdrawn_late(&mut self, _: &Withdrawn, _: &mut SagaContext<Self>) {}
}

#[saga(id = i64, events(Counted))]
pub struct Poll {
    votes: i64,
}

#[saga(consumer = "poll", correlate = order, restartable = true, after_end = ignore)]
impl Poll {
    fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::OVER, HOUR);
        Self { votes: 0 }
    }

    fn voted(&mut self, event: &Voted, saga: &mut SagaContext<Self>) -> Next {
        self.voted_late(event, saga);
        Next::Wait
    }

    fn closed(&mut self, _: &Closed, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[timeout]
    fn over(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[after_end]
    fn voted_late(&mut self, _: &Voted, saga: &mut SagaContext<Self>) {
        self.votes += 1;
        saga.raise(Counted {
            order: saga.id(),
            votes: self.votes,
            run: saga.run_id().to_string(),
        });
    }
}
