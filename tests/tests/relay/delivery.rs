//! What the relay promises when the broker, not the database, is in trouble.

use std::collections::HashSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::health::Health;
use outbox_runtime::relay::Relay;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database, quick,
};

on_each_database!(
    publishes_committed_events_and_stores_its_positions,
    keeps_exactly_the_rejected_messages,
    retries_unconfirmed_messages,
    blocks_only_the_aggregate_of_a_poison_message,
    starts_without_a_broker_and_drains_later,
    survives_a_publisher_that_panics,
    retries_withheld_messages_immediately,
    #[slow]
    drains_a_backlog_larger_than_its_memory,
    starts_before_the_tables_exist,
    #[slow]
    parks_an_invalid_row,
    reports_that_the_rows_of_its_shards_are_missing,
    #[slow]
    publishes_again_from_the_stored_position_after_a_crash,
);

async fn publishes_committed_events_and_stores_its_positions<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    for aggregate in ["a", "b", "c"] {
        fixture.run_sql(&insert_events(aggregate, 1..=20)).await;
    }
    publisher.wait_for(60).await;
    relay.stop().await;
    publisher.assert_complete(3, 20);
    let message = &publisher.taken()[0];
    assert_eq!(message.payload, r#"{"n":1}"#);
    assert_eq!(
        message.metadata.correlation_id,
        message.metadata.message_id.to_string()
    );
    assert_eq!(
        fixture
            .number("SELECT min(position) FROM outbox_shard")
            .await,
        60
    );
    let owned = "SELECT count(*) FROM outbox_shard WHERE owner IS NOT NULL";
    assert_eq!(fixture.number(owned).await, 0);
    assert_eq!(fixture.number("SELECT count(*) FROM outbox_lease").await, 0);
    let journal = "SELECT CAST(sum(messages) AS bigint) FROM outbox_journal";
    assert_eq!(fixture.number(journal).await, 60);
    // A second run has nothing to repeat.
    let again = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("d", 1..=1)).await;
    publisher.wait_for(61).await;
    again.stop().await;
    assert_eq!(publisher.taken().len(), 61);
}

async fn keeps_exactly_the_rejected_messages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|message| {
        let aggregate = message.metadata.aggregate.as_ref().unwrap();
        if aggregate.aggregate_id == "bad" && aggregate.sequence >= 3 {
            return Err(PublishError::permanent("refused"));
        }
        Ok(())
    });
    for sequence in 1..=6 {
        fixture.run_sql(&insert_events("good", [sequence])).await;
        fixture.run_sql(&insert_events("bad", [sequence])).await;
    }
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(8).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 4)
        .await;
    relay.stop().await;
    let sequences = publisher.sequences();
    assert_eq!(
        (sequences["good"].len(), &sequences["bad"][..]),
        (6, &[1, 2][..])
    );
    assert_eq!(
        fixture
            .number("SELECT min(position) FROM outbox_shard")
            .await,
        12
    );
    publisher.accept();
    retry_dead_letters(&fixture).await;
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(12).await;
    relay.stop().await;
    publisher.assert_complete(2, 6);
    assert_eq!(
        publisher.taken().len(),
        12,
        "what was taken is not repeated"
    );
}

async fn retry_dead_letters<DB: TestDatabase>(fixture: &Fixture<DB>) {
    fixture.requeue(ParkedFilter::new()).await;
}

async fn retries_unconfirmed_messages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    // Each message's first answer is lost.
    let offered: Mutex<HashSet<String>> = Mutex::default();
    publisher.respond_with(move |message| {
        let id = message.metadata.message_id.to_string();
        if offered.lock().unwrap().insert(id) {
            return Err(PublishError::transient("the answer was lost"));
        }
        Ok(())
    });
    for aggregate in 0..10 {
        fixture
            .run_sql(&insert_events(&format!("a{aggregate}"), 1..=10))
            .await;
    }
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(100).await;
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
    publisher.assert_complete(10, 10);
    assert_eq!(publisher.overlaps(), 0);
    assert_eq!(
        fixture
            .number("SELECT min(position) FROM outbox_shard")
            .await,
        100
    );
}

