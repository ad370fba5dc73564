//! `trace` with the id of an aggregate or of a row.

use outbox_runtime::Tenants;
use outbox_runtime::inspect::Services;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RoundTrips, TestDatabase, insert_events, on_each_database};
use serde_json::{Value, json};
use sqlx::Postgres;

use crate::command::{assert_fields, outbox};
use crate::find::trace;
use crate::parcels::{DEAD, send, start};
use crate::rows::{ago, park};

on_each_database!(
    #[slow(mysql)]
    each_event_is_shown_with_its_consumers_and_its_process,
    #[mysql]
    each_type_and_each_tenant_has_its_own_history,
    #[slow]
    the_limit_and_removed_events_are_named,
);

/// One field of each event of each history.
fn fields(trace: &Value, field: &str) -> Value {
    let events = |history: &Value| -> Value {
        let events = history["events"].as_array().unwrap().iter();
        events.map(|event| event[field].clone()).collect()
    };
    let histories = trace["histories"].as_array().unwrap().iter();
    histories.map(events).collect()
}

async fn each_event_is_shown_with_its_consumers_and_its_process<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, "mail").await;
    let url = &fixture.url;
    for (parcel, plan) in [("p-1", ""), ("p-2", ""), ("p-1", "dead:"), ("p-1", "")] {
        send(&fixture, parcel, plan).await;
    }
    fixture.wait_for(DEAD, 1).await;
    let parked = "SELECT count(*) FROM outbox_parked";
    fixture.wait_for(parked, 2).await;
    eventually!(fixture.outbox.status().await.unwrap().relay.pending == 0);
    app.shutdown().await.unwrap();
    // The clock of the last writer was behind.
    let rows = format!(
        "UPDATE outbox_message SET occurred_at = {} WHERE id = 4;
         INSERT INTO outbox_scheduled (due_at, event_type, aggregate_type, aggregate_id, correlation_id, payload)
         VALUES ({}, 'Reminded', 'Parcel', 'p-1', 'later', '{{}}')",
        ago::<DB>("600"),
        ago::<DB>("-3600")
    );
    fixture.run_sql(&rows).await;

    let text = outbox(url, "trace p-1").await.stdout;
    let mut rest = text.as_str();
    for part in [
        "Parcel p-1: 4 event(s)",
        "-> parcel.mail in test: handled after",
        "outbox trace request-0",
        "-> parcel.mail in test: dead, message 1",
        "outbox trace request-2",
        "-> parcel.mail in test: waits behind a stuck job, message 2",
        "outbox trace request-3",
        "Reminded (test, due ",
        "outbox trace later",
        "Correlation id: request-2",
        "Stuck: 2",
    ] {
        let found = rest.split_once(part);
        rest = found.unwrap_or_else(|| panic!("no {part:?} in\n{text}")).1;
    }
    assert!(!text.contains("Retention") && !text.contains("Other proc"));

    let json = outbox(url, "trace p-1 --json").await.check(1, &[]).json();
    assert_fields(&json["histories"][0], "events may_lack_events tenant");
    assert_eq!(fields(&json, "position"), json!([[1, 3, 4, null]]));
    assert_eq!(json["other_processes"].as_array().unwrap().len(), 3);
    assert_eq!(trace(&fixture, "request-0").await.histories, []);

    // The manual advises the aggregate's id as a correlation id.
    let own = "UPDATE outbox_message SET correlation_id = 'p-1' WHERE id = 1";
    fixture.run_sql(own).await;
    let json = outbox(url, "trace p-1 --json").await.json();
    assert_eq!(json["found_by"], "correlation_id");
    assert_eq!(fields(&json, "position"), json!([[1, 3, 4, null]]));
}

async fn each_type_and_each_tenant_has_its_own_history<DB: TestDatabase>(fixture: Fixture<DB>) {
    let tenants = Tenants::header("club")
        .default_tenant("koala")
        .keep_shared_keys();
    let builder = Outbox::builder(fixture.outbox.service(), fixture.outbox.pool().clone());
    let app = App::new(builder.tenants(tenants).build().unwrap())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|_| false)
        .without_consumers()
        .without_relay();
    app.start().await.unwrap().shutdown().await.unwrap();
    let rows = format!(
        r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, headers, payload) VALUES
               ('Placed', 'Order', '7', '{{"club": "emu", "token": "private"}}', '{{}}'),
               ('Joined', 'Member', '7', NULL, '{{}}'),
               ('Placed', 'Order', '7', NULL, '{{}}'),
               ('Paid', 'Order', '7', '{{"club": "emu"}}', '{{}}');
           INSERT INTO outbox_scheduled (due_at, event_type, aggregate_type, aggregate_id, headers, payload)
           VALUES ({}, 'Reminded', 'Order', '7', '{{"club": "emu"}}', '{{}}')"#,
        ago::<DB>("-3600")
    );
    fixture.run_sql(&rows).await;
    let json = outbox(&fixture.url, "trace 7 --json").await.json();
    assert_eq!(
        fields(&json, "event"),
        json!([["Joined"], ["Placed", "Paid", "Reminded"], ["Placed"]])
    );
    let text = outbox(&fixture.url, "trace 7 --grace 1h").await;
    text.check(
        0,
        &[
            "Member 7 of the tenant koala: 1 event(s)",
            "Order 7 of the tenant emu: 3 event(s)",
            "Order 7 of the tenant koala: 1 event(s)",
        ],
    );
    assert!(!format!("{json}{text:?}").contains("private"));
}

