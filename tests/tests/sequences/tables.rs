//! Prefixes and retention.

use std::time::Duration;

use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::support::*;

on_each_database!(
    a_stream_outlives_the_keys_of_its_messages,
    a_prefix_separates_the_streams,
);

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
