//! `each` and `total` hold in all instances together.

use super::*;

on_each_database!(
    #[ci(all)]
    three_workers_reach_the_limits_and_never_exceed_them,
    #[ci(all)]
    a_cancelled_job_keeps_its_place_until_it_has_stopped,
    #[ci(all)]
    an_interrupted_job_starts_before_the_backlog_of_its_key,
    a_limit_for_each_tenant_needs_tenants,
);

async fn fill_limits<DB: TestDatabase>(fixture: &Fixture<DB>, outbox: &Outbox<DB>) {
    let runs = Runs::new();
    // A stricter isolation level can fail a handler.
    let start = |()| consumer(outbox, "queue.limited", &runs).with_options(consumer_options());
    let _workers = [(); 3].map(start).map(RunningConsumer::start);
    raise(outbox, "a", 0..20).await;
    runs.wait_for_starts(2).await;
    for customer in ["b", "c", "d"] {
        raise(outbox, customer, 0..10).await;
    }
    runs.wait_for_starts(5).await;
    fixture.wait_for(PARKED, 50).await;
    runs.finish_all();
    fixture.wait_for(HANDLED, 50).await;
    let seen = runs.seen.lock().unwrap();
    assert_eq!(
        (seen.most_of_one, seen.most_of_all, seen.starts.len()),
        (2, 5, 50)
    );
}

async fn three_workers_reach_the_limits_and_never_exceed_them<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fill_limits(&fixture, &fixture.outbox).await;
}

#[cfg(feature = "all-tests")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_limits_hold_at_each_isolation_level_on_postgres() {
    for level in ["repeatable read", "serializable"] {
        let fixture = outbox_tests::postgres().await;
        let options: sqlx::postgres::PgConnectOptions = fixture.url.parse().unwrap();
        let options = options.options([("default_transaction_isolation", level)]);
        let pool = sqlx::PgPool::connect_with(options).await.unwrap();
        fill_limits(&fixture, &Outbox::new("test", pool)).await;
    }
}

async fn a_cancelled_job_keeps_its_place_until_it_has_stopped<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let runs = Runs::new();
    let _workers = [(); 2].map(|()| renewing_worker(&fixture.outbox, "queue.single", &runs));
    let jobs = fixture
        .outbox
        .jobs::<single>(MessageContext::new(), 7)
        .unwrap();
    let first = jobs.enqueue(asked("a", 1)).await.unwrap();
    runs.wait_for_starts(1).await;
    jobs.enqueue(asked("a", 2)).await.unwrap();
    fixture.wait_for(PARKED, 2).await;
    assert_eq!(
        jobs.cancel(first).await.unwrap(),
        Some(CancelOutcome::Stopping)
    );
    runs.wait_for_starts(2).await;
    assert_eq!(runs.numbers(), [1, 2]);
    assert_eq!(runs.seen.lock().unwrap().most_of_one, 1);
}

/// It also continues from its progress.
async fn an_interrupted_job_starts_before_the_backlog_of_its_key<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let runs = Runs::new();
    let first = renewing_worker(&fixture.outbox, "queue.single", &runs);
    raise(&fixture.outbox, "a", 0..1).await;
    runs.wait_for_starts(1).await;
    raise(&fixture.outbox, "a", 1..20).await;
    fixture.wait_for(PARKED, 20).await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_call WHERE progress = '1'", 1)
        .await;
    first.crash().await;
    eventually!(runs.running() == 0);
    fixture.end_leases().await;
    fixture.expire("inbox_call", "lease_until").await;
    fixture.make_due().await;

    let second = renewing_worker(&fixture.outbox, "queue.single", &runs);
    runs.wait_for_starts(2).await;
    drop(second.stop().await);
    let _third = renewing_worker(&fixture.outbox, "queue.single", &runs);
    runs.wait_for_starts(3).await;
    assert_eq!(runs.numbers(), [0, 0, 0]);
    assert_eq!(runs.seen.lock().unwrap().resumed, [None, Some(1), Some(2)]);
}

async fn a_limit_for_each_tenant_needs_tenants<DB: TestDatabase>(fixture: Fixture<DB>) {
    let refused = worker(&fixture.outbox, "queue.tenantless", &Runs::new());
    let error = refused.stop().await.unwrap_err();
    let text = format!("{:#}", anyhow::Error::new(error));
    assert!(
        text.contains("has `per = tenant`, but the service has no tenants"),
        "{text}"
    );
}
