//! The row of a schedule that no release declares any more is deleted.

use outbox_runtime::recurring::Cron;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::app;
use crate::ticks::{due, instance, put};

on_each_database!(
    #[ci(all)]
    a_removed_declaration_is_deleted_after_30_days
);

async fn a_removed_declaration_is_deleted_after_30_days<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let yearly = || Cron::new("@yearly", "UTC").unwrap();
    put(outbox, "undeclared", yearly()).await;
    let declared = app(outbox, "none")
        .recurring("recent", yearly(), due("a"))
        .recurring("old", yearly(), due("b"));
    instance(declared).await.shutdown().await.unwrap();
    for (name, days) in [("recent", 29), ("old", 31)] {
        let age = match DB::NAME {
            "SQLite" => format!("{days} * 86400000"),
            _ => format!("interval '{days} days'"),
        };
        let update = format!(
            "UPDATE outbox_recurring SET declared_until = declared_until - {age} WHERE name = '{name}'"
        );
        fixture.run_sql(&update).await;
    }

    let running = instance(app(outbox, "none")).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_recurring", 2)
        .await;
    running.shutdown().await.unwrap();
    let names = fixture
        .texts("SELECT name FROM outbox_recurring ORDER BY lower(name)")
        .await;
    assert_eq!(names, ["recent", "ReportDue/undeclared"]);
}
