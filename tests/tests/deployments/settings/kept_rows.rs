//! The rows that retention keeps beyond their age, and where its next pass continues.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::{DAY, Opened, age, app, book, skip_time};
use crate::site::{Site, SiteDb, start};

on_each_database!(
    #[ci(all)]
    keys_without_the_message_id_stay_until_a_lifetime_is_declared,
    #[ci(all)]
    a_pass_returns_only_to_the_keys_that_had_to_wait,
    a_pass_does_not_read_the_keys_of_inbox_of_again,
);

const KEYS: &str = "SELECT count(*) FROM inbox_message";
const SUBJECTS: &str = "SELECT DISTINCT subject FROM outbox_retention ORDER BY subject";

fn month() -> Retention {
    Retention::for_age(30 * DAY)
}

async fn removed_keys<DB: TestDatabase>(fixture: &Fixture<DB>, retention: Retention) -> u64 {
    let retention = retention.chunk(60).pause(Duration::ZERO);
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap().inbox
}

/// Raises three events for `ledger`, whose key is a number, and one for `doors`, whose key is the message id.
async fn raise<DB: TestDatabase>(fixture: &Fixture<DB>) {
    book(&fixture.outbox, 0..3).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(Opened {}).unwrap();
    uow.commit().await.unwrap();
}

/// Adds keys with a day of January 2020 as their time.
async fn add_keys<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str, keys: u32, day: u32) {
    let (id, time) = match DB::NAME {
        "SQLite" => (
            "randomblob(16)",
            format!("unixepoch('2020-01-{day:02}') * 1000"),
        ),
        _ => (
            "gen_random_uuid()",
            format!("timestamptz '2020-01-{day:02}'"),
        ),
    };
    let sql = format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, processed_at)
         WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < {keys})
         SELECT '{consumer}', CAST(n AS text), {id}, 'e', {time} FROM n"
    );
    fixture.run_sql(&sql).await;
}

#[tokio::test]
async fn by_default_a_handler_does_not_run_again_after_a_month() {
    let fixture = Site::new(outbox_tests::sqlite().await).await.fixture;
    let worker = start(app(&fixture.outbox, &["ledger", "doors"])).await;
    raise(&fixture).await;
    fixture.wait_for(KEYS, 4).await;
    age(&fixture, "inbox_message", "processed_at", 40 * DAY).await;
    skip_time(&fixture.outbox, Duration::from_mins(1)).await;
    fixture.wait_for(KEYS, 3).await;
    raise(&fixture).await;
    eventually!(worker.counts().consumers.duplicates >= 3 && fixture.number(KEYS).await == 4);
    let ledger = format!("{KEYS} WHERE processed_at / 1000 < unixepoch() - 86400");
    assert_eq!(fixture.number(&ledger).await, 3);
}

/// Without a stored age for the subject `inbox`, version 0.1.28 keeps all keys.
async fn keys_without_the_message_id_stay_until_a_lifetime_is_declared<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let fixture = Site::new(fixture).await.fixture;
    let operations = fixture.outbox.operations();
    assert!(operations.stored_retention().await.unwrap().is_none());
    assert_eq!(
        fixture.texts(SUBJECTS).await,
        ["journal", "outbox", "requests"]
    );
    let kept = || month().keep_keys_without_message_id();
    let worker = start(app(&fixture.outbox, &["ledger", "doors"]).retention(kept())).await;
    raise(&fixture).await;
    fixture.wait_for(KEYS, 4).await;
    worker.shutdown().await.unwrap();
    assert!(!fixture.texts(SUBJECTS).await.contains(&"inbox".to_owned()));
    let stored = operations.stored_retention().await.unwrap().unwrap();
    assert_eq!(stored.to_string(), kept().to_string());

    add_keys(&fixture, "old", 130, 1).await;
    let correlation_id = "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, content)
        SELECT 'process', idempotency_key, message_id, event_type, 'c' FROM inbox_message WHERE consumer = 'doors'";
    fixture.run_sql(correlation_id).await;
    age(&fixture, "inbox_message", "processed_at", 40 * DAY).await;
    assert_eq!(removed_keys(&fixture, kept()).await, 1);
    let doors = format!("{KEYS} WHERE consumer = 'doors'");
    assert_eq!(fixture.number(&doors).await, 0);
    assert_eq!(removed_keys(&fixture, month()).await, 134);
}

