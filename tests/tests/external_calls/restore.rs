//! The consumer's database loses a call.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::shop::*;

on_each_database!(a_redelivered_message_has_the_same_key_after_a_restore);

async fn a_redelivered_message_has_the_same_key_after_a_restore<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // The backup is older than the messages, so it has no rows.
    let (pool, url) = DB::create().await;
    let outbox = Outbox::new("test", pool.clone());
    let restored = Fixture { pool, outbox, url };
    let (provider, first, second) = (Provider::default(), wanted(1), wanted(2));
    for (database, messages, expected) in [
        (&fixture, [&first, &second], [0.0, 1.0]),
        (&restored, [&second, &first], [1.0, 0.0]),
    ] {
        let app = app(database, &["retry"], &provider);
        let app = TestApp::start(app).await.unwrap();
        for message in messages {
            app.deliver(message).await.unwrap();
            app.handle_all().await.unwrap();
        }
        assert_eq!(receipts(&app).await, expected);
        app.shutdown().await.unwrap();
    }
    assert_eq!(provider.counts(), (4, 2));
}
