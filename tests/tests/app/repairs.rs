//! Repairs of many rows: they report changes of the order, and no odd row stops them.

use std::time::Duration;

use outbox_runtime::broker::PublishError;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inspect::Services;
use outbox_runtime::prelude::*;
use outbox_runtime::republish::Republished;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
};
use time::OffsetDateTime;

on_each_database!(
    #[ci(all)]
    a_request_after_its_compensation_is_reported_and_can_be_skipped,
    #[ci(all)]
    the_inbox_of_another_service_shows_the_passed_events,
    #[ci(all)]
    odd_headers_are_republished_with_their_values,
    #[slow(mysql)]
    no_odd_row_stops_a_repair,
);

const STOCK: &str = "hire.stock";

#[domain_event(version = 1)]
struct BikeHired {
    hire: i64,
}

#[domain_event(version = 1)]
struct BikeWanted {
    hire: i64,
}

#[domain_event(version = 1)]
struct BikeReleased {
    hire: i64,
}

#[saga(id = i64, events(BikeWanted, BikeReleased))]
struct Hire {}

#[saga(consumer = "hire.saga", correlate = hire)]
impl Hire {
    fn hired(_: &BikeHired, saga: &mut SagaContext<Self>) -> Self {
        let hire = saga.id();
        saga.raise_with_undo(BikeWanted { hire }, BikeReleased { hire });
        if hire == 1 {
            saga.schedule(Self::NO_ANSWER, Duration::from_secs(3600));
        }
        Self {}
    }

    #[timeout]
    fn no_answer(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

#[idempotent_handler(consumer = "hire.stock", key = "{event.hire}:reserve")]
async fn reserve<DB: Backend>(_: Envelope<BikeWanted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "hire.stock", key = "{event.hire}:release")]
async fn release<DB: Backend>(_: Envelope<BikeReleased>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

fn note() -> Note {
    Note::new("ada", "the broker has lost them").unwrap()
}

fn totals(run: Republished) -> (u64, u64, u64) {
    (run.events, run.passed, run.skipped)
}

async fn a_request_after_its_compensation_is_reported_and_can_be_skipped<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("hire."));
    let app = TestApp::start(app).await.unwrap();
    for hire in 1..=2 {
        app.deliver(&envelope(BikeHired { hire })).await.unwrap();
    }
    app.advance(Duration::from_secs(3600)).await.unwrap();
    app.handle_all().await.unwrap();
    let republish = || fixture.outbox.republish(STOCK);
    assert_eq!(totals(republish().dry_run().await.unwrap()), (3, 0, 0));

    let lose_requests = "DELETE FROM inbox_message WHERE event_type = 'BikeWanted'";
    fixture.run_sql(lose_requests).await;
    let planned = republish().dry_run().await.unwrap();
    assert_eq!(totals(planned), (3, 1, 0));
    assert!(
        planned.to_string().contains("1 arrive out of order"),
        "{planned}"
    );
    // The compensation need not be selected.
    let requests = republish().event_types(["BikeWanted"]).positions(..=2);
    assert_eq!(totals(requests.dry_run().await.unwrap()), (2, 1, 0));

    let skipping = republish().skip_passed();
    assert_eq!(totals(skipping.dry_run().await.unwrap()), (2, 0, 1));
    assert_eq!(totals(skipping.finish(&note()).await.unwrap()), (2, 0, 1));
    app.handle_all().await.unwrap();
    let keys = "SELECT idempotency_key FROM inbox_message WHERE consumer = 'hire.stock' ORDER BY 1";
    assert_eq!(fixture.texts(keys).await, ["1:release", "2:reserve"]);
    assert_eq!(
        totals(republish().finish(&note()).await.unwrap()),
        (3, 1, 0)
    );
    app.shutdown().await.unwrap();
}

async fn the_inbox_of_another_service_shows_the_passed_events<DB: TestDatabase>(shop: Fixture<DB>) {
    for aggregate in ["a", "b"] {
        shop.run_sql(&insert_events(aggregate, 1..=3)).await;
    }
    // The consumer has only the second event of `a`. Another one has the last event of `b`.
    let depot = outbox_tests::sqlite().await;
    let id = match DB::NAME {
        "SQLite" => "hex(message_id)",
        _ => "replace(message_id::text, '-', '')",
    };
    let ids = shop
        .texts(&format!("SELECT {id} FROM outbox_message ORDER BY id"))
        .await;
    let handled = format!(
        "INSERT INTO inbox_group (only_row, consumer_group) VALUES (1, 'depot');
         INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
         VALUES ('pack', '1', x'{}', 'Happened'), ('other', '1', x'{}', 'Happened')",
        ids[1], ids[5]
    );
    depot.run_sql(&handled).await;
    let republish = |group| shop.outbox.republish("pack").of_other_service(group);
    let unknown = republish("elsewhere").with_inbox_of(&depot.outbox);
    let unknown = unknown.dry_run().await.unwrap();
    assert_eq!((totals(unknown), unknown.inbox_unknown), ((6, 4, 0), true));

    let known = republish("depot").with_inbox_of(&depot.outbox);
    let done = known.skip_passed().finish(&note()).await.unwrap();
    assert_eq!((totals(done), done.inbox_unknown), ((5, 0, 1), false));
    let copies = "SELECT aggregate_id || sequence FROM outbox_message WHERE id > 6 ORDER BY id";
    assert_eq!(shop.texts(copies).await, ["a2", "a3", "b1", "b2", "b3"]);
}