async fn a_pass_returns_only_to_the_keys_that_had_to_wait<DB: TestDatabase>(fixture: Fixture<DB>) {
    for (consumer, keys, day) in [
        ("parked", 1, 2),
        ("cancelled", 70, 3),
        ("done", 10, 4),
        ("cancelled-later", 70, 5),
    ] {
        add_keys(&fixture, consumer, keys, day).await;
    }
    let keep = "INSERT INTO inbox_cancellation (consumer, message_id, cancelled_at, keep_until)
        SELECT consumer, message_id, processed_at, processed_at FROM inbox_message WHERE consumer LIKE 'cancelled%';
        INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES ('parked', 'lane', 'operator');
        INSERT INTO outbox_parked_message (consumer, lane, message_id, event_type, schema_version, occurred_at, payload)
        SELECT consumer, 'lane', message_id, 'e', 1, processed_at, '1' FROM inbox_message WHERE consumer = 'parked'";
    fixture.run_sql(keep).await;
    let later = match DB::NAME {
        "SQLite" => "unixepoch('2100-01-01') * 1000",
        _ => "timestamptz '2100-01-01'",
    };
    fixture
        .run_sql(&format!(
            "UPDATE inbox_cancellation SET keep_until = {later}"
        ))
        .await;
    assert_eq!(removed_keys(&fixture, month()).await, 10);

    // A pass that read the old keys again would remove this one.
    add_keys(&fixture, "unseen", 1, 1).await;
    assert_eq!(removed_keys(&fixture, month()).await, 0);
    fixture.run_sql("DELETE FROM outbox_parked_message").await;
    assert_eq!(removed_keys(&fixture, month()).await, 1);
    let end =
        "UPDATE inbox_cancellation SET keep_until = cancelled_at WHERE consumer = 'cancelled'";
    fixture.run_sql(end).await;
    assert_eq!(removed_keys(&fixture, month()).await, 70);
    for (table, rows) in [
        ("inbox_message", 71),
        ("inbox_cancellation", 70),
        ("inbox_retention_mark", 1),
    ] {
        let count = format!("SELECT count(*) FROM {table}");
        assert_eq!(fixture.number(&count).await, rows, "{table}");
    }
}

async fn a_pass_does_not_read_the_keys_of_inbox_of_again<DB: TestDatabase>(fixture: Fixture<DB>) {
    add_keys(&fixture, "ledger", 60, 2).await;
    add_keys(&fixture, "tax", 60, 3).await;
    let long = |names: &[&str]| month().inbox_of(names.to_vec(), Keep::for_age(Duration::MAX));
    assert_eq!(removed_keys(&fixture, long(&["ledger", "tax"])).await, 0);
    add_keys(&fixture, "unseen", 1, 1).await;
    assert_eq!(removed_keys(&fixture, long(&["ledger", "tax"])).await, 0);
    assert_eq!(removed_keys(&fixture, long(&["ledger"])).await, 61);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_user_that_can_not_see_the_readers_removes_no_event_on_mysql() {
    let fixture = Site::new(outbox_tests::mysql().await).await.fixture;
    let reader = start(app(&fixture.outbox, &["ledger"])).await;
    book(&fixture.outbox, 0..1).await;
    fixture.wait_for(KEYS, 1).await;
    reader.shutdown().await.unwrap();
    book(&fixture.outbox, 1..3).await;

    let name = format!("user_{}", &uuid::Uuid::new_v4().simple().to_string()[..16]);
    let users = format!("{name}@'%', {name}@localhost");
    let tables = "SELECT CAST(table_name AS CHAR) FROM information_schema.tables
        WHERE table_schema = database() AND table_name <> 'outbox_start'";
    let mut setup = vec![
        "UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)".to_owned(),
        format!("CREATE USER {users}"),
    ];
    let grant = |table| format!("GRANT SELECT, INSERT, UPDATE, DELETE ON `{table}` TO {users}");
    setup.extend(fixture.texts(tables).await.into_iter().map(grant));
    fixture.run_sql(&setup.join(";")).await;

    let options = (*fixture.pool.connect_options()).clone().username(&name);
    let outbox = Outbox::new("test", sqlx::MySqlPool::connect_lazy_with(options));
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let refused = Cleaner::new(outbox, retention).unwrap().clean_once().await;
    assert!(
        format!("{refused:?}").contains("outbox_start"),
        "{refused:?}"
    );
    let events = "SELECT count(*) FROM outbox_message";
    assert_eq!(fixture.number(events).await, 3);
}
