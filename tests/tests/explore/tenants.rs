//! The rows of tenants are compared, however they are separated.

mod slow {
    use outbox_runtime::testing::TestApp;
    use outbox_runtime::{Outbox, Tenants};
    use outbox_tests::postgres;
    use sqlx::postgres::PgConnectOptions;
    use sqlx::{PgPool, Sqlite};

    use crate::hotel::*;

    fn tenants() -> Tenants {
        Tenants::header("tenant").separate_keys()
    }

    #[tokio::test]
    async fn in_shared_tables() {
        let explore = |prefix| {
            TestApp::explore(async move || {
                let pool = new_outbox::<Sqlite>().await.pool().clone();
                let outbox = Outbox::builder("hotel", pool).tenants(tenants()).build()?;
                book_and_cancel(TestApp::start(app(outbox, prefix)).await?).await
            })
        };
        fails_with(explore("two"), OVERTAKES).await;
        assert_eq!(explore("one").await.unwrap(), 11);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn in_schemas() {
        let exploration = TestApp::explore(async || {
            let fixture = postgres().await;
            let tables = tables(&fixture.outbox);
            let sql = format!(
                "BEGIN; CREATE SCHEMA t_blue; SET LOCAL search_path = t_blue; {tables} COMMIT"
            );
            fixture.run_sql(&sql).await;
            let outbox = Outbox::builder("hotel", fixture.pool).schema("public");
            let outbox = outbox.tenants(tenants().schemas("t_", "blue")).build()?;
            book_and_cancel(TestApp::start(app(outbox, "two")).await?).await
        });
        fails_with(exploration, &format!("{OVERTAKES} for the tenant `blue`")).await;
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn under_row_level_security() {
        let exploration = TestApp::explore(async || {
            let fixture = postgres().await;
            let role = fixture
                .texts("SELECT current_database()::text")
                .await
                .remove(0);
            let protect = |table| {
                format!(
                    "ALTER TABLE {table} ADD tenant text NOT NULL, ENABLE ROW LEVEL SECURITY;
                     ALTER TABLE {table} ALTER tenant SET DEFAULT current_setting('app.tenant');
                     CREATE POLICY own ON {table} USING (tenant = current_setting('app.tenant'));"
                )
            };
            let policies =
                ["bookings", "cards", "charges", "receipts", "receipt_lines"].map(protect);
            let sql = format!(
                "{} CREATE ROLE {role} IN ROLE pg_read_all_data, pg_write_all_data; {}",
                tables(&fixture.outbox),
                policies.concat()
            );
            fixture.run_sql(&sql).await;
            let options = fixture
                .url
                .parse::<PgConnectOptions>()?
                .options([("role", role)]);
            let outbox = Outbox::builder("hotel", PgPool::connect_with(options).await?);
            let outbox = outbox.tenants(tenants().setting("app.tenant")).build()?;
            book_and_cancel(TestApp::start(app(outbox, "two")).await?).await
        });
        fails_with(exploration, &format!("{OVERTAKES} for the tenant `blue`")).await;
    }
}
