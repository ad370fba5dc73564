//! Ids of the outbox that are handed out twice.

use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::broker::PublishError;
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
    postgres,
};
use sqlx::Postgres;
use time::OffsetDateTime;

use super::{POSITION, clean, critical, note, wait_for_health};

on_each_database!(
    #[ci(all)]
    a_restore_under_a_running_relay_skips_nothing,
    #[ci(all)]
    a_restore_that_repeats_the_last_event_skips_nothing,
    #[ci(all)]
    an_emptied_outbox_whose_ids_start_again_is_published,
    #[ci(all)]
    old_events_beside_reused_ids_stop_relay_and_retention_until_a_backfill,
    #[ci(all)]
    accepting_reused_ids_publishes_only_later_events,
    #[slow]
    removed_events_and_an_older_relay_repeat_nothing,
    #[ci(all)]
    an_event_whose_parking_was_lost_is_read_again,
);

const KIND: IncidentKind = IncidentKind::ReusedIds;
const BACK_UP_SHARDS: &str =
    "DROP TABLE IF EXISTS backup; CREATE TABLE backup AS SELECT * FROM outbox_shard";
const RESTORE_SHARDS: &str =
    "DELETE FROM outbox_shard; INSERT INTO outbox_shard SELECT * FROM backup";

/// SQL that removes the events above `id`, and hands out their ids again.
fn forget_after<DB: TestDatabase>(id: i64) -> String {
    let reset = set_sequence::<DB>(id);
    format!("DELETE FROM outbox_message WHERE id > {id}; {reset}")
}

fn set_sequence<DB: TestDatabase>(last: i64) -> String {
    match DB::NAME {
        "SQLite" => {
            format!("UPDATE sqlite_sequence SET seq = {last} WHERE name = 'outbox_message'")
        }
        "MySQL" => format!("ALTER TABLE outbox_message AUTO_INCREMENT = {}", last + 1),
        _ => format!(
            "SELECT setval(pg_get_serial_sequence('outbox_message', 'id'), {last} + 1, false)"
        ),
    }
}

/// Runs statements in one transaction, so that the relay sees no state in between.
async fn at_once<DB: TestDatabase>(fixture: &Fixture<DB>, statements: &[&str]) {
    let (begin, end) = match DB::NAME {
        "SQLite" => ("BEGIN IMMEDIATE", "COMMIT"),
        // A change of the counter would commit a transaction.
        "MySQL" => (
            "LOCK TABLES outbox_shard WRITE, outbox_message WRITE, outbox_parked_message WRITE, \
             outbox_parked_lane WRITE, outbox_lease WRITE, outbox_slot WRITE, backup READ",
            "UNLOCK TABLES",
        ),
        _ => ("BEGIN; LOCK outbox_shard IN EXCLUSIVE MODE", "COMMIT"),
    };
    fixture
        .run_sql(&format!("{begin}; {}; {end}", statements.join("; ")))
        .await;
}

/// Runs a relay until it has published this number of events, and no more.
async fn publish<DB: TestDatabase>(fixture: &Fixture<DB>, events: usize) -> RecordingPublisher {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(events).await;
    relay.stop().await;
    assert_eq!(publisher.taken().len(), events);
    publisher
}

async fn a_restore_under_a_running_relay_skips_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let mut published = 0;
    let mut last_id = 0;
    // Fewer new events than lost ones, as many, and more.
    for new in [5, 20, 40] {
        fixture.run_sql(BACK_UP_SHARDS).await;
        fixture
            .run_sql(&insert_events(&format!("lost {new}"), 1..=20))
            .await;
        publisher.wait_for(published + 20).await;
        let insert = insert_events(&format!("new {new}"), 1..=new);
        at_once(
            &fixture,
            &[&forget_after::<DB>(last_id), RESTORE_SHARDS, &insert],
        )
        .await;
        (published, last_id) = (published + 20 + new as usize, last_id + new);
        publisher.wait_for(published).await;
        assert_eq!(
            publisher.sequences()[&format!("new {new}")],
            Vec::from_iter(1..=new)
        );
    }
    relay.stop().await;
    assert_eq!(publisher.distinct(), published);
    assert_eq!(fixture.outbox.status().await.unwrap().incidents, []);
}

