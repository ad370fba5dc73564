//! Messages that the broker delivers again after retention has removed their keys.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, Log, MockSubscriber, TestDatabase, message, on_each_database,
};
use time::OffsetDateTime;

use crate::support::{Running, options, parked};

on_each_database!(
    #[ci(all)]
    one_decision_drops_the_whole_replay,
    #[ci(all)]
    one_decision_handles_the_replay_in_order_and_not_the_next_one,
    #[ci(all)]
    a_replay_that_the_previous_release_has_held_is_resolved,
    #[ci(all)]
    a_replayed_message_makes_no_external_call,
    #[ci(all)]
    an_old_backlog_is_handled,
    #[ci(all)]
    a_new_consumer_handles_the_replay,
    #[ci(all)]
    a_message_that_is_parked_after_the_decision_follows_it,
);

const COUNT: &str = "visits.count";
const GREET: &str = "visits.greet";
const MAIL: &str = "visits.mail";
const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

#[domain_event(version = 1, name = "visits.visited")]
struct Visited {
    number: u64,
}

/// The numbers of the events, in the order of their effects, each with its consumer.
#[derive(Clone, Default)]
struct Effects(Arc<Mutex<Vec<(&'static str, u64)>>>);

#[idempotent_handler(consumer = "visits.count", key = "{message_id}")]
async fn count<DB: Backend>(
    event: Envelope<Visited>,
    _: &mut UnitOfWork<'_, DB>,
    State(effects): State<Effects>,
) -> Result<()> {
    effects.0.lock().unwrap().push((COUNT, event.number));
    Ok(())
}

#[idempotent_handler(consumer = "visits.greet", key = "{message_id}")]
async fn greet<DB: Backend>(
    event: Envelope<Visited>,
    _: &mut UnitOfWork<'_, DB>,
    State(effects): State<Effects>,
) -> Result<()> {
    effects.0.lock().unwrap().push((GREET, event.number));
    Ok(())
}

#[external_call(name = "visits.send", on_unknown = operator)]
async fn send(event: &Visited, _: &Call, State(effects): State<Effects>) -> Result<(), CallError> {
    effects.0.lock().unwrap().push((MAIL, event.number));
    Ok(())
}

#[idempotent_handler(consumer = "visits.mail", key = "{message_id}", after = send)]
async fn mailed<DB: Backend>(_: Envelope<Visited>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// A service, and a stream of six events that were published 40 days ago.
struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    subscriber: MockSubscriber,
    effects: Effects,
    stream: Vec<Message>,
    published_at: OffsetDateTime,
}

impl<DB: TestDatabase> Service<DB> {
    fn new(fixture: Fixture<DB>) -> Self {
        let events = (0..).zip(["a", "a", "b", "a", "a", "c"]);
        let events = events.map(|(number, id)| message(&Visited { number }, id, 1));
        Self {
            fixture,
            subscriber: MockSubscriber::new(),
            effects: Effects::default(),
            stream: events.collect(),
            published_at: OffsetDateTime::now_utc() - time::Duration::days(40),
        }
    }

    fn start(&self, consumers: &'static [&'static str], options: ConsumerOptions) -> Running<DB> {
        let mut states = States::default();
        states.insert(self.effects.clone());
        let consumer = Consumer::new(self.fixture.outbox.clone(), self.subscriber.clone());
        let consumer = consumer.with_states(states).with_options(options);
        Running::start(consumer.select_consumers(move |name| consumers.contains(&name)))
    }

    /// Delivers messages by their offsets, and waits for each acknowledgement.
    async fn deliver(&self, offsets: impl IntoIterator<Item = usize>) {
        for offset in offsets {
            let message = &self.stream[offset];
            let outcome = self
                .subscriber
                .deliver_stored(message, self.published_at, offset as u64);
            assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
    }

    /// Handles the first four messages, stops, and removes their keys.
    async fn handle_and_forget(&self, consumers: &'static [&'static str]) {
        let running = self.start(consumers, options());
        self.deliver(0..4).await;
        running.wait_for_handled(4).await;
        running.stop().await.unwrap();
        self.forget().await;
        self.effects.0.lock().unwrap().clear();
    }

    async fn forget(&self) {
        let retention = Retention::new().inbox(Keep::for_age(Duration::ZERO));
        let cleaner = Cleaner::new(self.fixture.outbox.clone(), retention).unwrap();
        let keys = "SELECT count(*) FROM inbox_message";
        eventually!(cleaner.clean_once().await.is_ok() && self.fixture.number(keys).await == 0);
    }

    fn effects_of(&self, consumer: &str) -> Vec<u64> {
        let effects = self.effects.0.lock().unwrap();
        let own = effects.iter().filter(|effect| effect.0 == consumer);
        own.map(|effect| effect.1).collect()
    }

    async fn decide(&self, resolution: Resolution) -> Result<u64, OperationError> {
        let note = Note::new("ada", "the consumers were deleted").unwrap();
        let operations = self.fixture.outbox.operations();
        let resolved =
            operations.resolve_incident(IncidentKind::Replay, resolution, Mode::Apply(note));
        Ok(resolved.await?.events)
    }

    async fn incidents(&self) -> Vec<IncidentKind> {
        let open = self.fixture.outbox.status().await.unwrap().incidents;
        open.iter().map(|incident| incident.kind).collect()
    }

    async fn wait_until_none_is_parked(&self) {
        // The next message would wait in a lane that is empty, but not yet removed.
        let lanes = "SELECT count(*) FROM outbox_parked_lane";
        self.fixture.wait_for(lanes, 0).await;
    }
}

async fn one_decision_drops_the_whole_replay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    let running = service.start(&[COUNT], options().batch_all(8));
    service.deliver(0..3).await;
    assert_eq!(parked(&service.fixture).await, 3);
    assert_eq!(service.incidents().await, [IncidentKind::Replay]);
    let health = running.consumer.health();
    let remedy = "outbox incidents drop replay --service test";
    eventually!(health.get().to_string().contains(remedy));

    // Neither a requeue nor the actions of other incidents decide.
    assert_eq!(service.fixture.requeue(ParkedFilter::new()).await, 2);
    service.fixture.wait_for(DEAD, 2).await;
    let refused = service.decide(Resolution::Accept).await;
    assert!(matches!(refused, Err(OperationError::Invalid(_))));

    assert_eq!(service.decide(Resolution::Drop).await.unwrap(), 3);
    service.wait_until_none_is_parked().await;
    running.stop().await.unwrap();
    let running = service.start(&[COUNT], options());
    service.deliver(3..6).await;
    assert_eq!(service.effects_of(COUNT), [4, 5]);
    assert_eq!(running.consumer.counts().duplicates, 1);
    assert_eq!(service.incidents().await, []);
    let keys = "SELECT count(*) FROM inbox_message";
    assert_eq!(service.fixture.number(keys).await, 2);
    running.stop().await.unwrap();
}

