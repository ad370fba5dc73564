//! Which missed ticks are raised after a release has removed a schedule, or has changed its rule.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::ticks::{due, put};
use crate::{app, at, latest};

on_each_database!(
    #[mysql]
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

/// Runs an app at noon on a day of January.
async fn run<DB: Backend>(app: App<DB>, day: u8) {
    let now = at(&format!("2040-01-{day:02}T12:00:00Z"));
    let app = TestApp::start_at(app, now).await.unwrap();
    app.handle_all().await.unwrap();
    app.shutdown().await.unwrap();
}

/// The days of all ticks of a schedule.
async fn days<DB: TestDatabase>(fixture: &Fixture<DB>, name: &str) -> Vec<i64> {
    let sql = format!(
        "SELECT CAST(sequence AS text) FROM outbox_message WHERE aggregate_id = '{name}' ORDER BY id"
    );
    let (seconds, first) = (fixture.texts(&sql).await, at("2040-01-01T00:00:00Z"));
    let day =
        |second: &String| (second.parse::<i64>().unwrap() - first.unix_timestamp()) / 86_400 + 1;
    seconds.iter().map(day).collect()
}

async fn a_removed_schedule_returns_without_its_missed_ticks<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    run(worker(outbox, daily()), 1).await;
    run(app(outbox, "report"), 1).await;
    run(worker(outbox, daily()), 10).await;
    // A downtime follows.
    run(worker(outbox, daily()), 12).await;
    assert_eq!(days(&fixture, "job").await, [11, 12]);
}

async fn another_process_or_an_old_mark_removes_no_schedule<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    run(worker(outbox, daily()), 1).await;
    run(app(outbox, "nudge"), 2).await;
    run(app(outbox, "report").without_consumers(), 2).await;
    run(worker(outbox, daily()), 3).await;
    assert_eq!(days(&fixture, "job").await, [2, 3]);

    // Instances have declared it for two more hours.
    run(app(outbox, "report"), 3).await;
    let hours = match DB::NAME {
        "SQLite" => "7200000",
        _ => "interval '2 hours'",
    };
    let earlier = format!("UPDATE outbox_recurring SET omitted_at = omitted_at - {hours}");
    fixture.run_sql(&earlier).await;
    run(worker(outbox, daily()), 5).await;
    assert_eq!(days(&fixture, "job").await, [2, 3, 4, 5]);
}

/// The previous release has stored `Missed::Latest` by default.
async fn a_stored_rule_applies_until_it_is_replaced<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    run(worker(outbox, latest("@daily")), 1).await;
    run(worker(outbox, latest("@daily")), 4).await;
    run(worker(outbox, daily()), 4).await;
    put(outbox, "ada", latest("@daily")).await;
    run(worker(outbox, daily()), 7).await;
    assert_eq!(days(&fixture, "job").await, [4, 5, 6, 7]);
    assert_eq!(days(&fixture, "ReportDue/ada").await, [7]);
}