async fn the_limit_and_removed_events_are_named<DB: TestDatabase>(fixture: Fixture<DB>) {
    const LIMIT: &str = "Only the newest 1,000 events with this aggregate id";
    const REMOVED: &str = "Retention may have removed earlier events.";
    let run = async |id: &str| outbox(&fixture.url, &format!("trace {id} --grace 1h")).await;
    fixture.run_sql(&insert_events("busy", 1..=1_001)).await;
    fixture.run_sql(&insert_events("young", 1..=2)).await;
    let all = run("busy").await;
    all.check(0, &["Thing busy: 1000 event(s)", LIMIT]);
    assert!(!all.stdout.contains(REMOVED));
    let events = trace(&fixture, "busy").await.histories.remove(0).events;
    let positions = events.iter().map(|event| event.position.unwrap());
    assert!(positions.eq(2..=1_001));

    park(&fixture, "mail", "id = 5").await;
    let retention = "DELETE FROM outbox_message WHERE id < 1000";
    fixture.run_sql(retention).await;
    let rest = run("busy").await;
    let parts = ["Thing busy: 3 event(s)", "not found in an outbox", REMOVED];
    assert!(!rest.check(1, &parts).stdout.contains(LIMIT));
    let young = run("young").await;
    young.check(0, &["Thing young: 2 event(s)"]);
    assert!(!young.stdout.contains(REMOVED));
}

#[domain_event(version = 1, name = "ExportWanted")]
struct ExportWanted {
    export: i64,
}

async fn request_export(outbox: &Outbox<Postgres>) -> anyhow::Result<i64> {
    // ANCHOR: enqueue
    let mut tx = outbox.pool().begin().await?;
    let insert = sqlx::query_scalar("INSERT INTO exports DEFAULT VALUES RETURNING id");
    let export: i64 = insert.fetch_one(&mut *tx).await?;

    let context = MessageContext::new().correlation_id(format!("export-{export}"));
    let job = ExportWanted { export };
    outbox.raise_in(&mut tx, context, job).await?;
    outbox.commit(tx).await?;
    // ANCHOR_END: enqueue
    Ok(export)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_job_is_found_by_the_id_of_its_row() {
    let fixture = outbox_tests::postgres().await;
    let table = "CREATE TABLE exports (id bigserial PRIMARY KEY)";
    fixture.run_sql(table).await;
    for export in 1..=2 {
        assert_eq!(request_export(&fixture.outbox).await.unwrap(), export);
    }
    for export in 1..=2 {
        let json = outbox(&fixture.url, &format!("trace export-{export} --json")).await;
        let steps = json.json()["steps"].take();
        assert_eq!(steps.as_array().unwrap().len(), 1);
        assert_eq!(steps[0]["event"], "ExportWanted");
        assert_eq!(steps[0]["position"], export);
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_longer_history_needs_no_more_statements() {
        let fixture = outbox_tests::postgres().await;
        fixture.run_sql(&insert_events("short", 1..=30)).await;
        fixture.run_sql(&insert_events("long", 1..=300)).await;
        park(&fixture, "mail", "id > 0").await;
        let own = "UPDATE outbox_message SET correlation_id = message_id;
        UPDATE outbox_parked_message SET correlation_id = message_id";
        fixture.run_sql(own).await;
        let round_trips = RoundTrips::count(&fixture).await;
        let mut services = Services::new();
        services.add(
            "shop",
            Outbox::new("test", round_trips.pool.clone()).operations(),
        );
        let count = async |id, events| {
            assert_eq!(services.trace(id).await.histories[0].events.len(), events);
            round_trips.take()
        };
        // The first trace prepares the statements.
        count("short", 30).await;
        assert_eq!(count("long", 300).await, count("short", 30).await);
    }
}
