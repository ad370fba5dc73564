//! The listings of the chapter on sagas.

use std::time::Duration;

use book_listings::postgres;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::prelude::*;
use outbox_runtime::saga::{SagaAction, SagaFilter};
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::Postgres;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

macro_rules! events {
    ($($name:ident { $($field:ident),* })*) => {$(
        #[domain_event(version = 1)]
        struct $name { $($field: i64),* }
    )*};
}

events! {
    OrderPlaced { order, cents }
    OrderCancelled { order }
    StockWanted { order }
    StockReturnWanted { order }
    StockReserved { order }
    PaymentWanted { order, cents }
    RefundWanted { order }
    PaymentReceived { order }
    PaymentDeclined { order }
    ShipmentWanted { order }
    Shipped { order }
    SeatHeld { seat }
    SeatPaid { seat }
    SeatRefundWanted { seat }
    InvoiceSent { invoice }
    ReminderWanted { invoice, number }
}

// ANCHOR: saga
const DEADLINE: Duration = Duration::from_secs(30 * 60);

#[saga(id = i64, events(
    StockWanted, StockReturnWanted, PaymentWanted, RefundWanted, ShipmentWanted, OrderCancelled,
))]
struct Fulfilment {
    cents: i64,
}

#[saga(consumer = "ordering.fulfilment", correlate = order, after_end = ignore)]
impl Fulfilment {
    fn placed(event: &OrderPlaced, saga: &mut SagaContext<Self>) -> Self {
        let order = saga.id();
        saga.raise_with_undo(StockWanted { order }, StockReturnWanted { order });
        saga.schedule(Self::NOT_PAID, DEADLINE);
        Self { cents: event.cents }
    }

    fn reserved(&mut self, _: &StockReserved, saga: &mut SagaContext<Self>) -> Next {
        let (order, cents) = (saga.id(), self.cents);
        saga.raise_with_undo(PaymentWanted { order, cents }, RefundWanted { order });
        Next::Wait
    }

    fn paid(&mut self, _: &PaymentReceived, saga: &mut SagaContext<Self>) -> Next {
        saga.cancel(Self::NOT_PAID);
        saga.raise(ShipmentWanted { order: saga.id() });
        Next::Wait
    }

    fn shipped(&mut self, _: &Shipped, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    fn declined(&mut self, _: &PaymentDeclined, saga: &mut SagaContext<Self>) -> Next {
        self.not_paid(saga)
    }

    #[timeout]
    fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate(); // RefundWanted if the payment was requested, then StockReturnWanted
        saga.raise(OrderCancelled { order: saga.id() });
        Next::Complete
    }
}
// ANCHOR_END: saga

// ANCHOR: test
use outbox_runtime::testing::{SagaTest, arrives, event, passes};

#[test]
fn a_paid_order_is_either_shipped_or_refunded() {
    let (mut test, order, cents) = (SagaTest::<Fulfilment>::new(), 17, 500);
    test.deliver(OrderPlaced { order, cents });
    let raised = test.deliver(StockReserved { order });
    assert_eq!(raised, [event(PaymentWanted { order, cents })]);

    for end in test.in_any_order([arrives(PaymentReceived { order }), passes(DEADLINE)]) {
        let is_shipped = end.raised().contains(&event(ShipmentWanted { order }));
        let is_refunded = end.raised().contains(&event(RefundWanted { order }));
        assert_ne!(is_shipped, is_refunded, "{end:?}");
    }
}
// ANCHOR_END: test

#[saga(id = i64, events(SeatRefundWanted))]
struct Hold {
    has_expired: bool,
}

// ANCHOR: after_end
#[saga(consumer = "seats.hold", correlate = seat)]
impl Hold {
    fn held(_: &SeatHeld, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::EXPIRED, DEADLINE);
        Self { has_expired: false }
    }

    fn paid(&mut self, _: &SeatPaid, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[timeout]
    fn expired(&mut self, _: &mut SagaContext<Self>) -> Next {
        self.has_expired = true;
        Next::Complete
    }

    #[after_end]
    fn paid_too_late(&mut self, _: &SeatPaid, saga: &mut SagaContext<Self>) {
        if self.has_expired {
            saga.raise(SeatRefundWanted { seat: saga.id() });
        }
    }
}
// ANCHOR_END: after_end

#[test]
fn only_a_late_payment_is_refunded() {
    let (mut test, seat) = (SagaTest::<Hold>::new(), 4);
    test.deliver(SeatHeld { seat });
    let ends = test.in_any_order([arrives(SeatPaid { seat }), passes(DEADLINE)]);
    assert_eq!(ends[0].raised(), []);
    assert_eq!(ends[1].raised(), [event(SeatRefundWanted { seat })]);
}

const WEEK: Duration = Duration::from_secs(7 * 24 * 3600);

// ANCHOR: version
#[saga(id = i64)]
struct RemindersV1 {
    is_sent: bool,
}

#[saga(id = i64, events(ReminderWanted), version = 2, upcast_from = RemindersV1)]
struct Reminders {
    sent: i64,
}

impl From<RemindersV1> for Reminders {
    fn from(old: RemindersV1) -> Self {
        let sent = old.is_sent.into();
        Self { sent }
    }
}
// ANCHOR_END: version

#[saga(consumer = "billing.reminders", correlate = invoice)]
impl Reminders {
    fn invoiced(_: &InvoiceSent, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::REMIND, WEEK);
        Self { sent: 0 }
    }

    #[timeout(renamed_from = "unpaid")]
    fn remind(&mut self, saga: &mut SagaContext<Self>) -> Next {
        self.sent += 1;
        let (invoice, number) = (saga.id(), self.sent);
        saga.raise(ReminderWanted { invoice, number });
        saga.schedule(Self::REMIND, WEEK);
        Next::Wait
    }
}

async fn start() -> TestResult<TestApp<Postgres>> {
    Ok(TestApp::start(App::new(Outbox::new("shop", postgres("saga", "").await))).await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_saga_of_the_previous_release_continues() -> TestResult {
    let app = start().await?;
    app.deliver(&envelope(InvoiceSent { invoice: 1 })).await?;
    let to_version_1 = r#"UPDATE inbox_saga SET state = '{"is_sent":true}', state_version = 1,
        timeouts = 'unpaid', progress = replace(progress, 'remind', 'unpaid')"#;
    sqlx::raw_sql(to_version_1)
        .execute(app.outbox().pool())
        .await?;
    app.advance(WEEK).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<ReminderWanted>()?[0].number, 2);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_operator_compensates_a_saga() -> TestResult {
    let (app, order) = (start().await?, 17);
    app.deliver(&envelope(OrderPlaced { order, cents: 500 }))
        .await?;
    app.deliver(&envelope(StockReserved { order })).await?;
    app.deliver(&envelope(PaymentReceived { order })).await?;
    app.advance(WEEK).await?;
    let outbox = app.outbox();
    let sagas = outbox.sagas();
    for saga in sagas.list(&SagaFilter::new().overdue(), None, 100).await? {
        for entry in sagas.show(&saga.saga, &saga.id).await?.history {
            println!("{} {}: {}", saga.id, entry.at, entry.input);
        }
    }
    let (name, action) = ("ordering.fulfilment", SagaAction::Compensate);
    let report = sagas.dry_run(name, "17", &action).await?;
    assert_eq!(report.raised, ["RefundWanted", "StockReturnWanted"]);
    let note = Note::new("ada", "the carrier does not deliver to this address")?;
    sagas.apply(name, "17", &action, note).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<RefundWanted>()?.len(), 1);
    Ok(())
}
