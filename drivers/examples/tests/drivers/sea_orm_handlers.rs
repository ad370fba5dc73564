//! Entities in the inbox's transaction.

use driver_examples::entities::order;
use outbox_runtime::prelude::*;
use outbox_sea_orm::Result;
use outbox_test_support::eventually;
use sea_orm::{ActiveModelTrait, ConnectionTrait};
use sqlx::Postgres;

use crate::database::Schema;

#[domain_event(version = 1)]
struct CartSubmitted {
    id: i64,
}

#[domain_event(version = 1)]
struct OrderCreated {
    id: i64,
}

/// Inserts the order, and then runs the function `check_order` of the test.
#[idempotent_handler(consumer = "create-order", key = "{event.id}")]
async fn create(event: Envelope<CartSubmitted>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let db = outbox_sea_orm::connection(uow).await?;
    let order = order::new(event.id).insert(&db).await?;
    db.execute_unprepared("SELECT check_order()").await?;
    let id = order.id;
    Ok(uow.raise_for("Order", id, order.version, OrderCreated { id })?)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_handler_stores_no_entity_and_quotes_no_value() {
    let schema = Schema::new("handler").await;
    let check = |value| {
        format!(
            "CREATE OR REPLACE FUNCTION check_order() RETURNS bigint LANGUAGE sql
             AS $$ SELECT concat('{value}')::bigint $$"
        )
    };
    schema.run(&check("card-4111")).await;
    let app = App::new(schema.outbox.clone()).broker(InProcessBroker::new());
    let app = app.start().await.unwrap();
    let mut uow = schema.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(CartSubmitted { id: 7 }).unwrap();
    uow.raise(CartSubmitted { id: 7 }).unwrap();
    uow.commit().await.unwrap();

    let causes = async || {
        let query = sqlx::query_scalar::<_, String>("SELECT cause FROM outbox_parked_attempt");
        query.fetch_all(schema.outbox.pool()).await.unwrap()
    };
    eventually!(!causes().await.is_empty());
    let cause = causes().await.remove(0);
    assert!(
        cause.contains("22P02") && !cause.contains("4111"),
        "{cause}"
    );
    assert_eq!(schema.numbers("SELECT count(*) FROM orders").await, [0]);

    schema.run(&check("1")).await;
    let created =
        "SELECT sequence FROM outbox_message WHERE aggregate_id = '7' AND causation_id IS NOT NULL";
    eventually!(schema.numbers(created).await == [1]);
    let parked = "SELECT count(*) FROM outbox_parked WHERE consumer = 'create-order'";
    eventually!(schema.numbers(parked).await == [0]);
    app.shutdown().await.unwrap();
    assert_eq!(schema.numbers("SELECT id FROM orders").await, [7]);
    assert_eq!(schema.numbers(created).await, [1]);
}