/// A tick or a scheduled event is raised again with its message id, and can get its former row.
async fn a_restore_that_repeats_the_last_event_skips_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let highest = "SELECT max(position) FROM outbox_shard";
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("first", [1])).await;
    fixture.wait_for(highest, 1).await;
    // Either the next position or the next renewal of the lease shows the restore.
    for (lost_id, later) in [(2, insert_events("new", [3])), (5, "SELECT 1".to_owned())] {
        fixture.run_sql(BACK_UP_SHARDS).await;
        at_once(
            &fixture,
            &[
                &insert_events("lost", [1]),
                &insert_events("tick", [lost_id]),
            ],
        )
        .await;
        fixture.wait_for(highest, lost_id + 1).await;
        let id = if DB::NAME == "SQLite" {
            "randomblob(16)"
        } else {
            "gen_random_uuid()"
        };
        let replace = format!(
            "UPDATE outbox_message SET aggregate_id = 'new', sequence = id, message_id = {id} WHERE id = {lost_id}"
        );
        at_once(&fixture, &[RESTORE_SHARDS, &replace, &later]).await;
        eventually!(
            publisher
                .sequences()
                .get("new")
                .is_some_and(|all| all.contains(&lost_id))
        );
        fixture
            .wait_for(
                highest,
                fixture.number("SELECT max(id) FROM outbox_message").await,
            )
            .await;
    }
    relay.stop().await;
    assert_eq!(publisher.distinct(), 8);
}

async fn an_emptied_outbox_whose_ids_start_again_is_published<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&insert_events("old", 1..=20)).await;
    publish(&fixture, 20).await;
    for new in [5, 5, 40] {
        fixture.run_sql(&forget_after::<DB>(0)).await;
        fixture.run_sql(&insert_events("new", 1..=new)).await;
        assert_eq!(clean(&fixture).await.unwrap(), 0);
        let publisher = publish(&fixture, new as usize).await;
        assert_eq!(publisher.sequences()["new"], Vec::from_iter(1..=new));
    }

    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("last", [1])).await;
    fixture.wait_for(POSITION, 41).await;
    fixture.run_sql(&forget_after::<DB>(0)).await;
    fixture.run_sql(&insert_events("running", 1..=5)).await;
    publisher.wait_for(6).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["running"], [1, 2, 3, 4, 5]);
    assert_eq!(fixture.outbox.status().await.unwrap().incidents, []);
}

/// Restores the outbox alone to 10 of 20 events, and adds five. Returns a relay that has noticed it.
async fn restore_only_events<DB: TestDatabase>(
    fixture: &Fixture<DB>,
) -> (RunningRelay, RecordingPublisher) {
    fixture.run_sql(&insert_events("old", 1..=20)).await;
    fixture.run_sql("UPDATE outbox_message SET occurred_at = (SELECT min(applied_at) FROM outbox_migration)").await;
    publish(fixture, 20).await;
    fixture.run_sql(&forget_after::<DB>(10)).await;
    fixture.run_sql(&insert_events("new", 1..=5)).await;
    // No relay has seen it yet.
    assert_eq!(critical(fixture).await, ["reused_ids"]);
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    wait_for_health(&relay.health, "outbox incidents backfill reused_ids").await;
    (relay, publisher)
}

async fn old_events_beside_reused_ids_stop_relay_and_retention_until_a_backfill<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let (relay, publisher) = restore_only_events(&fixture).await;
    // The incident stays when the new ids overtake the positions.
    fixture.run_sql(&insert_events("new", 6..=30)).await;
    fixture.wait_for_renewals(1).await;
    assert!(matches!(
        clean(&fixture).await,
        Err(Error::DoubtfulPositions { .. })
    ));
    assert_eq!((fixture.events().await, publisher.taken().len()), (40, 0));

    let operations = fixture.outbox.operations();
    let plan = operations
        .resolve_incident(KIND, Resolution::Backfill, Mode::DryRun)
        .await
        .unwrap();
    assert_eq!((plan.events, plan.old_up_to), (40, Some(10)));
    let done = operations
        .resolve_incident(KIND, Resolution::BackfillAfter(10), Mode::Apply(note()))
        .await;
    assert_eq!(done.unwrap().events, 30);
    publisher.wait_for(30).await;
    eventually!(relay.health.get().is_healthy(), "{}", relay.health.get());
    relay.stop().await;
    assert_eq!(publisher.sequences()["new"], Vec::from_iter(1..=30));
    assert_eq!(publisher.taken().len(), 30);
    assert_eq!(critical(&fixture).await, [""; 0]);
    let audit = fixture
        .outbox
        .operations()
        .audit(OffsetDateTime::UNIX_EPOCH, None, 10)
        .await;
    assert_eq!(audit.unwrap().len(), 1);
    let again = operations
        .resolve_incident(KIND, Resolution::Backfill, Mode::Apply(note()))
        .await;
    assert!(
        matches!(again, Err(OperationError::NotFound(_))),
        "{again:?}"
    );
}