async fn a_replay_that_the_previous_release_has_held_is_resolved<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    let running = service.start(&[COUNT], options());
    service.deliver(0..3).await;
    let held = "SELECT count(replay_id) FROM outbox_parked_attempt WHERE code = 'replay'";
    assert_eq!(service.fixture.number(held).await, 2);
    let forget = "UPDATE outbox_parked_attempt SET code = NULL, replay_id = NULL";
    service.fixture.run_sql(forget).await;

    assert_eq!(service.incidents().await, [IncidentKind::Replay]);
    assert_eq!(service.decide(Resolution::Drop).await.unwrap(), 3);
    service.wait_until_none_is_parked().await;
    running.stop().await.unwrap();
    assert_eq!(service.effects_of(COUNT), [0; 0]);
}

async fn one_decision_handles_the_replay_in_order_and_not_the_next_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    let continuing = RetryPolicy::new().on_dead(OnDead::Continue);
    let running = service.start(&[COUNT], options().retry(continuing));
    service.deliver(0..6).await;
    // The new event of `a` waits behind the old ones, and that of `c` does not wait.
    assert_eq!(service.effects_of(COUNT), [5]);
    assert_eq!(service.decide(Resolution::Handle).await.unwrap(), 4);
    running.wait_for_handled(6).await;
    service.wait_until_none_is_parked().await;
    let mut of_a = service.effects_of(COUNT);
    of_a.retain(|number| ![2, 5].contains(number));
    assert_eq!(of_a, [0, 1, 3, 4]);

    // With their keys, they are duplicates.
    service.deliver(0..6).await;
    assert_eq!(running.consumer.counts().duplicates, 6);
    service.forget().await;
    service.deliver(2..3).await;
    assert_eq!(service.incidents().await, [IncidentKind::Replay]);
    assert_eq!(service.effects_of(COUNT).len(), 6);
    running.stop().await.unwrap();
}

async fn a_replayed_message_makes_no_external_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[MAIL]).await;
    let running = service.start(&[MAIL], options());
    service.deliver(0..5).await;
    service.fixture.wait_for(DEAD, 2).await;
    assert_eq!(service.decide(Resolution::Drop).await.unwrap(), 4);
    service.wait_until_none_is_parked().await;
    assert_eq!(service.effects_of(MAIL), [4]);
    running.stop().await.unwrap();
}

async fn an_old_backlog_is_handled<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    let running = service.start(&[COUNT], options());
    service.deliver(4..6).await;
    assert_eq!(service.effects_of(COUNT), [4, 5]);
    let refused = service.decide(Resolution::Drop).await;
    assert!(matches!(refused, Err(OperationError::NotFound(_))));
    running.stop().await.unwrap();
}

async fn a_new_consumer_handles_the_replay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    // SQLite stores times in milliseconds.
    tokio::time::sleep(Duration::from_millis(2)).await;
    let running = service.start(&[COUNT, GREET], options());
    service.deliver(0..4).await;
    assert_eq!(service.effects_of(GREET), [0, 1, 2, 3]);
    assert_eq!(service.effects_of(COUNT), [0; 0]);
    assert_eq!(parked(&service.fixture).await, 4);
    running.stop().await.unwrap();
}

/// The decision's transaction does not see a dead letter that is being committed.
async fn a_message_that_is_parked_after_the_decision_follows_it<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture);
    service.handle_and_forget(&[COUNT]).await;
    let running = service.start(&[COUNT], options());
    service.deliver(0..1).await;
    let only_the_decision = "INSERT INTO outbox_incident (kind, last_seen) \
                             SELECT substr(last_cause, 1, 39), 'handle' FROM outbox_parked";
    service.fixture.run_sql(only_the_decision).await;
    service.wait_until_none_is_parked().await;
    assert_eq!(service.effects_of(COUNT), [0]);
    running.stop().await.unwrap();
}

#[tokio::test]
async fn without_a_publish_time_an_old_message_is_handled_with_a_warning() {
    let (log, _guard) = Log::record();
    let service = Service::new(outbox_tests::sqlite().await);
    service.handle_and_forget(&[COUNT]).await;
    let running = service.start(&[COUNT], options());
    service
        .subscriber
        .deliver(&service.stream[0])
        .await
        .unwrap();
    assert_eq!(service.effects_of(COUNT), [0]);
    eventually!(log.text().contains("the broker gives no publish time"));
    running.stop().await.unwrap();
}
