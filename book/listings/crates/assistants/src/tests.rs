use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;

use crate::handlers::Mailer;
use crate::order::OrderPaid;
use crate::payouts::{self, Bank, PayoutWanted};

#[ignore = "needs PostgreSQL"] // ANCHOR hides this line in the book
#[sqlx::test]
async fn a_payment_is_booked_and_mailed_once(pool: sqlx::PgPool) -> anyhow::Result<()> {
    let (outbox, mailer) = (Outbox::new("shop", pool), Mailer::default());
    let app = App::new(outbox.clone()).state(mailer.clone());
    let app = TestApp::start(app.state(Bank::default())).await?;

    let id = crate::place(&outbox, "ada@example.com", 900).await?;
    crate::pay(&outbox, id).await?;
    app.handle_all().await?;
    app.deliver(&app.published::<OrderPaid>()?[0]).await?; // a duplicate
    app.handle_all().await?;

    let booked = sqlx::query_scalar::<_, i64>("SELECT cents FROM ledger");
    assert_eq!(booked.fetch_all(outbox.pool()).await?, [900]);
    assert_eq!(*mailer.0.lock().unwrap(), ["ada@example.com"]);
    Ok(())
}

#[sqlx::test]
async fn a_payout_is_paid_once_or_fails(pool: sqlx::PgPool) -> anyhow::Result<()> {
    let (outbox, bank) = (Outbox::new("shop", pool), Bank::default());
    let app = App::new(outbox.clone()).state(Mailer::default());
    let app = TestApp::start(app.state(bank.clone())).await?;

    for cents in [500, 0, 700] {
        payouts::request(&outbox, cents).await?;
        app.handle_all().await?;
    }
    app.deliver(&app.published::<PayoutWanted>()?[0]).await?; // a duplicate
    app.handle_all().await?;

    let sql = "SELECT concat_ws(' ', status, receipt) FROM payouts ORDER BY cents";
    let rows: Vec<String> = sqlx::query_scalar(sql).fetch_all(outbox.pool()).await?;
    assert_eq!(rows, ["failed", "paid R-500", "paid R-700"]);
    assert_eq!(*bank.0.lock().unwrap(), [500, 700]);
    Ok(())
}
