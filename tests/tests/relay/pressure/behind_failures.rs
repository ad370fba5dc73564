//! Healthy events behind thousands of aggregates whose events fail with transient errors.

use outbox_runtime::broker::PublishError;
use outbox_runtime::fault::Timers;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
};

on_each_database!(
    #[slow]
    healthy_events_are_published_behind_3000_failing_aggregates,
    #[slow]
    healthy_events_are_published_behind_more_failing_aggregates_than_fit_into_memory,
);

const FAILING: usize = 3_000;

/// The default backoff, so that a healthy event that waits for many probes is too late. Small calls, so that the first
/// ones don't contain all events.
fn options() -> RelayOptions {
    RelayOptions::default()
        .timers(Timers::STOPPED)
        .batch_size(50)
}

async fn healthy_events_are_published_behind_3000_failing_aggregates<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    healthy_events_are_published(fixture, options()).await;
}

async fn healthy_events_are_published_behind_more_failing_aggregates_than_fit_into_memory<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    healthy_events_are_published(fixture, options().max_held(FAILING / 3)).await;
}

async fn healthy_events_are_published<DB: TestDatabase>(
    fixture: Fixture<DB>,
    options: RelayOptions,
) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|message| {
        match message.metadata.ordering_key().1.starts_with("failing") {
            true => Err(PublishError::transient("the topic has no leader")),
            false => Ok(()),
        }
    });
    insert(&fixture, "failing", FAILING).await;
    insert(&fixture, "healthy", 100).await;
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    publisher.wait_for(100).await;
    insert(&fixture, "later", 100).await;
    publisher.wait_for(200).await;
    assert_eq!(publisher.taken().len(), 200);

    publisher.accept();
    let all = FAILING + 200;
    publisher.wait_for(all).await;
    let parked = "SELECT count(*) FROM outbox_parked";
    let position = "SELECT min(position) FROM outbox_shard";
    eventually!(
        fixture.number(parked).await == 0
            && fixture.number(position).await >= i64::try_from(all).unwrap(),
        "{} parked",
        fixture.number(parked).await
    );
    relay.stop().await;
    publisher.assert_complete(all, 1);
    assert_eq!(publisher.taken().len(), all, "nothing was repeated");
    assert_eq!(publisher.overlaps(), 0);
}

/// Writes one event for each of several aggregates.
async fn insert<DB: TestDatabase>(fixture: &Fixture<DB>, name: &str, aggregates: usize) {
    let events = (0..aggregates).map(|n| insert_events(&format!("{name}{n}"), [1]));
    let events: Vec<String> = events.collect();
    fixture.run_sql(&events.join(";")).await;
}
