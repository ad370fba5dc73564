//! What a consumer does with what it can't handle, and when it stops.

use std::sync::Arc;
use std::time::Duration;

use crate::support::*;
use outbox_runtime::Message;
use outbox_runtime::dead_letters::{Note, ParkedFilter, Refusal};
use outbox_runtime::health::Health;
use outbox_runtime::inbox::{ConsumerError, OnUnhandled};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};
use tokio::sync::Semaphore;

on_each_database!(
    an_event_without_a_handler_is_acknowledged_and_counted,
    an_event_without_a_handler_can_be_parked,
    a_malformed_message_is_kept_whatever_its_reason_contains,
    an_invalid_message_reaches_no_handler_after_a_requeue,
    an_unknown_version_waits_for_a_program,
    an_undecodable_payload_is_a_permanent_failure,
    a_stopping_consumer_finishes_its_work_and_releases_the_rest,
    a_handler_that_outlives_the_deadline_is_cancelled_and_leaves_nothing,
    #[mysql]
    a_dropped_consumer_leaves_nothing,
    a_broker_that_is_down_is_waited_for,
    an_unresponsive_broker_blocks_nothing,
    handlers_run_concurrently_up_to_the_limit,
);

fn unknown() -> Message {
    let mut message = message(&paid("a", 100), "order-1", 1);
    message.metadata.event_type = "money.burnt".to_owned();
    message
}

fn too_new() -> Message {
    let mut message = message(&paid("a", 100), "order-1", 1);
    message.metadata.schema_version = 2;
    message
}

async fn an_event_without_a_handler_is_acknowledged_and_counted<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let answer = subscriber.deliver(&unknown()).await.unwrap();
    assert_eq!(answer, DeliveryOutcome::Acknowledged);
    assert_eq!(running.consumer.counts().unhandled, 1);
    assert!(running.consumer.health().get().is_healthy());
}

async fn an_event_without_a_handler_can_be_parked<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().on_unhandled(OnUnhandled::Park));
    let running = Running::start(consumer);
    let answer = subscriber.deliver(&unknown());
    let health = running.consumer.health();
    let health = health.wait_for(|health| !health.is_healthy()).await;
    assert!(health.to_string().contains("money.burnt"), "{health}");
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert!(running.stop().await.is_ok());
    let kept = fixture
        .texts("SELECT consumer || '|' || state || '|' || payload FROM outbox_parked")
        .await;
    assert_eq!(kept, [format!("|dead|{}", unknown().payload)]);
}

/// The reason comes from outside, so it may hold what a database does not take, or the content.
async fn a_malformed_message_is_kept_whatever_its_reason_contains<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let batching =
        consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(options().batch_all(8));
    let running = Running::start(batching);
    let mut none = message(&paid("a", 100), "order-1", 1);
    none.metadata.aggregate = None;
    let reason = format!("a NUL \0, a tab \t and the content {}", none.payload);
    let answer = subscriber.deliver_malformed(&none, &reason);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    // It is redelivered, and so is a valid one.
    let answer = subscriber.deliver_malformed(&none, &reason);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 2));
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert!(running.stop().await.is_ok());
    let kept = fixture
        .texts("SELECT consumer || '|' || state || '|' || payload FROM outbox_parked")
        .await;
    assert_eq!(kept, [format!("|dead|{}", none.payload)]);
    let cause = fixture.texts("SELECT last_cause FROM outbox_parked").await;
    assert!(!cause[0].contains(&none.payload), "{cause:?}");
    assert!(cause[0].contains("a NUL"), "{cause:?}");
    assert_eq!(balance(&fixture, "a").await, 100);
}

