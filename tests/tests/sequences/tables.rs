//! The migration, prefixes and retention.

use std::time::Duration;

use outbox_runtime::inbox::Consumer;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_runtime::sequences::StreamFilter;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, on_each_database};

use crate::support::*;

on_each_database!(
    only_handlers_with_a_sequence_need_the_migration,
    a_stream_outlives_the_keys_of_its_messages,
    a_prefix_separates_the_streams,
);

async fn only_handlers_with_a_sequence_need_the_migration<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let lacks_tables = async || {
        let findings = outbox.operations().check_database().await.unwrap().findings;
        let mut codes = findings.iter().map(|finding| &*finding.code);
        codes.any(|code| ["missing_objects", "not_migrated"].contains(&code))
    };
    fixture.run_sql("DROP TABLE inbox_sequence").await;
    assert!(lacks_tables().await);
    fixture
        .run_sql("DELETE FROM outbox_migration WHERE version >= 14")
        .await;
    assert!(!lacks_tables().await);

    let instance = Instance::start(outbox, "fresh", without_retries());
    let mut old = changed("a", 1);
    old.metadata.occurred_at -= HOUR;
    instance.deliver([old, changed("a", 2)]).await;
    assert_eq!(applied(&fixture).await, [2]);
    assert_eq!(instance.stop().await.expired, 1);

    let is_board = |name: &str| name == "board";
    let app = App::new(outbox.clone())
        .broker(InProcessBroker::new())
        .select_consumers(is_board);
    let consumer = Consumer::new(outbox.clone(), MockSubscriber::new()).select_consumers(is_board);
    for error in [
        app.start().await.unwrap_err().to_string(),
        consumer
            .run_until(std::future::pending())
            .await
            .unwrap_err()
            .to_string(),
        outbox
            .operations()
            .list_sequences(&StreamFilter::new(), 1)
            .await
            .unwrap_err()
            .to_string(),
    ] {
        let expected = "at migration 13, but this program needs 14; run `Outbox::migrate`";
        assert!(error.contains(expected), "{error}");
    }
}

async fn a_stream_outlives_the_keys_of_its_messages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "board", without_retries());
    let messages = [changed("a", 1), changed("a", 2)];
    instance.deliver(messages.clone()).await;
    let long_ago = match DB::NAME {
        "SQLite" => "0",
        _ => "'2000-01-01'",
    };
    let age = format!(
        "UPDATE inbox_message SET processed_at = {long_ago}; UPDATE inbox_sequence SET changed_at = {long_ago}"
    );
    fixture.run_sql(&age).await;
    let retention = Retention::for_age(24 * HOUR).pause(Duration::ZERO);
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 2);

    instance.deliver(messages).await;
    assert_eq!(applied(&fixture).await, [1, 2]);
    assert_eq!(instance.stop().await.late, 2);
}

async fn a_prefix_separates_the_streams<DB: TestDatabase>(fixture: Fixture<DB>) {
    let other = Outbox::builder("other", fixture.pool.clone()).prefix("other_");
    let other = other.build().unwrap();
    other.migrate().await.unwrap();
    let instance = Instance::start(&other, "ledger", without_retries());
    instance.deliver_numbers(&[2, 4, 1]).await;
    instance.running.wait_for_handled(2).await;
    other
        .operations()
        .set_sequence("ledger", "a", 3, Mode::Apply(note()))
        .await
        .unwrap();
    instance.running.wait_for_handled(3).await;
    instance.stop().await;
    assert_eq!(
        fixture
            .number("SELECT number FROM other_inbox_sequence")
            .await,
        4
    );
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_sequence").await,
        0
    );
}
