//! However many consumers hang, a healthy one continues.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{DeliveryOutcome, MockSubscriber, message};
use tokio::sync::Semaphore;

use crate::support::{Running, acknowledged, inbox, options, parked};

/// Handlers wait until it is closed.
#[derive(Clone)]
struct Dependency {
    gate: Arc<Semaphore>,
    waiting: Arc<AtomicUsize>,
}

macro_rules! hanging {
    ($name:ident, $event:ident, $consumer:literal) => {
        #[domain_event(version = 1)]
        struct $event {}

        #[idempotent_handler(consumer = $consumer, key = "{message_id}")]
        async fn $name<DB: Backend>(
            _: Envelope<$event>,
            _: &mut UnitOfWork<'_, DB>,
            State(dependency): State<Dependency>,
        ) -> Result<()> {
            dependency.waiting.fetch_add(1, Ordering::SeqCst);
            let _ = dependency.gate.acquire().await;
            Ok(())
        }
    };
}

hanging!(fax, FaxWanted, "hanging.fax");
hanging!(sms, SmsWanted, "hanging.sms");
hanging!(push, PushWanted, "hanging.push");

#[domain_event(version = 1)]
struct SumWanted {}

#[idempotent_handler(consumer = "hanging.none", key = "{message_id}")]
async fn sum<DB: Backend>(_: Envelope<SumWanted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

fn twenty<E: DomainEvent>(event: &E) -> Vec<Message> {
    let of_aggregate = |n| message(event, &format!("{}-{n}", E::NAME), 1);
    (0..20).map(of_aggregate).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn three_consumers_that_hang_do_not_stop_another_one_on_postgres() {
    a_healthy_consumer_continues(options()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn three_consumers_that_hang_in_batches_do_not_stop_another_one_on_postgres() {
    a_healthy_consumer_continues(options().batch_all(8)).await;
}

async fn a_healthy_consumer_continues(options: ConsumerOptions) {
    let fixture = outbox_tests::postgres().await;
    let subscriber = MockSubscriber::new();
    let dependency = Dependency {
        gate: Arc::new(Semaphore::new(0)),
        waiting: Arc::default(),
    };
    let mut states = States::default();
    let mut timers = Timers::STOPPED;
    states.insert(dependency.clone());
    timers.stalled_after = Duration::from_millis(100);
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(options.concurrency(4).prefetch(16).timers(timers))
        .select_consumers(|name| name.starts_with("hanging."));
    let running = Running::start(consumer);
    let mut outcomes = Vec::new();
    for (messages, hanging) in [
        (twenty(&FaxWanted {}), 3),
        (twenty(&SmsWanted {}), 4),
        (twenty(&PushWanted {}), 5),
    ] {
        outcomes.extend(messages.iter().map(|one| subscriber.deliver(one)));
        eventually!(dependency.waiting.load(Ordering::SeqCst) >= hanging);
    }
    for message in &twenty(&SumWanted {}) {
        acknowledged(&subscriber, message).await;
    }
    running.wait_for_handled(20).await;

    dependency.gate.close();
    for outcome in outcomes {
        assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    running.wait_for_handled(80).await;
    running.stop().await.unwrap();
    assert_eq!((inbox(&fixture).await, parked(&fixture).await), (80, 0));
}
