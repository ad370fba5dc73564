//! No delay, duplicate or crash changes the result of a day in the shop.

mod slow {
    use std::time::Duration;

    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::TestApp;
    use shop::mail::Mailer;
    use shop::order::Order;
    use sqlx::PgPool;

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn one_order_is_paid_and_one_expires(pool: PgPool) -> anyhow::Result<()> {
        let faults = TestApp::explore(async || {
            let reset = "DROP SCHEMA IF EXISTS public, messaging CASCADE; CREATE SCHEMA public";
            sqlx::raw_sql(reset).execute(&pool).await?;
            sqlx::migrate!().run(&pool).await?;
            let (outbox, mails) = (shop::db::outbox(pool.clone())?, tempfile::tempdir()?);
            let app = shop::app(&outbox)?.state(Mailer(mails.path().into()));
            let morning = std::time::UNIX_EPOCH + Duration::from_secs(1_800_000_000);
            let app = TestApp::start_at_time(app, morning).await?;

            let mut paid = Order::place("ada@example.com", 900);
            assert!(paid.pay().is_ok());
            let mut uow = outbox.begin(MessageContext::new()).await?;
            uow.add(&mut paid).await?;
            uow.add(&mut Order::place("bob@example.com", 1200)).await?;
            uow.commit().await?;
            app.handle_all().await?;
            app.advance(Duration::from_secs(24 * 3600)).await?;
            app.handle_all().await?;

            app.observe("mails", mails.path().read_dir()?.count());
            let booked = sqlx::query_scalar::<_, i64>("SELECT count(booked_on) FROM invoices");
            assert_eq!(booked.fetch_one(&pool).await?, 1);
            Ok(app)
        })
        .await?;
        assert_eq!(faults, 39);
        Ok(())
    }
}
