//! The sequences that real aggregates and other writers produce, through a relay.

use std::time::Duration;

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inspect::Services;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::{Message, Stores};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};
use time::OffsetDateTime;

use crate::support::*;

on_each_database!(
    the_sequence_of_an_aggregate_can_have_gaps,
    an_id_that_is_used_again_is_not_skipped,
    events_without_a_sequence_are_dead_letters,
    a_republished_state_does_not_replace_a_newer_one,
    a_republished_entry_fills_its_gap,
);

const ON: i64 = 1;
const OFF: i64 = 2;

#[domain_event(version = 1)]
struct Renamed {
    name: String,
}

#[aggregate(table = "devices", events(Changed, Renamed))]
struct Device {
    id: String,
    name: String,
    root: AggregateRoot,
}

impl Device {
    fn switch(&mut self, state: i64) {
        let (stream, number) = (Some(self.id.clone()), state.into());
        self.raise(Changed { stream, number });
    }
}

/// A service whose broker is the test.
struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    publisher: RecordingPublisher,
    relay: RunningRelay,
    instance: Instance<DB>,
}

impl<DB: TestDatabase + Stores<Device>> Service<DB> {
    async fn start(fixture: Fixture<DB>, consumer: &str) -> Self {
        let table = "CREATE TABLE devices (id text PRIMARY KEY, name text NOT NULL, version bigint NOT NULL)";
        fixture.run_sql(table).await;
        let instance = Instance::start(&fixture.outbox, consumer, without_retries());
        instance.subscriber.wait_until_received().await;
        fixture
            .wait_for("SELECT count(*) FROM inbox_consumer", 1)
            .await;
        let publisher = RecordingPublisher::new();
        let relay = RunningRelay::start(&fixture.outbox, &publisher);
        Self {
            fixture,
            publisher,
            relay,
            instance,
        }
    }

    /// Changes the device `a`, and adds it if it is missing.
    async fn change(&self, change: impl FnOnce(&mut Device)) {
        let mut uow = self
            .fixture
            .outbox
            .begin(MessageContext::new())
            .await
            .unwrap();
        let found = uow.find::<Device>(&"a".to_owned()).await.unwrap();
        let exists = found.is_some();
        let mut device = found.unwrap_or_else(|| Device {
            id: "a".to_owned(),
            name: String::new(),
            root: AggregateRoot::new(),
        });
        change(&mut device);
        match exists {
            true => uow.save(&mut device).await.unwrap(),
            false => uow.add(&mut device).await.unwrap(),
        }
        uow.commit().await.unwrap();
    }

    /// Waits for this number of published changes.
    async fn published(&self, count: usize) -> Vec<Message> {
        let changes = || {
            let taken = self.publisher.taken().into_iter();
            Vec::from_iter(taken.filter(|one| one.metadata.event_type == Changed::NAME))
        };
        eventually!(changes().len() == count);
        changes()
    }

    /// Publishes `ON` and `OFF`, and delivers only the second one. Then it republishes and delivers both.
    async fn lose_and_republish(&self, consumer: &str, before: &[i64]) {
        self.change(|device| device.switch(ON)).await;
        self.change(|device| device.switch(OFF)).await;
        self.instance
            .deliver(self.published(2).await.split_off(1))
            .await;
        assert_eq!(applied(&self.fixture).await, before);
        eventually!(self.missing().await == 1);
        let republish = self.fixture.outbox.republish(consumer);
        assert_eq!(republish.finish(&note()).await.unwrap().passed, 1);
        let copies = self.published(4).await.split_off(2);
        assert_eq!(copies[0].metadata.republished_for(), Some(consumer));
        self.instance.deliver(copies).await;
        self.fixture.wait_for(PARKED, 0).await;
        assert_eq!(self.missing().await, 0);
    }

    /// The number of events that `reconcile` reports as missing.
    async fn missing(&self) -> u64 {
        let mut services = Services::new().grace(Duration::ZERO);
        services.add("test", self.fixture.outbox.operations());
        let found = services
            .reconcile(OffsetDateTime::UNIX_EPOCH, None, |_, _| ())
            .await
            .unwrap();
        let consumers = found.events.iter().flat_map(|event| &event.consumers);
        consumers.map(|consumer| consumer.missing).sum()
    }

