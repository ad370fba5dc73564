//! Notifications wake the relay.

use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_test_support::eventually;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, postgres, quick};
use sqlx::Executor;
use sqlx::postgres::PgPoolOptions;

const LISTENERS: &str =
    "FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'LISTEN%'";
const LISTING: &str = include_str!("../../../book/listings/sql/notify.sql");

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_documented_notification_wakes_the_relay() {
    let fixture = postgres().await;
    let named = Outbox::builder("house", fixture.pool.clone());
    let named = named.schema("messaging").prefix("house_").build().unwrap();
    named.migrate().await.unwrap();
    let usual = Outbox::builder("shop", fixture.pool.clone());
    let usual = usual.schema("messaging").build().unwrap();
    usual.migrate().await.unwrap();
    let mut statements = LISTING.lines().filter(|line| !line.starts_with("--"));
    for (outbox, table) in [
        (&fixture.outbox, "outbox_message"),
        (&usual, "messaging.outbox_message"),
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_relay_listens_for_the_table_that_a_hook_of_the_pool_selects() {
    let fixture = postgres().await;
    fixture.run_sql("CREATE SCHEMA shop").await;
    let pool = PgPoolOptions::new().after_connect(|connection, _| {
        Box::pin(async move { connection.execute("SET search_path = shop").await.map(drop) })
    });
    let outbox = Outbox::new("shop", pool.connect(&fixture.url).await.unwrap());
    outbox.migrate().await.unwrap();
    let _relay = RunningRelay::start(&outbox, &RecordingPublisher::new());
    let own = format!(
        "SELECT count(*) {LISTENERS} AND query ~ 'shop.outbox_message'::regclass::oid::text"
    );
    fixture.wait_for(&own, 1).await;
}

#[cfg(feature = "brokers")]
mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_listening_connection_that_goes_silent_alone_is_replaced() {
        let fixture = postgres().await;
        let proxy = outbox_tests::brokers::Proxy::start(&fixture.url).await;
        let outbox = Outbox::new(
            "test",
            PgPoolOptions::new().connect(&proxy.url).await.unwrap(),
        );
        let options = crate::log_tailing::support::without_polling();
        let publisher = RecordingPublisher::new();
        let _relay = RunningRelay::start_with(&outbox, &publisher, options);
        let count = format!("SELECT count(*) {LISTENERS} AND state = 'idle'");
        fixture.wait_for(&count, 1).await;
        let first = fixture
            .number(&format!("SELECT client_port::bigint {LISTENERS}"))
            .await;
        proxy.silence_ports(|port| i64::from(port) == first);
        fixture
            .wait_for(&format!("{count} AND client_port <> {first}"), 1)
            .await;
        fixture.run_sql(&insert_events("a", [1])).await;
        fixture
            .run_sql(
                LISTING
                    .lines()
                    .find(|line| !line.starts_with("--"))
                    .unwrap(),
            )
            .await;
        publisher.wait_for(1).await;
    }
}
