//! Which missed ticks are raised after a release has removed a schedule, or has changed its rule.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::ticks::{due, put, reported};
use crate::{app, at, latest};

on_each_database!(
    #[ci(all)]
    a_removed_schedule_returns_without_its_missed_ticks,
    another_process_or_an_old_mark_removes_no_schedule,
    a_stored_rule_applies_until_it_is_replaced,
);

fn daily() -> Cron {
    Cron::new("@daily", "UTC").unwrap()
}

fn worker<DB: Backend>(outbox: &Outbox<DB>, cron: Cron) -> App<DB> {
    app(outbox, "report").recurring("job", cron, due("all"))
}

/// Runs an app at noon on a day of January. Returns the days of the ticks that it has handled.
async fn run<DB: Backend>(app: App<DB>, day: u8, customer: &str) -> Vec<u8> {
    let now = at(&format!("2040-01-{day:02}T12:00:00Z"));
    let app = TestApp::start_at(app, now).await.unwrap();
    app.handle_all().await.unwrap();
    let days = Vec::from_iter(reported(&app, customer).iter().map(|time| time.day()));
    app.shutdown().await.unwrap();
    days
}

async fn a_removed_schedule_returns_without_its_missed_ticks<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    run(worker(outbox, daily()), 1, "all").await;
    run(app(outbox, "report"), 1, "all").await;
    assert_eq!(run(worker(outbox, daily()), 10, "all").await.len(), 0);
    // A downtime follows.
    assert_eq!(run(worker(outbox, daily()), 12, "all").await, [11, 12]);
}

async fn another_process_or_an_old_mark_removes_no_schedule<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    run(worker(outbox, daily()), 1, "all").await;
    run(app(outbox, "nudge"), 2, "all").await;
    run(app(outbox, "report").without_consumers(), 2, "all").await;
    assert_eq!(run(worker(outbox, daily()), 3, "all").await, [2, 3]);

    // Instances have declared it for two more hours.
    run(app(outbox, "report"), 3, "all").await;
    let hours = match DB::NAME {
        "SQLite" => "7200000",
        _ => "interval '2 hours'",
    };
    let earlier = format!("UPDATE outbox_recurring SET omitted_at = omitted_at - {hours}");
    fixture.run_sql(&earlier).await;
    assert_eq!(run(worker(outbox, daily()), 5, "all").await, [4, 5]);
}

/// The previous release has stored `Missed::Latest` by default.
async fn a_stored_rule_applies_until_it_is_replaced<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    run(worker(outbox, latest("@daily")), 1, "all").await;
    assert_eq!(run(worker(outbox, latest("@daily")), 4, "all").await, [4]);
    assert_eq!(run(worker(outbox, daily()), 4, "all").await.len(), 0);
    put(outbox, "ada", latest("@daily")).await;
    assert_eq!(run(worker(outbox, daily()), 7, "ada").await, [7]);
    let ticks = "SELECT count(*) FROM outbox_message WHERE aggregate_id = 'job'";
    assert_eq!(fixture.number(ticks).await, 4);
}
