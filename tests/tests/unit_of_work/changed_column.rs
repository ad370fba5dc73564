//! A column gets another type while connections are in use.

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::Fixture;
use outbox_tests::bank::{Account, SCHEMA, id};
use sqlx::Postgres;
use sqlx::postgres::PgPoolOptions;

async fn deposit(outbox: &Outbox<Postgres>) -> Result<(), Error> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut account = uow.get::<Account>(&id("a")).await?;
    account.deposit(1);
    uow.save(&mut account).await?;
    uow.commit().await
}

async fn outbox(fixture: &Fixture<Postgres>) -> Outbox<Postgres> {
    let options = PgPoolOptions::new().max_connections(1);
    let pool = options.connect(&fixture.url).await.unwrap();
    Outbox::new("test", pool)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_changed_column_type_fails_at_most_once_on_each_connection() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(SCHEMA).await;
    fixture
        .run_sql("INSERT INTO account VALUES ('a', 0, 1)")
        .await;
    let outbox = outbox(&fixture).await;
    for _ in 0..10 {
        deposit(&outbox).await.unwrap();
    }
    fixture
        .run_sql("ALTER TABLE account ALTER id TYPE varchar(700)")
        .await;
    let mut failed = 0;
    for _ in 0..100 {
        failed += i64::from(deposit(&outbox).await.is_err());
    }
    assert!(failed <= 1, "{failed} of 100 failed");
    assert_eq!(fixture.events().await, 110 - failed);
}
