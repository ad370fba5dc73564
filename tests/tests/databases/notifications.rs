//! The statements of the book with which other writers notify the relay.

use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_test_support::eventually;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, postgres, quick};

const LISTING: &str = include_str!("../../../book/listings/sql/notify.sql");

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_documented_notification_wakes_the_relay() {
    let fixture = postgres().await;
    let named = Outbox::builder("house", fixture.pool.clone());
    let named = named.schema("messaging").prefix("house_").build().unwrap();
    named.migrate().await.unwrap();
    let mut statements = LISTING.lines().filter(|line| !line.starts_with("--"));
    for (outbox, table) in [
        (&fixture.outbox, "outbox_message"),
        (&named, "messaging.house_outbox_message"),
    ] {
        let notify = statements.next().unwrap();
        let never = Duration::from_secs(3600);
        let options = quick().lease(never).poll_interval(never, never);
        let publisher = RecordingPublisher::new();
        let relay = RunningRelay::start_with(outbox, &publisher, options);
        // The reads at the relay's start can find only the first events.
        for sequence in 1..=10 {
            let insert = insert_events("a", [sequence]).replace("outbox_message", table);
            fixture.run_sql(&insert).await;
            fixture.run_sql(notify).await;
            eventually!(publisher.distinct() == usize::try_from(sequence).unwrap());
        }
        relay.stop().await;
        publisher.assert_complete(1, 10);
    }
}
