//! The relay's proof of commit order, and its locks. `relay/commit_order.rs` has the cases that PostgreSQL has too.

use outbox_runtime::broker::PublishError;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, mysql};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Executor, MySql};

use crate::{HIGHEST_POSITION, POSITION, begin, connect_options};

/// The event with the id 1 is uncommitted until `commit` runs.
async fn assert_awaited(fixture: &Fixture<MySql>, commit: impl AsyncFnOnce()) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("fast", 1..=5)).await;
    publisher.wait_for(5).await;
    fixture.wait_for_renewals(2).await;
    let before = (
        fixture.number(HIGHEST_POSITION).await,
        publisher.taken().len(),
    );
    // A prepared transaction would outlive a failed test.
    commit().await;
    assert_eq!(before, (0, 5));

    publisher.wait_for(6).await;
    let last = fixture.number("SELECT max(id) FROM outbox_message").await;
    fixture.wait_for(POSITION, last).await;
    relay.stop().await;
    assert_eq!(publisher.taken().len(), 6);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn an_open_transaction_with_a_lower_id_is_not_skipped() {
    let fixture = mysql().await;
    let mut open = fixture.pool.begin().await.unwrap();
    let mut uow = fixture
        .outbox
        .join(&mut open, MessageContext::new())
        .await
        .unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
    assert_awaited(&fixture, async || open.commit().await.unwrap()).await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_writer_of_the_book_is_not_skipped() {
    let fixture = mysql().await;
    let listings = include_str!("../../../book/listings/sql/mysql.sql");
    let mut open = fixture.pool.begin().await.unwrap();
    open.execute(listings.split_once("ANCHOR: writer").unwrap().1)
        .await
        .unwrap();
    assert_awaited(&fixture, async || open.commit().await.unwrap()).await;
}

/// Only the lock of its slot shows this writer, because its row does not exist yet.
#[tokio::test]
#[ignore = "needs MySQL"]
async fn an_id_that_is_taken_but_not_inserted_is_not_skipped() {
    let fixture = mysql().await;
    let mut open = fixture.pool.begin().await.unwrap();
    open.execute("SELECT slot FROM outbox_slot WHERE slot = 7 LOCK IN SHARE MODE")
        .await
        .unwrap();
    fixture
        .run_sql("ALTER TABLE outbox_message AUTO_INCREMENT = 2")
        .await;
    assert_awaited(&fixture, async || {
        let insert = "INSERT INTO outbox_message (id, writer_slot, event_type, payload) VALUES (1, 7, 'Late', '{}')";
        open.execute(insert).await.unwrap();
        open.commit().await.unwrap();
    })
    .await;
}

/// MariaDB unlocks the slot at `XA PREPARE`.
#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_prepared_transaction_with_a_lower_id_is_not_skipped() {
    let fixture = mysql().await;
    let (name, insert) = (
        uuid::Uuid::new_v4(),
        MySql::translate(&insert_events("slow", [1])),
    );
    let mut writer = connect_options(&fixture).connect().await.unwrap();
    let prepare = format!("XA START '{name}'; {insert}; XA END '{name}'; XA PREPARE '{name}'");
    writer.execute(AssertSqlSafe(prepare)).await.unwrap();
    writer.close().await.unwrap();
    assert_awaited(&fixture, async || {
        fixture.run_sql(&format!("XA COMMIT '{name}'")).await
    })
    .await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_writer_without_a_slot_is_refused() {
    let fixture = mysql().await;
    let error = fixture
        .pool
        .execute(AssertSqlSafe(insert_events("a", [1])))
        .await
        .unwrap_err();
    assert!(error.to_string().contains("writer_slot"), "{error}");
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn rows_of_the_outbox_are_never_updated() {
    let fixture = mysql().await;
    let count_updates = "CREATE TABLE updated (id bigint);
        CREATE TRIGGER counted AFTER UPDATE ON outbox_message FOR EACH ROW INSERT INTO updated VALUES (NEW.id)";
    fixture.run_sql(count_updates).await;
    let mut uow = begin(&fixture.outbox).await;
    (0..100).for_each(|times| uow.raise(BellRang { times }).unwrap());
    uow.commit().await.unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(100).await;
    relay.stop().await;
    assert_eq!(fixture.number("SELECT count(*) FROM updated").await, 0);
    assert_eq!(fixture.events().await, 100);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_shard_stays_locked_until_its_events_are_parked() {
    let fixture = mysql().await;
    let wait = "CREATE TRIGGER blocked BEFORE INSERT ON outbox_parked_message FOR EACH ROW
        DO get_lock(database(), 600), release_lock(database())";
    fixture.run_sql(wait).await;
    let mut blocker = connect_options(&fixture).connect().await.unwrap();
    blocker.execute("DO get_lock(database(), 0)").await.unwrap();
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("a", [2])).await;
    let waiting = "SELECT count(*) FROM information_schema.processlist WHERE db = database() AND state = 'User lock'";
    fixture.wait_for(waiting, 1).await;

    let shard = fixture.number("SELECT shard FROM outbox_message").await;
    let unlocked =
        format!("SELECT epoch FROM outbox_shard WHERE shard = {shard} FOR UPDATE SKIP LOCKED");
    assert_eq!(fixture.texts(&unlocked).await, [""; 0]);
    blocker.close().await.unwrap();
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 1)
        .await;
    relay.stop().await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn an_imported_zero_date_stops_neither_the_relay_nor_the_archive() {
    let fixture = mysql().await;
    fixture.run_sql("INSERT IGNORE INTO outbox_message (event_type, payload, occurred_at) VALUES ('E', '{}', 0), ('E', '{}', '2100-01-01')").await;
    let relay = RunningRelay::start(&fixture.outbox, &RecordingPublisher::new());
    fixture.wait_for(POSITION, 2).await;
    relay.stop().await;
    let retention = Retention::new()
        .outbox(Keep::for_age(std::time::Duration::ZERO))
        .archive();
    Cleaner::new(fixture.outbox.clone(), retention)
        .unwrap()
        .clean_once()
        .await
        .unwrap();
    for table in ["outbox_parked", "outbox_message_archive"] {
        assert_eq!(
            fixture
                .texts(&format!("SELECT date(occurred_at) FROM {table}"))
                .await,
            ["1970-01-01"]
        );
    }
}
