//! With each library, concurrent transactions change one order. Some of them roll back after their insert of events.

use diesel_async::{AsyncConnection, AsyncPgConnection};
use driver_examples::{BoxError, ItemAdded, with_diesel, with_sea_orm, with_tokio_postgres};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::Postgres;

use crate::database::Schema;

const WRITERS: usize = 4;
/// The items of each writer. The commit refuses the negative ones.
const ITEMS: [i64; 10] = [1, 1, -1000, 1, 1, 1, 1, -1000, 1, 1];
const COMMITS: i64 = 32;
const ROLLBACKS: i64 = 8;

const SETUP: &str = "
    INSERT INTO orders VALUES (7, 0, 0);
    CREATE TABLE received (id serial, sequence bigint);
    CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'negative total'; END $$;
    CREATE CONSTRAINT TRIGGER at_commit AFTER UPDATE ON orders INITIALLY DEFERRED
        FOR EACH ROW WHEN (NEW.cents < 0) EXECUTE FUNCTION refuse()";

#[idempotent_handler(consumer = "receive", key = "{message_id}")]
async fn receive(
    event: Envelope<ItemAdded>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), BoxError> {
    let sequence = event.metadata.aggregate.as_ref().unwrap().sequence;
    let insert = sqlx::query("INSERT INTO received (sequence) VALUES ($1)").bind(sequence);
    insert.execute(uow.connection().await?).await?;
    Ok(())
}

/// `write` adds the `ITEMS`, and returns for each whether it was committed.
async fn check<F>(test: &str, write: impl Fn(String, Outbox<Postgres>) -> F)
where
    F: Future<Output = Vec<bool>> + Send + 'static,
{
    let schema = Schema::new(test).await;
    schema.run(SETUP).await;
    let app = App::new(schema.outbox.clone()).broker(InProcessBroker::new());
    let app = app.start().await.unwrap();
    let spawn = |()| tokio::spawn(write(schema.url.clone(), schema.outbox.clone()));
    for writer in [(); WRITERS].map(spawn) {
        assert_eq!(writer.await.unwrap(), ITEMS.map(|cents| cents > 0));
    }
    let inserted = schema.numbers("SELECT last_value FROM outbox_message_id_seq");
    assert_eq!(inserted.await, [COMMITS + ROLLBACKS]);
    let stored = schema.numbers("SELECT count(*) FROM outbox_message");
    assert_eq!(stored.await, [COMMITS]);
    assert_eq!(schema.numbers("SELECT cents FROM orders").await, [COMMITS]);

    eventually!(schema.numbers("SELECT count(*) FROM received").await == [COMMITS]);
    app.shutdown().await.unwrap();
    let received = schema.numbers("SELECT sequence FROM received ORDER BY id");
    assert_eq!(received.await, Vec::from_iter(1..=COMMITS));
}

#[tokio::test(flavor = "multi_thread")]
async fn sea_orm_publishes_commits_in_order_and_no_rollback() {
    check("sea_orm", |url, outbox| async move {
        let db = sea_orm::Database::connect(url).await.unwrap();
        let mut results = Vec::new();
        for cents in ITEMS {
            let added = with_sea_orm::add_item(&db, &outbox, 7, cents);
            results.push(added.await.is_ok());
        }
        results
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn diesel_publishes_commits_in_order_and_no_rollback() {
    check("diesel", |url, outbox| async move {
        let mut connection = AsyncPgConnection::establish(&url).await.unwrap();
        let mut results = Vec::new();
        for cents in ITEMS {
            let added = with_diesel::add_item(&mut connection, &outbox, 7, cents);
            results.push(added.await.is_ok());
        }
        results
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tokio_postgres_publishes_commits_in_order_and_no_rollback() {
    check("tokio_postgres", |url, outbox| async move {
        let connected = tokio_postgres::connect(&url, tokio_postgres::NoTls).await;
        let (mut client, connection) = connected.unwrap();
        tokio::spawn(connection);
        let mut results = Vec::new();
        for cents in ITEMS {
            let added = with_tokio_postgres::add_item(&mut client, &outbox, 7, cents);
            results.push(added.await.is_ok());
        }
        results
    })
    .await;
}