async fn blocks_only_the_aggregate_of_a_poison_message<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|message| {
        let aggregate = message.metadata.aggregate.as_ref().unwrap();
        if aggregate.aggregate_id == "poison" && aggregate.sequence == 1 {
            return Err(PublishError::permanent("too large for password=hunter2"));
        }
        Ok(())
    });
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("poison", 1..=5)).await;
    for aggregate in 0..20 {
        fixture
            .run_sql(&insert_events(&format!("a{aggregate}"), 1..=10))
            .await;
    }
    publisher.wait_for(200).await;
    relay.health.wait_for(|health| !health.is_healthy()).await;
    let sequences = publisher.sequences();
    assert_eq!(sequences.get("poison"), None);
    assert_eq!(sequences.len(), 20);
    publisher.accept();
    retry_dead_letters(&fixture).await;
    publisher.wait_for(205).await;
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["poison"], [1, 2, 3, 4, 5]);
    assert_eq!(publisher.taken().len(), 205);
}

async fn starts_without_a_broker_and_drains_later<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.start_outage();
    // The backoff is long: only the first success can bring the others back soon.
    let long_backoff = quick().backoff(outbox_runtime::backoff::Backoff::new(
        Duration::from_millis(500),
        Duration::from_secs(600),
    ));
    for aggregate in 0..50 {
        fixture
            .run_sql(&insert_events(&format!("a{aggregate}"), 1..=4))
            .await;
    }
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, long_backoff);
    relay.health.wait_for(|health| !health.is_healthy()).await;
    fixture.run_sql(&insert_events("late", 1..=4)).await;
    publisher.accept();
    publisher.wait_for(204).await;
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
    publisher.assert_complete(51, 4);
}

/// Takes the first message of each aggregate, and has no time for the others.
struct WithholdingPublisher(RecordingPublisher);

#[async_trait]
impl Publisher for WithholdingPublisher {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let mut begun = HashSet::new();
        let (mut firsts, mut are_first) = (Vec::new(), Vec::new());
        for message in messages {
            are_first.push(begun.insert(message.metadata.ordering_key()));
            firsts.extend(
                are_first
                    .last()
                    .filter(|first| **first)
                    .map(|_| message.clone()),
            );
        }
        let mut taken = self.0.publish(&firsts).await.into_iter();
        are_first
            .into_iter()
            .map(|first| match first {
                true => taken.next().unwrap(),
                false => Err(PublishError::Withheld),
            })
            .collect()
    }
}

/// Nothing has failed, so nothing waits or is reported.
async fn retries_withheld_messages_immediately<DB: TestDatabase>(fixture: Fixture<DB>) {
    for aggregate in ["a", "b", "c"] {
        fixture.run_sql(&insert_events(aggregate, 1..=40)).await;
    }
    let publisher = RecordingPublisher::new();
    // A message that counted as failed would wait for an hour.
    let hour = Duration::from_secs(3600);
    let relay = Relay::new(
        fixture.outbox.clone(),
        WithholdingPublisher(publisher.clone()),
    )
    .with_options(quick().backoff(Backoff::new(hour, hour)))
    .unwrap();
    let health = relay.health();
    let running = tokio::spawn(async move { relay.run_until(std::future::pending()).await });
    publisher.wait_for(120).await;
    publisher.assert_complete(3, 40);
    assert!(health.get().is_healthy(), "{}", health.get());
    running.abort();
}

async fn survives_a_publisher_that_panics<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let panics = AtomicBool::new(true);
    publisher.respond_with(move |_| {
        assert!(!panics.swap(false, Ordering::SeqCst), "on purpose");
        Ok(())
    });
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("a", 1..=5)).await;
    // The panic poisoned the publisher's own lock.
    relay.health.wait_for(|health| !health.is_healthy()).await;
    relay.stop().await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(5).await;
    relay.stop().await;
    publisher.assert_complete(1, 5);
}

async fn drains_a_backlog_larger_than_its_memory<DB: TestDatabase>(fixture: Fixture<DB>) {
    for aggregate in 0..40 {
        fixture
            .run_sql(&insert_events(&format!("a{aggregate}"), 1..=500))
            .await;
    }
    let publisher = RecordingPublisher::new();
    let options = quick().batch_size(50).max_in_flight(4).max_held(200);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    publisher.wait_for(20_000).await;
    relay.stop().await;
    publisher.assert_complete(40, 500);
    assert_eq!(publisher.overlaps(), 0);
    assert_eq!(publisher.taken().len(), 20_000);
}

