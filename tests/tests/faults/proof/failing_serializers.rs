use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::States;
use outbox_runtime::inbox::{Consumer, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};
use serde::{Deserialize, Serialize, Serializer};
use tokio_util::sync::CancellationToken;

on_each_database!(
    in_a_handler_they_cost_an_attempt_and_the_worker_continues,
    in_a_unit_of_work_they_leave_nothing,
);

/// What the serializer of an event does.
#[derive(Debug, Clone, Copy, Deserialize)]
enum Behaviour {
    Fails,
    Panics,
    Works,
}

impl Serialize for Behaviour {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Fails => Err(serde::ser::Error::custom("the serializer fails")),
            // Unlike a panic, this prints no message.
            Self::Panics => std::panic::resume_unwind(Box::new("the serializer panics")),
            Self::Works => serializer.serialize_str("Works"),
        }
    }
}

/// An event whose serializer may fail.
#[domain_event(version = 1)]
struct TestEvent {
    behaviour: Behaviour,
}

/// Makes the handler raise a [`TestEvent`].
#[domain_event(version = 1)]
struct Triggered {
    times: u32,
}

/// Number of attempts.
#[derive(Clone, Default)]
struct Attempts(Arc<AtomicUsize>);

#[idempotent_handler(consumer = "serializers.test", key = "{message_id}")]
async fn raise_test_events<DB: Backend>(
    _event: Envelope<Triggered>,
    uow: &mut UnitOfWork<'_, DB>,
    State(attempts): State<Attempts>,
) -> Result<(), Error> {
    let behaviour = match attempts.0.fetch_add(1, Ordering::SeqCst) {
        0 => Behaviour::Fails,
        1 => Behaviour::Panics,
        _ => Behaviour::Works,
    };
    uow.raise(TestEvent {
        behaviour: Behaviour::Works,
    })?;
    uow.raise(TestEvent { behaviour })
}

async fn in_a_handler_they_cost_an_attempt_and_the_worker_continues<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (subscriber, attempts) = (MockSubscriber::new(), Attempts::default());
    let mut states = States::default();
    states.insert(attempts.clone());
    let backoff = Backoff::new(Duration::from_millis(1), Duration::from_millis(20));
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(
            ConsumerOptions::new()
                .concurrency(1)
                .backoff(backoff)
                // A serialization error is permanent.
                .retry(RetryPolicy::new().permanent_attempts(3)),
        )
        .select_consumers(|name| name == "serializers.test");
    let stop = CancellationToken::new();
    let running = tokio::spawn({
        let stop = stop.clone();
        async move {
            consumer.run_until(stop.cancelled()).await.unwrap();
            consumer.counts()
        }
    });
    for times in 1..=2 {
        let triggered = message(&Triggered { times }, "a", i64::from(times));
        let answer = subscriber.deliver(&triggered).await.unwrap();
        assert_eq!(answer, DeliveryOutcome::Acknowledged);
    }
    eventually!(fixture.events().await >= 4);
    stop.cancel();
    let counts = running.await.unwrap();
    assert_eq!((counts.handled, counts.failed_attempts), (2, 2));
    assert_eq!(attempts.0.load(Ordering::SeqCst), 4);
    assert_eq!(fixture.events().await, 4, "each message raises two events");
}

async fn in_a_unit_of_work_they_leave_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    for behaviour in [Behaviour::Fails, Behaviour::Panics] {
        let outbox = fixture.outbox.clone();
        let unit = tokio::spawn(async move {
            let mut uow = outbox.begin(MessageContext::new()).await?;
            uow.raise(TestEvent {
                behaviour: Behaviour::Works,
            })?;
            uow.connection().await?;
            let raised = uow.raise(TestEvent { behaviour });
            assert!(matches!(raised, Err(Error::Encode(_))), "{raised:?}");
            // The first event must not be committed alone.
            uow.commit().await
        });
        match unit.await {
            Ok(committed) => assert!(matches!(committed, Err(Error::MustRollBack))),
            Err(unwound) => assert!(unwound.is_panic() && matches!(behaviour, Behaviour::Panics)),
        }
        assert_eq!(fixture.events().await, 0);
    }
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(TestEvent {
        behaviour: Behaviour::Works,
    })
    .unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 1);
}