async fn accepting_reused_ids_publishes_only_later_events<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (relay, publisher) = restore_only_events(&fixture).await;
    let operations = fixture.outbox.operations();
    operations
        .resolve_incident(KIND, Resolution::Accept, Mode::Apply(note()))
        .await
        .unwrap();
    fixture.run_sql(&insert_events("later", 1..=2)).await;
    publisher.wait_for(2).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["later"], [1, 2]);
    assert_eq!(publisher.taken().len(), 2);
}

async fn removed_events_and_an_older_relay_repeat_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=10)).await;
    publish(&fixture, 10).await;
    // An older relay moves the positions without the anchors.
    fixture.run_sql(&insert_events("a", 11..=20)).await;
    fixture
        .run_sql("UPDATE outbox_shard SET position = 20")
        .await;
    fixture
        .run_sql("DELETE FROM outbox_message WHERE id IN (10, 20)")
        .await;

    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let all = match DB::NAME {
        // On MySQL, `TRUNCATE` resets the counter.
        "SQLite" | "MySQL" => "DELETE FROM outbox_message",
        _ => "TRUNCATE outbox_message",
    };
    for (id, removal) in [
        (21, "DELETE FROM outbox_message WHERE id = 21"),
        (22, all),
        (23, all),
    ] {
        fixture.run_sql(&insert_events("a", [id])).await;
        fixture.wait_for(POSITION, id).await;
        fixture.run_sql(removal).await;
    }
    fixture.run_sql(&insert_events("a", [24])).await;
    publisher.wait_for(4).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["a"], [21, 22, 23, 24]);
    assert_eq!(publisher.taken().len(), 4);
    assert_eq!(fixture.outbox.status().await.unwrap().incidents, []);
}

async fn an_event_whose_parking_was_lost_is_read_again<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture
        .wait_for("SELECT count(owner) FROM outbox_shard", 64)
        .await;
    fixture.run_sql(BACK_UP_SHARDS).await;
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    fixture.run_sql(&insert_events("a", [1])).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 1)
        .await;
    publisher.accept();
    let unpark = "DELETE FROM outbox_parked_message; DELETE FROM outbox_parked_lane";
    at_once(&fixture, &[unpark, RESTORE_SHARDS]).await;
    fixture.run_sql(&insert_events("a", [2])).await;
    publisher.wait_for(2).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["a"], [1, 2]);
}

// SQLite never hands out an id below the highest one in the table.

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn new_events_with_the_ids_of_purged_ones_are_an_incident() {
    let fixture = postgres().await;
    fixture.run_sql(&insert_events("old", 1..=20)).await;
    publish(&fixture, 20).await;
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO).at_least(10));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().outbox, 10);
    fixture.run_sql(&set_sequence::<Postgres>(0)).await;
    fixture.run_sql(&insert_events("new", 1..=5)).await;
    fixture.run_sql(&set_sequence::<Postgres>(20)).await;
    assert_eq!(critical(&fixture).await, ["reused_ids"]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_repair_of_the_sequence_does_not_end_the_incident() {
    let fixture = postgres().await;
    fixture.run_sql(&insert_events("old", [1])).await;
    fixture.run_sql(&set_sequence::<Postgres>(100)).await;
    fixture.run_sql(&insert_events("old", [2])).await;
    publish(&fixture, 2).await;
    fixture.run_sql(&set_sequence::<Postgres>(1)).await;
    fixture.run_sql(&insert_events("new", 1..=5)).await;
    let findings = fixture
        .outbox
        .operations()
        .check_database()
        .await
        .unwrap()
        .findings;
    let behind = findings.iter().find(|one| one.code == "sequence_behind");
    fixture.run_sql(&behind.unwrap().remedy).await;
    let operations = fixture.outbox.operations();
    operations
        .resolve_incident(KIND, Resolution::Backfill, Mode::Apply(note()))
        .await
        .unwrap();
    assert_eq!(
        publish(&fixture, 7).await.sequences()["new"],
        [1, 2, 3, 4, 5]
    );
}
