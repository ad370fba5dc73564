//! The saga and the receivers of its requests, in the process of the test.

use std::time::Duration;

use order_fulfilment::inventory::{Stock, StockReserved};
use order_fulfilment::ordering::{
    CancelReason, Fulfilment, OrderCancelled, OrderConfirmed, OrderPlaced, PaymentWanted,
    RefundWanted, StockReturnWanted, StockWanted,
};
use order_fulfilment::payment::{Account, PaymentCaptured};
use order_fulfilment::payment_server::{Entry, PaymentClient, PaymentServer};
use order_fulfilment::{BoundedContext, Limits};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{
    SagaTest, TestApp, arrives, crashes, envelope, event, passes, sqlite_pool,
};

fn id<T: From<String>>(text: &str) -> T {
    text.to_owned().into()
}

#[test]
fn a_payment_confirms_the_order_or_is_refunded() {
    let pay_within = Duration::from_secs(60);
    let mut test = SagaTest::<Fulfilment>::new();
    test.deliver(OrderPlaced {
        order_id: id("o1"),
        customer_id: id("c1"),
        sku: id("s1"),
        quantity: 1,
        total_cents: 100,
        pay_within,
    });
    test.deliver(StockReserved {
        order_id: id("o1"),
        sku: id("s1"),
        quantity: 1,
    });
    let paid = PaymentCaptured {
        order_id: id("o1"),
        customer_id: id("c1"),
        amount_cents: 100,
    };

    let ends = test.in_any_order([arrives(paid), passes(pay_within)]);

    let in_time = [event(OrderConfirmed { order_id: id("o1") })];
    let late = [
        event(RefundWanted {
            order_id: id("o1"),
            customer_id: id("c1"),
            total_cents: 100,
        }),
        event(StockReturnWanted {
            order_id: id("o1"),
            sku: id("s1"),
        }),
        event(OrderCancelled {
            order_id: id("o1"),
            reason: CancelReason::DeadlineMissed,
        }),
    ];
    for (end, expected) in ends.iter().zip([in_time.as_slice(), &late]) {
        assert!(end.status().has_ended(), "{end:?}");
        assert_eq!(end.raised(), [test.raised(), expected].concat());
    }
}

#[tokio::test]
async fn an_order_is_reserved_and_paid_once_after_a_crash_at_any_step() {
    let pool = sqlite_pool().await.unwrap();
    for context in BoundedContext::ALL {
        let tables = context.sqlite_tables();
        sqlx::raw_sql(tables).execute(&pool).await.unwrap();
    }
    let book = tempfile::NamedTempFile::new().unwrap();
    let server = PaymentServer::bind("127.0.0.1:0", book.path(), 1_000_000);
    let server = server.await.unwrap();
    let payments = PaymentClient::new(server.address().unwrap().to_string());
    tokio::spawn(server.run());
    let limits = Limits::default();
    let app = App::new(Outbox::new("order-fulfilment", pool))
        // The test sends the requests instead of the saga.
        .select_consumers(|consumer| !BoundedContext::Ordering.has_consumer(consumer))
        .state(limits)
        .state(payments.clone());
    let app = TestApp::start(app).await.unwrap();

    for crash in crashes() {
        let orders = i64::from(crash.step());
        let request = envelope(StockWanted {
            order_id: format!("o{orders}").into(),
            sku: id("s1"),
            quantity: 1,
        });
        app.deliver_with_crash(&request, &crash).await.unwrap();

        let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
        let stock = uow.get::<Stock>(&request.sku).await.unwrap();
        assert_eq!(stock.on_hand(), limits.opening_stock - orders);
    }

    for crash in crashes() {
        let orders = i64::from(crash.step());
        let request = envelope(PaymentWanted {
            order_id: format!("o{orders}").into(),
            customer_id: id("c1"),
            total_cents: 100,
        });
        app.deliver_with_crash(&request, &crash).await.unwrap();

        let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
        let account = uow.get::<Account>(&request.customer_id).await.unwrap();
        assert_eq!(account.spent_cents(), orders * 100);
        let book = payments.book().await.unwrap();
        assert_eq!(
            book.iter().map(Entry::paid_cents).sum::<i64>(),
            orders * 100
        );
    }
}
