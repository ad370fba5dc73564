//! A consumer with `renamed_from` keeps its keys and parked messages, in both directions.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use outbox_runtime::Message;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message, on_each_database};

use crate::support::{Noted, Running, acknowledged, noted, options, parked};

on_each_database!(
    each_message_has_one_effect_across_renames_and_rollbacks,
    parked_messages_keep_their_order_across_a_rename_and_a_rollback,
    operators_and_options_use_the_new_name,
    a_rename_that_would_merge_or_split_consumers_is_refused,
);

#[domain_event(version = 1)]
struct Numbered {
    number: i64,
}

#[derive(Clone, Default)]
struct Outage(Arc<AtomicBool>);

/// The handler of one release.
macro_rules! release {
    ($name:ident, $($arguments:tt)+) => {
        #[idempotent_handler(key = "{message_id}", $($arguments)+)]
        async fn $name<DB: Backend>(
            event: Envelope<Numbered>,
            uow: &mut UnitOfWork<'_, DB>,
            State(outage): State<Outage>,
        ) -> Result<(), HandlerError> {
            if outage.0.load(Ordering::SeqCst) {
                return Err(HandlerError::permanent("down"));
            }
            uow.raise(Noted { number: event.number }).map_err(HandlerError::transient)
        }
    };
}

release!(first, consumer = "numbers.a");
release!(renamed, consumer = "numbers.b", renamed_from = "numbers.a");
release!(tidied, consumer = "numbers.b");
release!(
    renamed_again,
    consumer = "numbers.c",
    renamed_from = ["numbers.b"]
);

struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    outage: Outage,
}

impl<DB: TestDatabase> Service<DB> {
    fn new(fixture: Fixture<DB>) -> Self {
        let outage = Outage::default();
        Self { fixture, outage }
    }

    fn set_down(&self, is_down: bool) {
        self.outage.0.store(is_down, Ordering::SeqCst);
    }

    /// A program with these handler functions.
    fn program(&self, functions: &[&str], subscriber: &MockSubscriber) -> Consumer<DB> {
        let mut states = States::default();
        states.insert(self.outage.clone());
        let path = |function| format!("{}::{function}", module_path!());
        let paths: Vec<_> = functions.iter().map(path).collect();
        Consumer::new(self.fixture.outbox.clone(), subscriber.clone())
            .with_states(states)
            .with_options(options())
            .as_release(functions[0], move |path| {
                paths.iter().any(|own| own == path)
            })
    }

    fn start(&self, function: &str) -> (MockSubscriber, Running<DB>) {
        let subscriber = MockSubscriber::new();
        let running = Running::start(self.program(&[function], &subscriber));
        (subscriber, running)
    }

    /// Runs a release until it has acknowledged these messages.
    async fn run(&self, function: &str, messages: &[Message]) {
        let (subscriber, running) = self.start(function);
        for message in messages {
            acknowledged(&subscriber, message).await;
        }
        running.stop().await.unwrap();
    }
}

fn numbered<const N: usize>() -> [Message; N] {
    std::array::from_fn(|place| {
        let number = i64::try_from(place).unwrap() + 1;
        message(&Numbered { number }, "a", number)
    })
}

async fn each_message_has_one_effect_across_renames_and_rollbacks<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (service, messages) = (Service::new(fixture), numbered::<7>());
    let (old_subscriber, old) = service.start("first");
    acknowledged(&old_subscriber, &messages[0]).await;
    service.run("renamed", &messages[..2]).await;
    for message in &messages[..3] {
        acknowledged(&old_subscriber, message).await;
    }
    old.stop().await.unwrap();
    for (release, count) in [
        ("tidied", 4),
        ("renamed_again", 5),
        ("renamed", 6),
        ("first", 7),
    ] {
        service.run(release, &messages[..count]).await;
    }
    assert_eq!(noted(&service.fixture).await, [1, 2, 3, 4, 5, 6, 7]);
    assert_eq!(parked(&service.fixture).await, 0);
}

