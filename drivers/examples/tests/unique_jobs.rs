//! A unique job that Diesel enqueues. This is a program of its own, because each app of a program runs its jobs.

#[path = "drivers/database.rs"]
mod database;

use std::sync::{Arc, Mutex};

use diesel_async::{AsyncConnection, AsyncPgConnection};
use driver_examples::with_diesel::add_item;
use driver_examples::{BoxError, ItemAdded};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::PgPool;
use tokio::sync::Semaphore;

use crate::database::Schema;

struct Runs {
    /// The total that each run has read.
    totals: Mutex<Vec<i64>>,
    /// A run ends when it gets a permit.
    permits: Semaphore,
}

/// All orders have the same key.
#[job(name = "revenue", unique = "{aggregate_type}")]
async fn sum_up(
    _: &ItemAdded,
    State(pool): State<PgPool>,
    State(runs): State<Arc<Runs>>,
) -> Result<(), BoxError> {
    let query = sqlx::query_scalar("SELECT sum(cents)::bigint FROM orders");
    let cents: i64 = query.fetch_one(&pool).await?;
    runs.totals.lock().unwrap().push(cents);
    runs.permits.acquire().await?.forget();
    Ok(())
}

#[tokio::test]
async fn changes_during_a_run_cause_one_more_run() {
    let schema = Schema::new("unique_jobs").await;
    let orders = "INSERT INTO orders VALUES (1, 0, 0), (2, 0, 0)";
    schema.run(orders).await;
    let runs = Arc::new(Runs {
        totals: Mutex::default(),
        permits: Semaphore::new(0),
    });
    let app = App::new(schema.outbox.clone()).database_broker();
    let app = app.state(schema.outbox.pool().clone());
    let app = app.state(runs.clone()).start().await.unwrap();
    let totals = || runs.totals.lock().unwrap().clone();
    let parked = "SELECT count(*) FROM outbox_parked_message";

    let mut connection = AsyncPgConnection::establish(&schema.url).await.unwrap();
    for order in [1, 1, 2, 1, 2] {
        let added = add_item(&mut connection, &schema.outbox, order, 1).await;
        added.unwrap();
        eventually!(totals() == [1]);
    }
    eventually!(schema.numbers(parked).await == [5]);
    runs.permits.add_permits(100);
    eventually!(schema.numbers(parked).await == [0]);
    assert_eq!(totals(), [1, 5]);
    app.shutdown().await.unwrap();
}
