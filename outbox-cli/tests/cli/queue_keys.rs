//! Queues whose keys take turns: what operators see, and which waits cause an alert.

use std::future::pending;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inspect::ConsumerStatus;
use outbox_runtime::jobs::JobCondition;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{assert_fields, outbox};
use crate::rows::{ago, numbers};

on_each_database!(
    #[slow(mysql)]
    a_customer_behind_its_own_limit_pages_nobody_and_hides_no_other,
    a_queue_behind_its_rate_limit_pages_nobody,
    one_failing_customer_postpones_no_other,
);

const RUNNING: &str = "SELECT count(*) FROM inbox_call WHERE state = 'running'";
const MINUTE: Duration = Duration::from_mins(1);

#[domain_event(version = 1)]
struct ImportWanted {
    customer: String,
}

#[job(
    name = "keys.limited",
    timeout = "9h",
    queue(per = "{event.customer}", each = 1, total = 1)
)]
async fn limited(_: &ImportWanted) -> anyhow::Result<()> {
    pending().await
}

#[job(
    name = "keys.paced",
    rate_limit = "1/h",
    queue(per = "{event.customer}")
)]
async fn paced(_: &ImportWanted) -> anyhow::Result<()> {
    Ok(())
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>, job: &'static str) -> RunningApp {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| name == job)
        .shutdown_deadline(Duration::from_secs(1));
    let app = app.broker(DatabaseBroker::new(&fixture.outbox)).start();
    app.await.unwrap()
}

/// Raises jobs of a customer, and waits until `parked` jobs are parked in total.
async fn raise<DB: TestDatabase>(fixture: &Fixture<DB>, customer: &str, jobs: u32, parked: i64) {
    for _ in 0..jobs {
        let customer = customer.to_owned();
        outbox_tests::raise(&fixture.outbox, ImportWanted { customer }).await;
    }
    let count = "SELECT count(*) FROM outbox_parked_message";
    fixture.wait_for(count, parked).await;
}

/// Lets the jobs of a customer that have not begun be due for a number of seconds.
async fn age<DB: TestDatabase>(fixture: &Fixture<DB>, customer: &str, seconds: &str) {
    let update = format!(
        "UPDATE outbox_parked_lane SET next_attempt_at = {} WHERE queue_key = '{customer}'
             AND lane IN (SELECT lane FROM outbox_parked_message WHERE call_id IS NULL)",
        ago::<DB>(seconds)
    );
    fixture.run_sql(&update).await;
}

async fn consumer<DB: TestDatabase>(fixture: &Fixture<DB>) -> ConsumerStatus {
    fixture.outbox.status().await.unwrap().consumers.remove(0)
}

async fn a_customer_behind_its_own_limit_pages_nobody_and_hides_no_other<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, url) = (start(&fixture, "keys.limited").await, &fixture.url);
    raise(&fixture, "acme", 4, 4).await;
    fixture.wait_for(RUNNING, 1).await;
    age(&fixture, "acme", "7200").await;
    let parts = [
        "keys.limited: its queue has 1 running and 3 waiting job(s)",
        "key acme: 1 running, 3 waiting, at its limit `each`",
        "waits for a free slot: 3",
    ];
    outbox(url, "status --max-age 1m").await.check(0, &parts);
    let json = outbox(url, "consumers list --json").await.json();
    let queue = &json["databases"][0]["consumers"][0]["job_queue"];
    assert_fields(queue, "busiest_keys call catches_up_in running waiting");
    assert_fields(&queue["busiest_keys"][0], "is_at_limit key running waiting");

    // Another customer waits for the `total`, behind more lanes than the status reads.
    let lanes = format!(
        "INSERT INTO outbox_parked_lane (consumer, lane, queue_key, waits_for, next_attempt_at)
         SELECT 'keys.limited', 'old-' || n, 'acme', 'retry', {} FROM {}",
        ago::<DB>("7200"),
        numbers::<DB>(1_000),
    );
    fixture.run_sql(&lanes).await;
    raise(&fixture, "bolt", 1, 5).await;
    age(&fixture, "bolt", "300").await;
    let status = consumer(&fixture).await;
    assert!((MINUTE..10 * MINUTE).contains(&status.delay), "{status:?}");
    assert_eq!(status.parked.stalled, 1);
    let parts = [
        "key bolt: 0 running, 1 waiting\n",
        "the `total` of its queue",
    ];
    outbox(url, "status --max-age 1m").await.check(2, &parts);

    // A deployment that interrupts a job is no error. Without a worker, each wait counts.
    app.shutdown().await.unwrap();
    let status = consumer(&fixture).await;
    assert_eq!(status.job_queue.unwrap().running, 0);
    fixture
        .run_sql("DELETE FROM outbox_parked_lane WHERE lane LIKE 'old-%'")
        .await;
    assert!(consumer(&fixture).await.delay > 100 * MINUTE);

    // During a burst, the stored position is behind jobs that are already parked.
    let ahead = r#"{"epoch":100,"anchor":[0,0,null],"front":0,"behind":{"keys.limited":0}}"#;
    let rewind =
        format!("UPDATE outbox_subscription SET position = 0, epoch = 100, ahead = '{ahead}'");
    fixture.run_sql(&rewind).await;
    let status = consumer(&fixture).await;
    assert_eq!(status.backlog.unwrap().events, 5);
    assert_eq!(status.job_queue.unwrap().waiting, 5);
    let parts = ["5 waiting job(s); it is about 5 events behind"];
    outbox(url, "status --max-age 1m").await.check(2, &parts);
}

async fn a_queue_behind_its_rate_limit_pages_nobody<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "keys.paced").await;
    let customer = "acme".to_owned();
    outbox_tests::raise(&fixture.outbox, ImportWanted { customer }).await;
    let handled = "SELECT count(*) FROM inbox_message";
    fixture.wait_for(handled, 1).await;
    raise(&fixture, "bolt", 2, 2).await;
    age(&fixture, "bolt", "1800").await;
    let parts = ["waits for the rate limit: 2", "key bolt: 0 running"];
    let status = outbox(&fixture.url, "status --max-age 1m").await;
    status.check(0, &parts);

    // The next job should have started long ago.
    let older = format!("UPDATE inbox_call SET changed_at = {}", ago::<DB>("7200"));
    fixture.run_sql(&older).await;
    let status = consumer(&fixture).await;
    assert!(status.delay > MINUTE, "{status:?}");
}

async fn one_failing_customer_postpones_no_other<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "keys.limited").await;
    raise(&fixture, "acme", 2, 2).await;
    fixture.wait_for(RUNNING, 1).await;
    let failed = format!(
        "INSERT INTO outbox_parked_lane (consumer, lane, queue_key, waits_for, next_attempt_at, attempts, cause_id, failed_id)
         SELECT 'keys.limited', 'failed-' || n, 'broken', 'retry', {}, 1, 7, 100 + n FROM {}",
        ago::<DB>("-3600"),
        numbers::<DB>(5),
    );
    fixture.run_sql(&failed).await;
    let has = async |condition| consumer(&fixture).await.conditions.contains_key(&condition);
    assert!(has(JobCondition::WaitsForSlot).await);
    let five = "UPDATE outbox_parked_lane SET queue_key = lane WHERE queue_key = 'broken'";
    fixture.run_sql(five).await;
    assert!(has(JobCondition::Postponed).await);
}
