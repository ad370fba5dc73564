use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;

use crate::handlers::Mailer;
use crate::order::OrderPaid;

#[ignore = "needs PostgreSQL"] // ANCHOR hides this line in the book
#[sqlx::test]
async fn a_payment_is_booked_and_mailed_once(pool: sqlx::PgPool) -> anyhow::Result<()> {
    let (outbox, mailer) = (Outbox::new("shop", pool), Mailer::default());
    let app = TestApp::start(App::new(outbox.clone()).state(mailer.clone())).await?;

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
