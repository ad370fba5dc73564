//! A consumer group whose position at the broker is lost after retention has removed its inbox keys.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::broker::{Broker, BrokerError, Deliveries, Subscriber, Subscription};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::{BrokerEnv, Member};
use outbox_tests::{RunningConsumer, consumer_options};

use super::{Panicked, effects, publish, with_effects};

/// Reads at the position of another group. That also works where acknowledged messages are gone, as if the broker's
/// queues were restored from a backup.
struct AsGroup(Arc<dyn Broker>, &'static str);

#[async_trait]
impl Subscriber for AsGroup {
    fn leased_partitions(&self) -> Option<std::num::NonZeroU16> {
        self.0.leased_partitions()
    }

    async fn subscribe(&self, own: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        let group = self.1.to_owned();
        self.0.subscribe(Subscription { group, ..own }).await
    }
}

pub async fn a_replay_waits_for_an_operator_and_an_old_backlog_does_not<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let (fixture, broker) = (with_effects().await, env.broker());
    if !B::KEEPS_FOR_NEW_GROUPS {
        for group in ["first", "second"] {
            Member::join(&broker, group, &["Happened"])
                .await
                .leave()
                .await;
        }
    }
    let start = |group| {
        let mut states = States::default();
        states.insert(Panicked::default());
        let consumer = Consumer::new(fixture.outbox.clone(), AsGroup(env.broker(), group));
        let consumer = consumer
            .with_states(states)
            .with_options(consumer_options());
        RunningConsumer::start(consumer.select_consumers(|name| name == "record"))
    };
    let retention = Retention::new().inbox(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    let forget = async || {
        let keys = "SELECT count(*) FROM inbox_message";
        eventually!(cleaner.clean_once().await.is_ok() && fixture.number(keys).await == 0);
    };
    // The second round is a backlog that is older than the removed keys.
    for sequence in 1..=2 {
        publish(Arc::clone(&broker), sequence..=sequence).await;
        forget().await;
        let running = start("first");
        running.wait_for_handled(20).await;
        running.stop().await.unwrap();
    }
    let parked = "SELECT count(*) FROM outbox_parked";
    assert_eq!(fixture.number(parked).await, 0);

    forget().await;
    let running = start("second");
    publish(Arc::clone(&broker), 3..=3).await;
    fixture.wait_for(parked, 60).await;
    assert_eq!(effects(&fixture).await, 40);
    let (operations, note) = (
        fixture.outbox.operations(),
        Note::new("ada", "lost").unwrap(),
    );
    let resolved =
        operations.resolve_incident(IncidentKind::Replay, Resolution::Drop, Mode::Apply(note));
    assert_eq!(resolved.await.unwrap().events, 40);
    fixture.wait_for(parked, 0).await;
    running.stop().await.unwrap();
    assert_eq!(effects(&fixture).await, 60);
}
