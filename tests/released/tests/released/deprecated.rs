//! The names of the first release.

use std::num::NonZeroU16;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::broker::{
    BrokerError, Deliveries, Delivery, Sharing, Subscriber, Subscription,
};
use outbox_runtime::dead_letters::{
    Act, DeadLetters, LetterFilter, LetterId, LetterState, Note, NoteError, Refusal, Selection,
    Side,
};
use outbox_runtime::inbox::{Consumer, OnUnhandled, OnUnreadable};
use outbox_runtime::prelude::*;
use outbox_tests::{
    DeliveryOutcome, MockSubscriber, Release, RunningConsumer, TestDatabase, consumer_options,
    message,
};

/// These paths must exist.
#[allow(unused_imports)]
mod paths {
    use outbox_runtime::broker::cloud_events::{binary, structured};
    use outbox_runtime::dead_letters::{Letter, LetterContent, LetterDetails, LetterIdError};
    use outbox_runtime::domain::{
        Aggregate, AggregateRef, AggregateRoot, AnyEvent, ContextError, DecodeError, DomainEvent,
        EncodeError, Envelope, KeyError, KeyWriter, MAX_KEY_BYTES, Message, MessageContext,
        MessageId, Metadata, Raises, SHARDS, Shard, shard_of,
    };
    use outbox_runtime::fault::arrivals;
    use outbox_runtime::handler::{Classify, FailureKind, HandlerError, State, States};
    use outbox_runtime::relay::RelayOptionsError;
    use outbox_runtime::retention::RetentionError;
    use outbox_runtime::store::{
        Act, Backend, Backlog, ConflictMark, CustomPersistence, Error, FailedAttempt, LetterId,
        LetterState, Migration, Names, NamesError, OldestPending, OperatorNote, Persist, RowLock,
        Side, Stores, ValueObject,
    };
}

on_each_database!(
    old_ids_name_the_same_messages_after_an_upgrade,
    parked_messages_are_filtered_by_side
);

async fn old_ids_name_the_same_messages_after_an_upgrade<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let old = "SELECT 'relay:' || id || ' ' || payload FROM outbox_parked
        UNION ALL SELECT 'inbox:' || id || ' ' || payload FROM inbox_parked
        UNION ALL SELECT side || ':' || letter_id || ' ' || payload FROM outbox_discarded";
    let old = fixture.texts(old).await;
    assert_eq!(old.len(), 13);
    fixture.outbox.migrate().await.unwrap();
    let letters = DeadLetters::new(&fixture.outbox);
    let mut dead = vec![LetterId::new(Side::Relay, 99)];
    for (id, payload) in old.iter().filter_map(|line| line.split_once(' ')) {
        let id: LetterId = id.parse().unwrap();
        let details = letters.show(id).await.unwrap().unwrap();
        assert_eq!(details.content.payload, payload);
        assert_eq!(details.letter.consumer.is_none(), id.side() == Side::Relay);
        if details.letter.state == LetterState::Dead {
            dead.push(id);
        }
    }
    let mut run = letters.discard(
        Selection::from_iter(dead),
        Note::new("ada", "test data").unwrap(),
    );
    let chunk = run.next_chunk().await.unwrap().unwrap();
    assert_eq!(
        (chunk.act, chunk.so_far.done, chunk.so_far.refused),
        (Act::Discard, 4, 1)
    );
    let unknown = &chunk.outcomes[0];
    assert_eq!(
        (unknown.id.to_string(), unknown.refusal),
        ("relay:99".to_owned(), Some(Refusal::NotFound))
    );
    assert_eq!(letters.count(&LetterFilter::new()).await.unwrap(), 0);
}

async fn parked_messages_are_filtered_by_side<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    fixture.outbox.migrate().await.unwrap();
    let letters = fixture.outbox.dead_letters();
    let parked = |side| LetterFilter::new().parked().side(side);
    for (filter, expected) in [
        (parked(Side::Relay), 5),
        (parked(Side::Inbox), 6),
        (parked(Side::Relay).consumer("ledger.book"), 0),
        (parked(Side::Inbox).states([LetterState::Failing]), 1),
    ] {
        let page = letters.list(&filter, None, 100).await.unwrap();
        assert_eq!(page.letters.len(), expected, "{filter:?}");
        assert!(
            serde_json::to_value(&page)
                .unwrap()
                .get("letters")
                .is_none()
        );
    }
}

#[test]
fn the_error_of_a_note_has_variants() {
    assert_eq!(
        Note::new(" ", "x"),
        Err(NoteError::Empty {
            what: "the operator"
        })
    );
}

struct OldAdapter;

#[async_trait]
impl Subscriber for OldAdapter {
    fn sharing(&self) -> Sharing {
        Sharing::Leased {
            partitions: NonZeroU16::MAX,
        }
    }

    async fn subscribe(&self, _: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        Ok(Box::new(Self))
    }
}

#[async_trait]
impl Deliveries for OldAdapter {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        Ok(None)
    }

    fn trouble(&self) -> Option<String> {
        Some("a topic is missing".to_owned())
    }
}

#[test]
fn the_new_methods_of_an_adapter_call_its_old_ones() {
    let shared = Arc::new(OldAdapter);
    assert_eq!(shared.leased_partitions(), Some(NonZeroU16::MAX));
    assert_eq!(shared.sharing(), OldAdapter.sharing());
    assert_eq!(OldAdapter.problem().unwrap(), "a topic is missing");
}

#[domain_event(version = 1)]
struct LampSwitched {}

#[idempotent_handler(consumer = "lamps", key = "{message_id}")]
async fn count(_: Envelope<LampSwitched>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[tokio::test]
async fn a_version_that_cannot_be_read_is_parked_or_discarded() {
    for (outcome, parked) in [(OnUnreadable::Park, 1), (OnUnreadable::Discard, 0)] {
        let (fixture, subscriber) = (outbox_tests::sqlite().await, MockSubscriber::new());
        let options = consumer_options()
            .on_unhandled(OnUnhandled::Park)
            .on_unreadable(outcome);
        let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone());
        let running = RunningConsumer::start(consumer.with_options(options));
        let mut newer = message(&LampSwitched {}, "lamp", 1);
        newer.metadata.schema_version = 2;
        assert_eq!(
            subscriber.deliver(&newer).await,
            Ok(DeliveryOutcome::Acknowledged)
        );
        assert_eq!(
            fixture.number("SELECT count(*) FROM outbox_parked").await,
            parked
        );
        running.stop().await.unwrap();
    }
}

#[tokio::test]
async fn options_out_of_range_are_replaced() {
    let (fixture, subscriber) = (outbox_tests::sqlite().await, MockSubscriber::new());
    let options = consumer_options()
        .concurrency(0)
        .batch(0)
        .prefetch(0)
        .prefetch_bytes(512);
    let options = options
        .lease(Duration::from_millis(100))
        .poll_interval(Duration::ZERO);
    let app = App::new(fixture.outbox.clone())
        .without_relay()
        .subscriber(subscriber.clone());
    let app = app.without_table_check::<outbox_tests::bank::Account>();
    let running = app.consumer_options(options).start().await.unwrap();
    let outcome = subscriber
        .deliver(&message(&LampSwitched {}, "lamp", 1))
        .await;
    assert_eq!(outcome, Ok(DeliveryOutcome::Acknowledged));
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        1
    );
    running.shutdown().await.unwrap();
}