async fn an_invalid_message_reaches_no_handler_after_a_requeue<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let start = || Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let running = start();
    let mut invalid = message(&paid("a", 100), "order-1", 1);
    invalid.metadata.aggregate = None;
    let headers = &mut invalid.metadata.headers;
    headers.insert("outbox-position".to_owned(), "1".to_owned());
    let answer = subscriber.deliver_malformed(&invalid, "the time is not valid");
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.stop().await.unwrap();
    let refusal = async || {
        let note = Note::new("ada", "try").unwrap();
        let run = fixture
            .outbox
            .dead_letters()
            .requeue(ParkedFilter::new(), note);
        run.finish().await.unwrap().refusals[0].first
    };
    assert_eq!(refusal().await, Refusal::Invalid);

    // This is the requeue of an older release.
    let requeue = "UPDATE outbox_parked_lane SET waits_for = 'retry', attempts = 0, failing_since = NULL, \
                   next_attempt_at = (SELECT parked_at FROM outbox_parked_message)";
    fixture.run_sql(requeue).await;
    let running = start();
    let open = "SELECT count(*) FROM outbox_parked WHERE state <> 'dead'";
    eventually!(fixture.number(open).await == 0);
    running.stop().await.unwrap();
    assert_eq!(balance(&fixture, "a").await, 0);
    assert_eq!(refusal().await, Refusal::Invalid);
}

async fn an_unknown_version_waits_for_a_program<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]));
    let answer = subscriber.deliver(&too_new()).await.unwrap();
    assert_eq!(answer, DeliveryOutcome::Acknowledged);
    assert_eq!(running.consumer.counts().unreadable, 2);
    let health = running.consumer.health();
    // The program may be about to start, so the health names the event only after a minute.
    assert!(health.get().is_healthy());
    fixture.age_parked(Duration::from_secs(61)).await;
    let both = |health: &Health| {
        let text = health.to_string();
        [CREDIT, BONUS]
            .iter()
            .all(|consumer| text.contains(consumer))
    };
    let health = health.wait_for(both).await;
    let reason = "money.paid v2 waits for a program that reads it";
    assert!(health.to_string().contains(reason), "{health}");
    let health = running.consumer.health();
    assert!(running.stop().await.is_ok());
    assert!(health.get().is_healthy());
    let kept = fixture
        .texts(
            "SELECT consumer || '|' || state || '|' || payload FROM outbox_parked ORDER BY consumer",
        )
        .await;
    let payload = too_new().payload;
    assert_eq!(
        kept,
        [BONUS, CREDIT].map(|consumer| format!("{consumer}|waiting|{payload}"))
    );
}

async fn an_undecodable_payload_is_a_permanent_failure<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let mut message = message(&paid("a", 100), "order-1", 1);
    message.payload = r#"{"account":"secret-account"}"#.to_owned();
    let answer = subscriber.deliver(&message);
    let health = running.consumer.health();
    let health = health.wait_for(|health| !health.is_healthy()).await;
    assert!(health.to_string().contains("money.paid v1"), "{health}");
    assert!(!health.to_string().contains("secret-account"), "{health}");
    assert!(running.stop().await.is_ok());
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert_eq!(inbox(&fixture).await, 0);
    let kept = fixture
        .texts("SELECT state || '|' || payload || '|' || last_cause FROM outbox_parked")
        .await
        .concat();
    let (_, cause) = kept
        .strip_prefix("dead|")
        .unwrap()
        .split_once("}|")
        .unwrap();
    assert!(!cause.contains("secret-account"), "{cause}");
}

async fn a_stopping_consumer_finishes_its_work_and_releases_the_rest<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let gate = Arc::new(Semaphore::new(0));
    script.set(CREDIT, [Behaviour::WaitFor(Arc::clone(&gate))]);
    let consumer =
        consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(options().concurrency(1));
    let running = Running::start(consumer);
    let in_work = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    let behind_it = subscriber.deliver(&message(&paid("a", 100), "order-1", 2));
    script.wait_for_attempts(1).await;
    // A waiting message is released as soon as the consumer stops, which shows when that happens.
    let without_a_turn = subscriber.deliver(&message(&paid("a", 100), "order-2", 1));
    subscriber.wait_until_received().await;
    let stopping = tokio::spawn(running.stop());
    assert_eq!(without_a_turn.await.unwrap(), DeliveryOutcome::Dropped);
    gate.add_permits(1);
    assert!(stopping.await.unwrap().is_ok());
    assert_eq!(in_work.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert_eq!(behind_it.await.unwrap(), DeliveryOutcome::Dropped);
    assert_eq!(balance(&fixture, "a").await, 100);
}