    async fn stop(self) -> outbox_runtime::inbox::ConsumerCounts {
        self.relay.stop().await;
        self.instance.stop().await
    }
}

fn sequences(messages: &[Message]) -> Vec<i64> {
    let aggregates = messages.iter().map(|one| one.metadata.aggregate.as_ref());
    aggregates.map(|of| of.unwrap().sequence).collect()
}

async fn the_sequence_of_an_aggregate_can_have_gaps<DB: TestDatabase + Stores<Device>>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(fixture, "board").await;
    service.change(|device| device.switch(ON)).await;
    service.change(|device| device.name.push('x')).await;
    service.change(|device| device.switch(OFF)).await;
    let name = "hall".to_owned();
    service
        .change(|device| device.raise(Renamed { name }))
        .await;
    service.change(|device| device.switch(ON)).await;
    let messages = service.published(3).await;
    assert_eq!(sequences(&messages), [1, 3, 5]);
    service.instance.deliver(messages).await;
    assert_eq!(applied(&service.fixture).await, [ON, OFF, ON]);
    assert_eq!(service.stop().await.parked, 0);
}

async fn an_id_that_is_used_again_is_not_skipped<DB: TestDatabase + Stores<Device>>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(fixture, "board").await;
    let (fixture, outbox) = (&service.fixture, &service.fixture.outbox);
    service.change(|device| device.switch(ON)).await;
    service.change(|device| device.switch(OFF)).await;
    fixture.run_sql("DELETE FROM devices").await;
    // Times are compared in milliseconds.
    tokio::time::sleep(Duration::from_millis(2)).await;
    for state in [ON, ON, OFF] {
        service.change(|device| device.switch(state)).await;
    }
    let messages = service.published(5).await;
    assert_eq!(sequences(&messages), [1, 2, 1, 2, 3]);
    service.instance.deliver(messages).await;
    // The last one is above the number of the stream, and waits too.
    assert_eq!(applied(fixture).await, [ON, OFF]);
    assert_eq!(fixture.number(DEAD).await, 1);
    assert_causes(
        fixture,
        &["sequence 1 occurred after sequence 2 of its aggregate"],
    )
    .await;

    outbox
        .operations()
        .set_sequence("board", "a", 0, Mode::Apply(note()))
        .await
        .unwrap();
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(applied(fixture).await, [ON, OFF, ON, ON, OFF]);
    assert_eq!(service.stop().await.late, 0);
}

async fn events_without_a_sequence_are_dead_letters<DB: TestDatabase + Stores<Device>>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(fixture, "board").await;
    let insert = r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, payload)
        VALUES ('Changed', 'Device', 'a', '{"stream":"a","number":1}'),
               ('Changed', 'Device', 'a', '{"stream":"a","number":2}')"#;
    service.fixture.run_sql(insert).await;
    let mut messages = service.published(2).await;
    assert_eq!(sequences(&messages), [0, 0]);
    messages.push(changed("b", 1));
    messages[2].metadata.aggregate = None;
    service.instance.deliver(messages).await;
    let cause = "the message has no aggregate with a sequence from 1";
    assert_causes(&service.fixture, &[cause, cause]).await;
    assert!(causes(&service.fixture).await[0].contains("`number = event.<field>`"));
    let counts = service.stop().await;
    assert_eq!(
        (counts.dead, counts.parked, counts.handled, counts.late),
        (2, 3, 0, 0)
    );
}

async fn a_republished_state_does_not_replace_a_newer_one<DB: TestDatabase + Stores<Device>>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(fixture, "board").await;
    service.lose_and_republish("board", &[OFF]).await;
    assert_eq!(applied(&service.fixture).await, [OFF]);
    let counts = service.stop().await;
    assert_eq!((counts.handled, counts.late, counts.duplicates), (1, 1, 1));
}

async fn a_republished_entry_fills_its_gap<DB: TestDatabase + Stores<Device>>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(fixture, "ledger").await;
    service.lose_and_republish("ledger", &[]).await;
    assert_eq!(applied(&service.fixture).await, [ON, OFF]);
    service.stop().await;
}