async fn starts_before_the_tables_exist<DB: TestDatabase>(fixture: Fixture<DB>) {
    let names = outbox_runtime::Outbox::builder("test", fixture.pool.clone()).prefix("late_");
    let outbox = names.build().unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&outbox, &publisher);
    let says_lease = |health: &Health| health.to_string().contains("lease");
    relay.health.wait_for(says_lease).await;
    outbox.migrate().await.unwrap();
    let insert = insert_events("a", 1..=3).replace("outbox_message", "late_outbox_message");
    fixture.run_sql(&insert).await;
    publisher.wait_for(3).await;
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
}

async fn parks_an_invalid_row<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=2)).await;
    let bad =
        "INSERT INTO outbox_message (event_type, headers, payload) VALUES ('Bad', '[1]', '{}')";
    fixture.run_sql(bad).await;
    fixture.run_sql(&insert_events("a", 3..=4)).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(4).await;
    let health = relay.health.wait_for(|health| !health.is_healthy()).await;
    assert!(health.to_string().contains("row 3"), "{health}");
    fixture
        .wait_for("SELECT min(position) FROM outbox_shard", 5)
        .await;
    relay.stop().await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND log_id = 3";
    assert_eq!(fixture.number(dead).await, 1);
}

async fn publishes_again_from_the_stored_position_after_a_crash<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    for aggregate in 0..20 {
        fixture
            .run_sql(&insert_events(&format!("a{aggregate}"), 1..=50))
            .await;
    }
    let publisher = RecordingPublisher::with_delay(Duration::from_millis(3));
    let options = || quick().batch_size(20).max_in_flight(3);
    for crash in 1..=5 {
        let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options());
        publisher.wait_for(crash * 100).await;
        relay.crash().await;
        fixture.end_leases().await;
    }
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options());
    publisher.wait_for(1000).await;
    fixture
        .wait_for("SELECT min(position) FROM outbox_shard", 1000)
        .await;
    relay.stop().await;
    publisher.assert_complete(20, 50);
}

#[cfg(feature = "postgres")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn continues_after_a_row_with_an_invalid_time() {
    let fixture = outbox_tests::postgres().await;
    for time in ["infinity", "-infinity", "20000-01-01", "4000-01-01 BC"] {
        let insert = format!(
            "INSERT INTO outbox_message (event_type, occurred_at, payload) VALUES ('Happened', '{time}', '{{}}')"
        );
        fixture.run_sql(&insert).await;
    }
    fixture.run_sql(&insert_events("a", 1..=5)).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(5).await;
    let health = relay.health.wait_for(|health| !health.is_healthy()).await;
    assert!(health.to_string().contains("occurred_at"), "{health}");
    relay.stop().await;
    publisher.assert_complete(1, 5);
}

async fn reports_that_the_rows_of_its_shards_are_missing<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql("DELETE FROM outbox_shard").await;
    let relay = RunningRelay::start(&fixture.outbox, &RecordingPublisher::new());
    eventually!(relay.health.get().to_string().contains("outbox_shard"));
    relay.stop().await;
}

/// Otherwise, the next owner would wait for the lease, and publish the events again.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_shutdown_retries_until_the_positions_are_stored_and_the_lease_has_ended() {
    let fixture = outbox_tests::postgres().await;
    // Each statement fails until the test has seen three more failures after the start of the shutdown.
    fixture
        .run_sql(
            "CREATE SEQUENCE failures;
             CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                 PERFORM nextval('failures');
                 RAISE 'busy' USING ERRCODE = 'lock_not_available';
             END $$;
             CREATE TRIGGER fail BEFORE UPDATE OF position ON outbox_shard FOR EACH ROW EXECUTE FUNCTION fail();
             CREATE TRIGGER fail BEFORE DELETE ON outbox_lease FOR EACH ROW EXECUTE FUNCTION fail()",
        )
        .await;
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    let publisher = RecordingPublisher::new();
    let options = quick().shutdown_deadline(Duration::from_secs(3600));
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    publisher.wait_for(3).await;
    let stopping = tokio::spawn(relay.stop());
    for table in ["outbox_shard", "outbox_lease"] {
        let failures = "SELECT last_value FROM failures";
        let before = fixture.number(failures).await;
        eventually!(stopping.is_finished() || fixture.number(failures).await >= before + 3);
        assert!(!stopping.is_finished(), "it gave up on {table}");
        fixture
            .run_sql(&format!("DROP TRIGGER fail ON {table}"))
            .await;
    }
    stopping.await.unwrap();
    let position = "SELECT min(position) FROM outbox_shard";
    assert_eq!(fixture.number(position).await, 3);
    assert_eq!(fixture.number("SELECT count(*) FROM outbox_lease").await, 0);
}