async fn a_handler_that_outlives_the_deadline_is_cancelled_and_leaves_nothing<DB>(
    fixture: Fixture<DB>,
) where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    script.set(CREDIT, [Behaviour::WaitFor(Arc::new(Semaphore::new(0)))]);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().shutdown_deadline(Duration::from_millis(50)));
    let running = Running::start(consumer);
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    script.wait_for_attempts(1).await;
    let Err(ConsumerError::Deadline { unfinished, .. }) = running.stop().await else {
        panic!("it stopped in time");
    };
    assert_eq!(unfinished, 1);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Dropped);
    assert_eq!(balance(&fixture, "a").await, 0);
    assert_eq!(inbox(&fixture).await, 0);
    assert_eq!(fixture.events().await, 0);
}

async fn a_dropped_consumer_leaves_nothing<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    script.set(CREDIT, [Behaviour::WaitFor(Arc::new(Semaphore::new(0)))]);
    let first = consumer(&fixture, &subscriber, &script, &[CREDIT]);
    let message = message(&paid("a", 100), "order-1", 1);
    let answer = subscriber.deliver(&message);
    tokio::select! {
        _ = first.run_until(std::future::pending()) => panic!("it ended"),
        () = script.wait_for_attempts(1) => {}
    }
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Dropped);
    assert_eq!(balance(&fixture, "a").await, 0);

    let _second = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let answer = subscriber.deliver(&message).await.unwrap();
    assert_eq!(answer, DeliveryOutcome::Acknowledged);
    assert_eq!(balance(&fixture, "a").await, 100);
}

async fn an_unresponsive_broker_blocks_nothing<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    subscriber.set_unresponsive(true);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().broker_timeout(Duration::from_millis(50)));
    let running = Running::start(consumer);
    let health = running.consumer.health();
    let degraded = health.wait_for(|health| !health.is_healthy()).await;
    assert!(
        degraded.to_string().contains("did not answer"),
        "{degraded}"
    );
    subscriber.set_unresponsive(false);
    health.wait_for(|health| health.is_healthy()).await;
    // An acknowledgement that is never answered does not hold up what comes behind.
    let first = message(&paid("a", 1), "order-1", 1);
    subscriber.set_unresponsive(true);
    let answer = subscriber.deliver(&first);
    subscriber.deliver(&message(&paid("a", 1), "order-1", 2));
    running.wait_for_handled(2).await;
    assert_eq!(answer.await, Ok(DeliveryOutcome::Dropped));
    subscriber.set_unresponsive(false);
    assert_eq!(
        subscriber.deliver(&first).await,
        Ok(DeliveryOutcome::Acknowledged)
    );
    assert_eq!(balance(&fixture, "a").await, 2);
}

async fn a_broker_that_is_down_is_waited_for<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    subscriber.set_down(true);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    eventually!(subscriber.rejected_subscriptions() >= 3);
    let health = running.consumer.health();
    assert!(health.get().to_string().contains("connection refused"));
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    subscriber.set_down(false);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    health.wait_for(|health| health.is_healthy()).await;
}

async fn handlers_run_concurrently_up_to_the_limit<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a", "b", "c"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let gate = Arc::new(Semaphore::new(0));
    script.set(CREDIT, vec![Behaviour::WaitFor(Arc::clone(&gate)); 3]);
    let consumer =
        consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(options().concurrency(2));
    let _running = Running::start(consumer);
    let answers = ["a", "b", "c"].map(|id| subscriber.deliver(&message(&paid(id, 1), id, 1)));
    // One writer at a time is all that SQLite has; PostgreSQL has as many as the limit allows.
    let at_once = if DB::NAME == "SQLite" { 1 } else { 2 };
    script.wait_for_attempts(at_once).await;
    for _ in 0..50 {
        tokio::task::yield_now().await;
    }
    assert_eq!(script.attempts().len(), at_once);
    gate.add_permits(3);
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
}
