//! No delay, duplicate or crash changes the result of an order.

mod slow {
    use std::time::Duration;

    use order_fulfilment::ordering::Order;
    use order_fulfilment::payment_server::{Entry, PaymentClient, PaymentServer};
    use order_fulfilment::{BoundedContext, Limits};
    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::{TestApp, sqlite_pool};
    use tokio::task::JoinSet;

    const HOUR: Duration = Duration::from_secs(3600);

    #[tokio::test]
    async fn one_order_is_confirmed_and_one_is_declined() {
        let exploration = TestApp::explore(async || {
            let pool = sqlite_pool().await?;
            for context in BoundedContext::ALL {
                sqlx::raw_sql(context.sqlite_tables())
                    .execute(&pool)
                    .await?;
            }
            let book = tempfile::NamedTempFile::new()?;
            let server = PaymentServer::bind("127.0.0.1:0", book.path(), 1_000).await?;
            let payments = PaymentClient::new(server.address()?.to_string());
            let mut tasks = JoinSet::new();
            tasks.spawn(server.run());
            let app = App::new(Outbox::new("order-fulfilment", pool));
            let app = TestApp::start(app.state(Limits::default()).state(payments.clone())).await?;

            for (id, cents) in [("o1", 100), ("o2", 5_000)] {
                let [id, customer, sku] = [id, "c1", "s1"].map(str::to_owned);
                let mut order =
                    Order::place(id.into(), customer.into(), sku.into(), 1, cents, HOUR)?;
                let mut uow = app.outbox().begin(MessageContext::new()).await?;
                uow.add(&mut order).await?;
                uow.commit().await?;
                app.handle_all().await?;
            }
            app.advance(2 * HOUR).await?;
            app.handle_all().await?;

            let book = payments.book().await.unwrap();
            assert_eq!(book.iter().map(Entry::paid_cents).sum::<i64>(), 100);
            Ok(app)
        });
        assert_eq!(exploration.await.unwrap(), 78);
    }
}
