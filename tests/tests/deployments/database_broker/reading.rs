//! A reader skips no row and keeps its limits, whatever happens to the outbox.

use std::time::Duration;

use outbox_runtime::__private::shard_of;
use outbox_runtime::MessageId;
use outbox_runtime::broker::{DatabaseBroker, Deliveries, Subscriber, Subscription};
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::{Fixture, TestDatabase, insert_events, on_each_database};
use tokio::time::timeout;

use super::{drained, readers};
use crate::program::{BILLING, SHOP};
use crate::site::{Site, SiteDb, note, start, stop};

on_each_database!(
    #[slow]
    an_invalid_row_is_a_dead_letter_that_names_it_until_its_discard,
    #[slow]
    ids_that_are_used_again_below_a_stopped_reader_skip_nothing,
);

async fn subscribe(broker: &DatabaseBroker, aggregate: &str) -> Box<dyn Deliveries> {
    let shard = shard_of(
        Some(("Thing", aggregate)),
        MessageId::from_uuid(uuid::Uuid::nil()),
    );
    let subscription =
        Subscription::new("group", ["Happened"]).of_partition(shard.unsigned_abs() / 4);
    broker.subscribe(subscription).await.unwrap()
}

/// Acknowledges the next message, and returns its sequence.
async fn take(deliveries: &mut Box<dyn Deliveries>) -> i64 {
    let delivery = timeout(PATIENCE, deliveries.next())
        .await
        .unwrap()
        .unwrap()
        .unwrap();
    let sequence = delivery
        .message
        .metadata
        .aggregate
        .as_ref()
        .unwrap()
        .sequence;
    delivery.ack().await.unwrap();
    sequence
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_full_partition_and_an_open_transaction_stop_no_other_event_on_postgres() {
    const MANY: i64 = 24_000;
    let fixture = outbox_tests::postgres().await;
    let broker = DatabaseBroker::new(&fixture.outbox);
    let (mut busy, mut quiet) = (
        subscribe(&broker, "busy").await,
        subscribe(&broker, "quiet").await,
    );
    let mut open = fixture.pool.begin().await.unwrap();
    let late = sqlx::AssertSqlSafe(insert_events("busy", [0]));
    sqlx::raw_sql(late).execute(&mut *open).await.unwrap();
    fixture.run_sql(&insert_events("busy", 1..=MANY)).await;
    fixture.run_sql(&insert_events("quiet", [1])).await;
    assert_eq!(take(&mut quiet).await, 1);
    for sequence in 1..=MANY {
        assert_eq!(take(&mut busy).await, sequence);
    }
    assert_eq!(
        readers(&fixture.outbox).await[0].behind,
        MANY.unsigned_abs() + 2
    );
    open.commit().await.unwrap();
    assert_eq!(take(&mut busy).await, 0);
    let at_the_end = format!(
        "SELECT count(*) FROM outbox_subscription WHERE position = {}",
        MANY + 2
    );
    fixture.wait_for(&at_the_end, 2).await;
    assert!(
        timeout(Duration::from_millis(50), busy.next())
            .await
            .is_err()
    );
}

async fn an_invalid_row_is_a_dead_letter_that_names_it_until_its_discard<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let mut site = Site::new(fixture).await;
    let time = match DB::NAME {
        "SQLite" => "9000000000000000",
        "MySQL" => "'0000-00-00'",
        _ => "'infinity'",
    };
    let lenient = if DB::NAME == "MySQL" { "IGNORE" } else { "" };
    let rows = format!(
        "INSERT {lenient} INTO outbox_message (event_type, occurred_at, payload) VALUES ('Placed', {time}, '{{}}'), ('Other', {time}, '{{}}')"
    );
    site.fixture.run_sql(&rows).await;
    let process = site.on_database(0);
    let workers = process.workers().await;
    site.commit(&process, 0, 0..3).await;
    eventually!(site.behind().await.is_empty());
    drained(&site.operator[SHOP]).await;
    let causes = site
        .fixture
        .texts("SELECT last_cause FROM outbox_parked WHERE state = 'dead'")
        .await;
    assert!(
        matches!(&causes[..], [cause] if cause.contains("row 1 of the outbox of `shop`")),
        "{causes:?}"
    );

    let discard = site.operator[SHOP]
        .dead_letters()
        .discard(ParkedFilter::new(), note());
    assert_eq!(discard.finish().await.unwrap().done, 1);
    stop(workers).await;
    site.fixture
        .run_sql("UPDATE outbox_subscription SET position = 0")
        .await;
    let _workers = site.on_database(0).workers().await;
    drained(&site.operator[SHOP]).await;
    let states = site
        .fixture
        .texts("SELECT state FROM outbox_parked WHERE consumer = ''");
    assert_eq!(states.await, ["discarded"]);
}

/// Takes the outbox and its sequence back to an id.
async fn cut_outbox<DB: TestDatabase>(fixture: &Fixture<DB>, last: i64) {
    let sequence = match DB::NAME {
        "SQLite" => {
            format!("UPDATE sqlite_sequence SET seq = {last} WHERE name = 'outbox_message'")
        }
        "MySQL" => format!("ALTER TABLE outbox_message AUTO_INCREMENT = {}", last + 1),
        _ => format!("SELECT setval('outbox_message_id_seq', {last})"),
    };
    fixture
        .run_sql(&format!(
            "DELETE FROM outbox_message WHERE id > {last}; {sequence}"
        ))
        .await;
}

async fn ids_that_are_used_again_below_a_stopped_reader_skip_nothing<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let mut site = Site::new(fixture).await;
    let (process, operator) = (site.on_database(0), site.operator[SHOP].clone());
    // No relay runs, so only the group's positions show that ids are used again.
    let billing = start(process.worker(BILLING)).await;
    site.commit(&process, 0, 0..3).await;
    site.fixture.run_sql(&insert_events("lost", 1..=9)).await;
    eventually!(readers(&operator).await[0].behind == 0);
    billing.shutdown().await.unwrap();
    cut_outbox(&site.fixture, 3).await;
    site.commit(&process, 0, 0..20).await;

    let billing = start(process.worker(BILLING)).await;
    let health = || billing.health().get().to_string();
    eventually!(
        health().contains("`shop`: its ids are used again"),
        "{}",
        health()
    );
    assert_eq!(operator.status().await.unwrap().incidents.len(), 1);
    let operations = operator.operations();
    operations
        .resolve_incident(
            IncidentKind::ReusedIds,
            Resolution::Backfill,
            Mode::Apply(note()),
        )
        .await
        .unwrap();
    let _shop = start(process.worker(SHOP)).await;
    site.settle().await;
}
