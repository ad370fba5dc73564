use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::Fixture;
use outbox_tests::bank::{Account, BellRang, id};

use crate::proof::assertions::{assert_exact_delivery, wait_for_all_messages};
use crate::proof::recorder::{Faults, Recorder};
use crate::proof::relays::{RunningRelay, options};
use crate::proof::writers::{ProofDb, change, open_accounts};

outbox_tests::on_each_database!(
    no_unconfirmed_event_counts_as_published_when_the_broker_crashes,
    every_way_to_write_goes_through_the_outbox,
);

/// While it fails, this broker accepts half of the messages of each call and does not answer.
#[derive(Clone)]
struct FailingBroker {
    recorder: Recorder,
    is_failing: Arc<AtomicBool>,
    calls: Arc<AtomicUsize>,
}

#[async_trait]
impl Publisher for FailingBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if !self.is_failing.load(Ordering::SeqCst) {
            return self.recorder.publish(messages).await;
        }
        let half = messages.len().div_ceil(2);
        self.recorder.publish(&messages[..half]).await;
        self.calls.fetch_add(1, Ordering::SeqCst);
        std::future::pending().await
    }
}

async fn no_unconfirmed_event_counts_as_published_when_the_broker_crashes<DB: ProofDb>(
    fixture: Fixture<DB>,
) {
    let mut rng = outbox_test_support::rng();
    open_accounts(&fixture.outbox, 20).await;
    for _ in 0..100 {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        change(&mut uow, &mut rng, 20).await.unwrap();
        uow.commit().await.unwrap();
    }
    let recorder = Recorder::new(rng.fork(), Faults::default());
    let broker = FailingBroker {
        recorder: recorder.clone(),
        is_failing: Arc::new(AtomicBool::new(true)),
        calls: Arc::default(),
    };
    let options_with_timeout = options()
        .publish_timeout(Duration::from_millis(200))
        .batch_size(20);
    let relay = RunningRelay::start_with(&fixture.outbox, broker.clone(), options_with_timeout);
    eventually!(
        broker.calls.load(Ordering::SeqCst) >= 20,
        "the relay does not retry"
    );
    assert!(recorder.distinct() > 0 && recorder.repetitions() > 0);
    let passed = "SELECT count(*) FROM outbox_message AS message \
        JOIN outbox_shard AS shard ON shard.shard = message.shard \
        WHERE message.id <= shard.position";
    assert_eq!(fixture.number(passed).await, 0);
    let journal = "SELECT count(*) FROM outbox_journal";
    assert_eq!(fixture.number(journal).await, 0);
    assert!(!relay.health.get().is_healthy());

    broker.is_failing.store(false, Ordering::SeqCst);
    wait_for_all_messages(&fixture, &recorder).await;
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
    assert_exact_delivery(&fixture, &recorder).await;
}

/// While the broker is down, each kind of write only inserts its event.
async fn every_way_to_write_goes_through_the_outbox<DB: ProofDb>(fixture: Fixture<DB>) {
    let recorder = Recorder::new(
        outbox_test_support::rng(),
        Faults {
            refused: 1000,
            ..Faults::default()
        },
    );
    fixture.run_sql(outbox_tests::bank::SCHEMA).await;
    let relay = RunningRelay::start(&fixture.outbox, recorder.clone());
    let outbox = &fixture.outbox;

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut Account::open("a")).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 1, "add");

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    account.deposit(1);
    uow.save(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 2, "save");

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 3, "raise");

    let mut transaction = fixture.pool.begin().await.unwrap();
    let joined = outbox.join(&mut *transaction, MessageContext::new()).await;
    let mut uow = joined.unwrap();
    uow.raise(BellRang { times: 2 }).unwrap();
    uow.commit().await.unwrap();
    transaction.commit().await.unwrap();
    assert_eq!(fixture.events().await, 4, "join");

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    account.close();
    uow.remove(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 5, "remove");

    relay.health.wait_for(|health| !health.is_healthy()).await;
    relay.stop().await;
    assert_eq!(recorder.distinct(), 0);
    let relay = RunningRelay::start(outbox, recorder.without_faults());
    wait_for_all_messages(&fixture, &recorder).await;
    relay.stop().await;
}
