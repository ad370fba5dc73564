//! Schedules are listed, and a tick is raised out of turn.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_tests::{Fixture, TestDatabase, on_both_databases};

use crate::command::{CONFIRMED, assert_fields, outbox};

on_both_databases!(a_schedule_is_listed_and_raised);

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
        "event_type expression last_at name next_at problem state time_zone",
    );
    assert!(schedule["last_at"].is_string());
    run("audit")
        .await
        .check(0, &["raise_schedule", "StatementDue/2"]);
}
