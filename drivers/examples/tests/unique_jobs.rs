//! Unique jobs that Diesel enqueues. This is a program of its own, because each app of a program runs its jobs.

#[path = "drivers/database.rs"]
mod database;

use std::sync::{Arc, Mutex};

use diesel::{ExpressionMethods, QueryDsl};
use diesel_async::{AsyncConnection, AsyncPgConnection, RunQueryDsl};
use driver_examples::BoxError;
use driver_examples::unique_with_diesel::enqueue_unique;
use driver_examples::with_diesel::orders;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::PgPool;
use tokio::sync::Semaphore;

use crate::database::Schema;

const TABLE: &str = include_str!("../../../examples/layered/migrations/3_unique_jobs.sql");

#[domain_event(version = 1)]
struct ReceiptOutdated {
    order: i64,
}

struct Attempts {
    /// The order and the total that each attempt has read.
    totals: Mutex<Vec<(i64, i64)>>,
    /// An attempt ends when it gets a permit.
    permits: Semaphore,
}

impl Attempts {
    fn of(&self, order: i64) -> Vec<i64> {
        let totals = self.totals.lock().unwrap();
        Vec::from_iter(totals.iter().filter(|one| one.0 == order).map(|one| one.1))
    }
}

/// Fails for a total of 6 cents.
#[external_call(name = "receipt", on_unknown = repeat, handler)]
async fn render(
    event: &ReceiptOutdated,
    call: &Call,
    State(pool): State<PgPool>,
    State(attempts): State<Arc<Attempts>>,
) -> Result<(), CallError> {
    let job = call.metadata().aggregate.as_ref().unwrap();
    let sql = "UPDATE unique_jobs SET queued_at = NULL WHERE key = $1 AND number = $2";
    let update = sqlx::query(sql).bind(&job.aggregate_id).bind(job.sequence);
    update.execute(&pool).await.unwrap();
    let query = sqlx::query_scalar("SELECT cents FROM orders WHERE id = $1").bind(event.order);
    let cents = query.fetch_one(&pool).await.unwrap();
    attempts.totals.lock().unwrap().push((event.order, cents));
    attempts.permits.acquire().await.unwrap().forget();
    match cents {
        6 => Err(CallError::not_sent("the printer is down")),
        _ => Ok(()),
    }
}

/// Adds a cent. Without `commits`, the transaction rolls back after it has enqueued the job.
async fn change(schema: &Schema, order: i64, commits: bool) {
    let mut connection = AsyncPgConnection::establish(&schema.url).await.unwrap();
    let changed = connection.transaction(async |tx| {
        let update = diesel::update(orders::table.find(order));
        let update = update.set(orders::cents.eq(orders::cents + 1));
        update.execute(tx).await?;
        let key = format!("receipt:{order}");
        enqueue_unique(&schema.outbox, tx, &key, ReceiptOutdated { order }).await?;
        commits.then_some(()).ok_or(BoxError::from("refused"))
    });
    assert_eq!(changed.await.is_ok(), commits);
    schema.outbox.wake();
}

#[tokio::test]
async fn a_job_is_enqueued_unless_one_with_its_key_is_waiting() {
    let schema = Schema::new("unique_jobs").await;
    let orders = "INSERT INTO orders VALUES (1, 0, 0), (2, 0, 0)";
    schema.run(&format!("{TABLE} {orders}")).await;
    let enqueued = || schema.numbers("SELECT count(*) FROM outbox_message");
    let add = |order| change(&schema, order, true);

    // No worker runs, as in a backlog.
    change(&schema, 1, false).await;
    for _ in 0..3 {
        tokio::join!(add(1), add(1));
    }
    assert_eq!(enqueued().await, [1]);

    let (totals, permits) = (Mutex::default(), Semaphore::new(0));
    let attempts = Arc::new(Attempts { totals, permits });
    let app = App::new(schema.outbox.clone()).database_broker();
    let app = app.state(schema.outbox.pool().clone());
    let app = app.state(attempts.clone()).start().await.unwrap();

    // Changes during the first attempt, which fails, and during its retry.
    eventually!(attempts.of(1) == [6]);
    tokio::join!(add(1), add(1));
    attempts.permits.add_permits(1);
    eventually!(attempts.of(1) == [6, 8]);
    tokio::join!(add(1), add(1), add(2), add(2));
    attempts.permits.add_permits(100);

    let jobs = "SELECT number FROM unique_jobs WHERE key = 'receipt:1'";
    eventually!(attempts.of(1) == [6, 8, 10] && attempts.of(2).last() == Some(&2));
    assert_eq!(schema.numbers(jobs).await, [2]);
    app.shutdown().await.unwrap();
}
