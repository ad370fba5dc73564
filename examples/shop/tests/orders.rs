use std::time::Duration;

use outbox_contracts::Description;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, event, given, raised};
use shop::mail::Mailer;
use shop::order::{Order, OrderPaid};
use sqlx::PgPool;

#[test]
fn an_order_is_paid_once() {
    let mut order = given(Order::place("ada@example.com", 900));
    assert!(order.pay().is_ok());
    assert!(order.pay().is_err());
    let (order_id, cents) = (order.id, 900);
    assert_eq!(raised(&order), [event(OrderPaid { order_id, cents })]);
}

#[ignore = "needs PostgreSQL"] // ANCHOR hides this line in the book
#[sqlx::test]
async fn an_order_gets_a_mail_or_is_cancelled(pool: PgPool) -> anyhow::Result<()> {
    let (outbox, mails) = (shop::db::outbox(pool)?, tempfile::tempdir()?);
    let app = shop::app(&outbox)?.state(Mailer(mails.path().into()));
    let app = TestApp::start(app).await?;

    let mut paid = Order::place("ada@example.com", 900);
    assert!(paid.pay().is_ok());
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut paid).await?;
    uow.add(&mut Order::place("bob@example.com", 1200)).await?;
    uow.commit().await?;
    app.handle_all().await?;

    app.deliver(&app.published::<OrderPaid>()?[0]).await?; // a duplicate
    app.advance(Duration::from_secs(2 * 3600)).await?;
    app.handle_all().await?;

    assert_eq!(mails.path().read_dir()?.count(), 1);
    let query = sqlx::query_scalar("SELECT status FROM orders ORDER BY cents");
    let statuses: Vec<String> = query.fetch_all(outbox.pool()).await?;
    assert_eq!(statuses, ["paid", "cancelled"]);
    Ok(())
}

// ANCHOR: description
#[tokio::test]
async fn no_change_is_dangerous() -> anyhow::Result<()> {
    let outbox = shop::db::outbox(PgPool::connect_lazy("postgres://")?)?;
    let app = shop::app(&outbox)?;
    Ok(Description::in_folder(&app, "contracts").check()?)
}
// ANCHOR_END: description
