//! A forwarded event is as old as its source.

use outbox_runtime::Message;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};

use crate::support::{Changed, HOUR, Instance, PARKED, applied, changed, without_retries};

on_each_database!(
    a_late_source_makes_a_late_event,
    an_event_expires_with_its_first_source
);

#[domain_event(version = 1)]
struct Translated {}

#[idempotent_handler(key = "{message_id}")]
async fn translate<DB: Backend>(
    event: Envelope<Changed>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let (stream, number) = (event.stream.clone(), event.number);
    if number == 1 {
        uow.raise(Translated {})?;
    }
    uow.forward(&event, Changed { stream, number })
}

async fn forward<DB: TestDatabase>(fixture: &Fixture<DB>, sources: Vec<Message>) -> Vec<Message> {
    let count = sources.len();
    let instance = Instance::start(&fixture.outbox, "translate", without_retries());
    instance.deliver(sources).await;
    instance.stop().await;
    let forgotten = fixture
        .outbox
        .forget_consumer("translate", crate::support::note());
    assert!(forgotten.await.unwrap());

    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    eventually!(publisher.taken().len() == count + 1);
    relay.stop().await;
    let (forwarded, raised): (Vec<_>, Vec<_>) =
        (publisher.taken().into_iter()).partition(|one| one.metadata.event_type == "Changed");
    assert!(raised[0].metadata.headers.is_empty());
    forwarded
}

async fn a_late_source_makes_a_late_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let sources = [2, 1, 3].map(|number| changed("a", number));
    let mut forwarded = forward(&fixture, sources.into()).await;
    // Without it, both can be forwarded in the same millisecond.
    forwarded[0].metadata.occurred_at -= time::Duration::SECOND;

    let board = Instance::start(&fixture.outbox, "board", without_retries());
    board.deliver(forwarded).await;
    assert_eq!(applied(&fixture).await, [2, 3]);
    assert_eq!(fixture.number(PARKED).await, 0);
}

async fn an_event_expires_with_its_first_source<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut sources = [1, 2, 3, 4].map(|number| changed("a", number));
    let recently = sources[0].metadata.occurred_at;
    sources[0].metadata.occurred_at -= HOUR;
    sources[1].metadata.occurred_at -= HOUR;
    let invalid = [("outboxsourcetime".to_owned(), "yesterday".to_owned())];
    sources[3].metadata.headers.extend(invalid);
    let once = forward(&fixture, sources.into()).await;
    let twice = forward(&fixture, once).await;
    assert!(twice.iter().all(|one| one.metadata.occurred_at > recently));

    let fresh = Instance::start(&fixture.outbox, "fresh", without_retries());
    fresh.deliver(twice).await;
    assert_eq!(applied(&fixture).await, [3, 4]);
}
