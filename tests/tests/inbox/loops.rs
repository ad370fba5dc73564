//! Handlers that raise their own trigger.

use std::time::Duration;

use outbox_runtime::broker::{Subscriber, Subscription};
use outbox_runtime::health::Health;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_tests::{Fixture, TestDatabase, on_each_database, quick};

use crate::support::{Running, Script, consumer, options};

on_each_database!(
    the_health_names_a_loop,
    a_handler_that_schedules_its_trigger_is_not_a_loop,
);

pub const AT_ONCE: bool = false;
const SCHEDULED: bool = true;
const WITH_CHAIN: &str = "SELECT count(*) FROM outbox_message WHERE headers IS NOT NULL";

#[domain_event(version = 1)]
struct Echoed {
    is_scheduled: bool,
    rounds_left: u64,
}

#[idempotent_handler(consumer = "echo", key = "{message_id}")]
async fn echo<DB: Backend>(event: Envelope<Echoed>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let next = Echoed {
        rounds_left: event.rounds_left - 1,
        ..event.event
    };
    match (next.rounds_left, next.is_scheduled) {
        (0, _) => Ok(()),
        (_, AT_ONCE) => uow.raise(next),
        (_, SCHEDULED) => uow.raise_after(next, Duration::ZERO),
    }
}

/// Runs a loop with a threshold of 5, and returns the health after its last round.
pub async fn run<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    is_scheduled: bool,
    rounds: u64,
) -> Health {
    let broker = InProcessBroker::new().confirm_within(Duration::from_secs(3_600));
    let group = Subscription::new("test", [Echoed::NAME]);
    drop(broker.subscribe(group).await.unwrap());
    let echo = consumer(fixture, &broker, &Script::default(), &["echo"]);
    let running = Running::start(echo.with_options(options().loop_threshold(5)));
    let relay = Relay::new(fixture.outbox.clone(), broker)
        .with_options(quick())
        .unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let first = Echoed {
        is_scheduled,
        rounds_left: rounds,
    };
    uow.raise(first).unwrap();
    uow.commit().await.unwrap();
    relay.run_until(running.wait_for_handled(rounds)).await;
    let health = running.consumer.health().get();
    running.stop().await.unwrap();
    health
}

async fn the_health_names_a_loop<DB: TestDatabase>(fixture: Fixture<DB>) {
    let health = run(&fixture, AT_ONCE, 21).await.to_string();
    let chain = "handlers trigger themselves in a loop: Echoed -> echo -> Echoed;";
    assert!(health.contains(chain), "{health}");
    assert_eq!(
        fixture.number(WITH_CHAIN).await,
        4,
        "the first 17 have none"
    );
}

async fn a_handler_that_schedules_its_trigger_is_not_a_loop<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    assert_eq!(run(&fixture, SCHEDULED, 22).await, Health::Healthy);
    assert_eq!(fixture.number(WITH_CHAIN).await, 0);
}