async fn parked_messages_keep_their_order_across_a_rename_and_a_rollback<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (service, messages) = (Service::new(fixture), numbered::<4>());
    let rounds = [("first", "renamed"), ("renamed", "first")];
    for ((failing, next), pair) in rounds.into_iter().zip(messages.chunks(2)) {
        service.set_down(true);
        service.run(failing, &pair[..1]).await;
        service.set_down(false);
        let (subscriber, running) = service.start(next);
        acknowledged(&subscriber, &pair[1]).await;
        assert_eq!(parked(&service.fixture).await, 2);
        // A requeue is refused as `Locked` while the consumer looks at the lane in which it has just parked a message.
        eventually!(service.fixture.requeue(ParkedFilter::new()).await == 1);
        running.wait_for_handled(2).await;
        running.stop().await.unwrap();
    }
    assert_eq!(noted(&service.fixture).await, [1, 2, 3, 4]);
}

async fn operators_and_options_use_the_new_name<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (service, [one, two, mut three]) = (Service::new(fixture), numbered());
    let (fixture, subscriber) = (&service.fixture, MockSubscriber::new());
    let continues = RetryPolicy::new().on_dead(OnDead::Continue);
    let program = service.program(&["renamed"], &subscriber);
    let running = Running::start(program.with_options(options().retry_of("numbers.b", continues)));
    service.set_down(true);
    acknowledged(&subscriber, &one).await;
    service.set_down(false);
    acknowledged(&subscriber, &two).await;
    let republished = [
        ("republishedfor", "numbers.b"),
        ("republishedgroup", "test"),
    ];
    let republished = republished.map(|(name, value)| (name.to_owned(), value.to_owned()));
    three.metadata.headers.extend(republished);
    acknowledged(&subscriber, &three).await;
    assert_eq!(noted(fixture).await, [2, 3]);

    let is_reported =
        |text: String| text.starts_with("degraded: consumer numbers.b: 1 dead letter");
    let health = running.consumer.health();
    health
        .wait_for(|health| is_reported(health.to_string()))
        .await;
    let dead_letters = fixture.outbox.dead_letters();
    for name in ["numbers.a", "numbers.b"] {
        let filter = ParkedFilter::new().consumer(name);
        let dead = dead_letters.list(&filter, None, 10).await.unwrap().messages;
        assert_eq!(dead.len(), 1);
        assert_eq!(dead[0].consumer.as_deref(), Some("numbers.b"));
    }
    let consumers = fixture.outbox.status().await.unwrap().consumers;
    let described = consumers
        .iter()
        .map(|one| (&*one.name, one.stored_name.as_deref(), one.handlers.len()));
    assert_eq!(
        Vec::from_iter(described),
        [("numbers.b", Some("numbers.a"), 1)]
    );
    let note = Note::new("test", "renamed").unwrap();
    let forget = fixture.outbox.forget_consumer("numbers.a", note);
    assert!(!forget.await.unwrap(), "it is running");
    let filter = ParkedFilter::new().consumer("numbers.b");
    assert_eq!(fixture.requeue(filter).await, 1);
    running.wait_for_handled(3).await;
    running.stop().await.unwrap();

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(Numbered { number: 4 }).unwrap();
    uow.commit().await.unwrap();
    fixture
        .run_sql("UPDATE outbox_shard SET position = 100")
        .await;
    let note = Note::new("test", "lost").unwrap();
    let republish = fixture.outbox.republish("numbers.b").finish(&note);
    assert_eq!(republish.await.unwrap().events, 1);
}

async fn a_rename_that_would_merge_or_split_consumers_is_refused<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture);
    let refusal = async |functions: &[&str]| {
        let program = service.program(functions, &MockSubscriber::new());
        let error = program.run_until(std::future::pending()).await.unwrap_err();
        assert!(
            error.to_string().contains("would share their keys"),
            "{error}"
        );
    };
    refusal(&["first", "renamed"]).await;
    let messages = numbered::<1>();
    service.run("first", &messages).await;
    service.run("tidied", &messages).await;
    refusal(&["renamed"]).await;
}
