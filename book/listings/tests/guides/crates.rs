//! The program of the guide on crates. It uses no item of the infrastructure crate.

use orders_domain::{Order, OrderPaid, PaymentReceived};
// ANCHOR: link
use orders_infrastructure as _; // links its handlers
// ANCHOR_END: link
use outbox_runtime::prelude::*;
use outbox_runtime::testing::envelope;

use crate::{TestResult, outbox, start};

pub const TABLES: &str = "CREATE TABLE orders (
    id BIGINT PRIMARY KEY, cents BIGINT NOT NULL, is_paid BOOLEAN NOT NULL, version BIGINT NOT NULL)";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_payment_pays_its_order() -> TestResult {
    let app = start(&outbox().await?, "orders.").await?;
    let (order_id, cents) = (1, 500);
    let mut uow = app.outbox().begin(MessageContext::new()).await?;
    uow.add(&mut Order::place(order_id, cents)).await?;
    uow.commit().await?;

    let payment = envelope(PaymentReceived { order_id, cents });
    app.deliver(&payment).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<OrderPaid>()?.len(), 1);

    let wrong = envelope(PaymentReceived { order_id, cents: 1 });
    app.deliver(&wrong).await?;
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("the order costs 500 cents"), "{error}");
    assert_eq!(app.published::<OrderPaid>()?.len(), 1);
    Ok(())
}
