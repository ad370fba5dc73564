//! Schedules are listed, raised out of turn, reported when they stop, and ended.

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{CONFIRMED, assert_fields, outbox};
use crate::parcels::{Gate, ParcelArrived, app, start};
use crate::rows::ago;

on_each_database!(
    #[ci(all)]
    a_schedule_is_listed_and_raised,
    #[slow(mysql)]
    a_stopped_schedule_is_reported_until_it_or_its_handler_ends
);

#[domain_event(version = 1, key = "{customer}")]
struct StatementDue {
    customer: i64,
}

async fn a_schedule_is_listed_and_raised<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for customer in [1, 2] {
        let cron = Cron::new("0 8 29 2 *", "Europe/Berlin").unwrap();
        uow.raise_every(StatementDue { customer }, cron)
            .await
            .unwrap();
    }
    uow.commit().await.unwrap();
    let run = async |args: &str| outbox(&fixture.url, args).await;
    let parts = [
        "StatementDue/1",
        "Europe/Berlin",
        "active",
        "--from StatementDue/2",
    ];
    run("schedules list --limit 1").await.check(0, &parts);
    run("schedules raise StatementDue --dry-run")
        .await
        .check(2, &["unknown schedule"]);
    run("schedules raise StatementDue/2 --dry-run")
        .await
        .check(0, &["Dry run"]);
    assert_eq!(fixture.events().await, 0);
    run(&format!("schedules raise StatementDue/2 {CONFIRMED}"))
        .await
        .check(0, &["Done"]);
    assert_eq!(
        fixture
            .texts("SELECT aggregate_id FROM outbox_message")
            .await,
        ["StatementDue/2"]
    );
    let list = run("schedules list --from StatementDue/2 --json")
        .await
        .json();
    let schedule = &list["databases"][0]["schedules"][0];
    assert_fields(
        schedule,
        "event_type expression is_declared last_at name next_at problem state time_zone",
    );
    assert!(schedule["last_at"].is_string());
    run("audit")
        .await
        .check(0, &["raise_schedule", "StatementDue/2"]);
}

async fn a_stopped_schedule_is_reported_until_it_or_its_handler_ends<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let run = async |args: &str| outbox(&fixture.url, args).await;
    let overdue = async || fixture.outbox.status().await.unwrap().overdue_schedules;
    let set_days_ago = async |column: &str, days: i32| {
        let time = ago::<DB>(&(days * 86_400).to_string());
        fixture
            .run_sql(&format!("UPDATE outbox_recurring SET {column} = {time}"))
            .await;
    };
    let cron = || Cron::new("0 8 29 2 *", "UTC").unwrap();
    let handled = || ParcelArrived { parcel: "p".into() };
    let declaring = app(&fixture, "saga", &Gate::default())
        .broker(DatabaseBroker::new(&fixture.outbox))
        .recurring("first", cron(), handled())
        .recurring("second", cron(), handled())
        .recurring("unhandled", cron(), StatementDue { customer: 1 });
    declaring.start().await.unwrap().shutdown().await.unwrap();
    let end = format!("schedules end first {CONFIRMED}");
    set_days_ago("declared_until", -1).await;
    run(&end).await.check(2, &["an instance declares it"]);
    set_days_ago("declared_until", 40).await;
    assert_eq!(overdue().await, 0);
    set_days_ago("next_at", 3).await;
    assert_eq!(overdue().await, 2);

    // Only the row without a handler expires.
    let worker = start(&fixture, "saga").await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_recurring", 2)
        .await;
    let parts = ["schedule first is overdue", "outbox schedules end second"];
    run("status").await.check(1, &parts);
    run("schedules end first --dry-run")
        .await
        .check(0, &["1 schedule(s) would end"]);
    assert_eq!(overdue().await, 2);
    run(&end).await.check(0, &["Done"]);
    run(&end).await.check(2, &["unknown schedule"]);
    run("audit").await.check(0, &["end_schedule", "first"]);
    worker.shutdown().await.unwrap();
    assert_eq!(overdue().await, 1);
    run(&format!("consumers forget parcel.saga {CONFIRMED}"))
        .await
        .check(0, &[]);
    assert_eq!((overdue().await, fixture.events().await), (0, 0));
}