async fn odd_headers_are_republished_with_their_values<DB: TestDatabase>(fixture: Fixture<DB>) {
    let all = [
        (r#"{"a":"x\u0000"}"#, Some("x\0")),
        (r#" { "a" : "}\\u0000", "\u0000": {} } "#, Some(r"}\u0000")),
        (r#"{"a":"b","republishedfor":null}"#, Some("b")),
        (" { } ", None),
        ("null", None),
    ];
    for (headers, _) in all {
        let insert = format!(
            r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, headers, payload)
               VALUES ('E', 'Thing', 'a', '{headers}', '"\u0000"')"#
        );
        fixture.run_sql(&insert).await;
    }
    let republish = || fixture.outbox.republish("audit").of_other_service("other");
    assert_eq!(republish().finish(&note()).await.unwrap().events, 5);
    // The copies are recognised.
    assert_eq!(republish().dry_run().await.unwrap().events, 5);
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    eventually!(publisher.taken().len() == 10);
    relay.stop().await;
    for (copy, (_, expected)) in publisher.taken()[5..].iter().zip(all) {
        assert_eq!(copy.metadata.republished_for(), Some("audit"));
        assert_eq!(copy.metadata.headers.get("a").map(String::as_str), expected);
    }
}

/// Assignments that another writer's row can have.
fn odd_values<DB: TestDatabase>() -> Vec<&'static str> {
    let mut all = vec![
        r#"headers = '{"a":"\u0000"}'"#,
        r#"headers = '{"a":"\ud800"}'"#,
        r#"headers = '{"a":"republishedfor","b":"\u0000"}'"#,
        r#"headers = '["republishedfor"]'"#,
        "headers = '7'",
        r#"payload = '{"a":"\u0000\udc00"}'"#,
        "payload = '1e999999'",
    ];
    // There, the table refuses a lone surrogate in the headers.
    all.retain(|one| DB::NAME != "MySQL" || !one.contains("ud800"));
    all.extend(match DB::NAME {
        "SQLite" => &[
            "occurred_at = '2026-01-31 08:00:00'",
            "occurred_at = 9223372036854775807",
            "occurred_at = -9223372036854775807",
            "occurred_at = 1.5",
            "message_id = 'éééééééééééééééé'",
            "event_type = x'ff'",
            "aggregate_id = CAST(x'ff' AS TEXT)",
            "correlation_id = x'ff', causation_id = x'ff', producer = x'ff'",
            "sequence = 'one', schema_version = 'two'",
        ][..],
        "MySQL" => &[
            "occurred_at = '9999-12-31 23:59:59.999999'",
            "occurred_at = '9000-01-01'",
            "occurred_at = '1000-01-01'",
            "occurred_at = '0001-01-01'",
        ][..],
        _ => &[
            "occurred_at = 'infinity'",
            "occurred_at = '-infinity'",
            "occurred_at = '200000-01-01'",
            "occurred_at = '4000-01-01 BC'",
        ][..],
    });
    all
}

async fn no_odd_row_stops_a_repair<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (outbox, odd) = (&fixture.outbox, odd_values::<DB>());
    for (id, assignment) in (1..).zip(&odd) {
        let insert = insert_events(&format!("{id}"), [1]);
        let update = format!("UPDATE outbox_message SET {assignment} WHERE id = {id}");
        fixture.run_sql(&format!("{insert}; {update}")).await;
    }
    fixture.run_sql(&insert_events("plain", [1])).await;
    let rows = odd.len() as u64 + 1;
    let republish = || outbox.republish("audit").of_other_service("other");
    assert_eq!(republish().finish(&note()).await.unwrap().events, rows);
    assert_eq!(republish().dry_run().await.unwrap().events, rows);

    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("rejected")));
    let relay = RunningRelay::start(outbox, &publisher);
    let last = (2 * rows).cast_signed();
    fixture
        .wait_for("SELECT min(position) FROM outbox_shard", last)
        .await;
    relay.stop().await;

    let mut services = Services::new();
    services.add("shop", outbox.operations());
    let report = services.reconcile(OffsetDateTime::UNIX_EPOCH, None, |_, _| {});
    let report = report.await.unwrap();
    let committed: u64 = report.events.iter().map(|events| events.committed).sum();
    let before_1970 = if DB::NAME == "SQLite" { 1 } else { 2 };
    assert_eq!(committed, rows - before_1970);
    serde_json::to_string(&report).unwrap();

    let dead_letters = outbox.dead_letters();
    let dead = fixture.number("SELECT count(*) FROM outbox_parked WHERE state = 'dead'");
    let dead = dead.await.unsigned_abs();
    assert!(dead >= rows, "{dead}");
    let page = dead_letters
        .list(&ParkedFilter::new(), None, 100)
        .await
        .unwrap();
    for message in &page.messages {
        serde_json::to_string(&dead_letters.show(message.id).await.unwrap()).unwrap();
    }
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, dead);
    let discard = dead_letters.discard(ParkedFilter::new().parked(), note());
    assert_eq!(discard.finish().await.unwrap().done, 2 * rows);
    let audit = outbox
        .operations()
        .audit(OffsetDateTime::UNIX_EPOCH, None, 10)
        .await;
    assert_eq!(audit.unwrap().len(), 3);

    // SQLite stores times in milliseconds.
    tokio::time::sleep(Duration::from_millis(2)).await;
    let none = Keep::for_age(Duration::ZERO);
    let retention = Retention::new().outbox(none).dead_letters(none).archive();
    let cleaner = Cleaner::new(outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap();
    let archived = "SELECT count(*) FROM outbox_discarded_archive";
    assert_eq!(fixture.number(archived).await, last);
    // Two times are not in the past, and each has a copy. On MySQL, the newest row stays with them.
    let kept = if DB::NAME == "MySQL" { 5 } else { 4 };
    assert_eq!(fixture.events().await, kept);
    let archived = "SELECT count(*) FROM outbox_message_archive";
    assert_eq!(fixture.number(archived).await, last - kept);
}
