//! What can't be handled waits in the database, in order, and is tried again from there.

#[cfg(feature = "all-tests")]
mod reasons;
#[cfg(feature = "all-tests")]
mod stored;

use std::time::Duration;

use crate::support::*;
use outbox_runtime::Message;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::health::Health;
use outbox_runtime::inbox::OnUnhandled;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};

on_each_database!(
    #[slow]
    a_poison_message_among_a_thousand_blocks_only_its_lane,
    messages_behind_a_parked_one_follow_in_order,
    a_parked_message_is_retried_after_a_restart,
    a_dead_message_waits_with_all_behind_it_until_it_is_requeued,
    a_stored_cause_is_clean_and_contains_no_payload,
    a_lane_can_continue_without_its_dead_letter,
    each_consumer_parks_separately,
    #[slow]
    two_instances_keep_order_and_have_one_effect_each,
    the_redelivery_of_a_parked_message_has_no_effect,
    #[mysql]
    a_message_that_fails_to_park_is_not_acknowledged,
    a_message_without_a_key_is_dead_and_keeps_its_bytes,
    an_unhandled_event_finds_its_handlers_when_it_is_requeued,
);

/// Its key is in the payload, so a payload that can't be read has none.
#[idempotent_handler(consumer = "ledger.keyed", key = "{event.account}:{sequence}")]
async fn keyed<DB: Backend>(
    _: Envelope<Paid>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), LedgerError> {
    Ok(())
}

/// The handler fails as long as this account does not exist.
const MISSING: &str = "missing";

async fn repair<DB: TestDatabase>(fixture: &Fixture<DB>) {
    fixture
        .run_sql("INSERT INTO accounts VALUES ('missing', 0, 1)")
        .await;
}

async fn acknowledged(subscriber: &MockSubscriber, message: &Message) {
    let answer = subscriber.deliver(message).await.unwrap();
    assert_eq!(answer, DeliveryOutcome::Acknowledged);
}

/// The sequences of an aggregate's attempts, in order.
fn sequences(script: &Script, consumer: &str, aggregate_id: &str) -> Vec<i64> {
    script
        .attempts()
        .into_iter()
        .filter(|attempt| attempt.consumer == consumer && attempt.aggregate_id == aggregate_id)
        .map(|attempt| attempt.sequence)
        .collect()
}

/// Each row as `consumer|sequence|state|attempts`.
async fn rows<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    fixture
        .texts(
            "SELECT consumer || '|' || sequence || '|' || state || '|' || attempts \
             FROM outbox_parked ORDER BY id",
        )
        .await
}

async fn a_poison_message_among_a_thousand_blocks_only_its_lane<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let accounts: Vec<String> = (0..50).map(|n| format!("a{n}")).collect();
    let ids: Vec<&str> = accounts.iter().map(String::as_str).collect();
    open_accounts(&fixture, &ids).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let mut answers = Vec::new();
    for sequence in 1..=20 {
        for account in &ids {
            // The poison has 12 messages of its lane behind it.
            let is_poison = *account == "a7" && sequence == 8;
            let paid = paid(if is_poison { MISSING } else { account }, 1);
            answers.push(subscriber.deliver(&message(&paid, account, sequence)));
        }
    }
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    running.wait_for_handled(987).await;
    assert_eq!(parked(&fixture).await, 13);
    assert_eq!(inbox(&fixture).await, 987);
    repair(&fixture).await;
    running.wait_for_handled(1_000).await;
    assert_eq!(parked(&fixture).await, 0);
    let total = fixture
        .number("SELECT CAST(sum(balance) AS bigint) FROM accounts")
        .await;
    assert_eq!(total, 1_000);
    for account in &ids {
        let sequences = sequences(&script, CREDIT, account);
        assert_eq!(sequences, (1..=20).collect::<Vec<_>>(), "{account}");
    }
}

async fn messages_behind_a_parked_one_follow_in_order<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    acknowledged(&subscriber, &message(&paid(MISSING, 1), "order-1", 1)).await;
    for sequence in 2..=5 {
        acknowledged(&subscriber, &message(&paid("a", 1), "order-1", sequence)).await;
    }
    acknowledged(&subscriber, &message(&paid("a", 1), "order-2", 1)).await;
    running.wait_for_handled(1).await;
    assert_eq!(parked(&fixture).await, 5);
    assert!(sequences(&script, CREDIT, "order-1").is_empty());
    let states = fixture
        .texts("SELECT state FROM outbox_parked ORDER BY id")
        .await;
    assert_eq!(
        states,
        ["retrying", "waiting", "waiting", "waiting", "waiting"]
    );
    repair(&fixture).await;
    running.wait_for_handled(6).await;
    assert_eq!(sequences(&script, CREDIT, "order-1"), [1, 2, 3, 4, 5]);
    // Once the lane is removed, new messages are handled directly again.
    eventually!(
        fixture
            .number("SELECT count(*) FROM outbox_parked_lane")
            .await
            == 0
    );
    let parked_before = running.consumer.counts().parked;
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 6)).await;
    running.wait_for_handled(7).await;
    assert_eq!(running.consumer.counts().parked, parked_before);
}

async fn a_parked_message_is_retried_after_a_restart<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    acknowledged(&subscriber, &message(&paid(MISSING, 1), "order-1", 1)).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 2)).await;
    running.stop().await.unwrap();
    repair(&fixture).await;
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    running.wait_for_handled(2).await;
    assert_eq!(sequences(&script, CREDIT, "order-1"), [1, 2]);
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(balance(&fixture, MISSING).await, 1);
}

async fn a_dead_message_waits_with_all_behind_it_until_it_is_requeued<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().retry(RetryPolicy::new().max_attempts(2)));
    let running = Running::start(consumer);
    acknowledged(&subscriber, &message(&paid(MISSING, 1), "order-1", 1)).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 2)).await;
    let health = running.consumer.health();
    let degraded = health.wait_for(|health| !health.is_healthy()).await;
    assert!(degraded.to_string().contains("1 dead letter"), "{degraded}");
    assert!(
        degraded.to_string().contains("does not exist"),
        "{degraded}"
    );
    let expected = ["ledger.credit|1|dead|2", "ledger.credit|2|waiting|0"];
    assert_eq!(rows(&fixture).await, expected);
    let causes = fixture
        .texts("SELECT attempt || ': ' || cause FROM outbox_parked_attempt ORDER BY id")
        .await;
    assert_eq!(causes.len(), 2);
    assert!(causes[0].starts_with("1: ") && causes[1].starts_with("2: "));
    assert!(causes[1].contains("Account missing"), "{causes:?}");

    // Requeued too early it is dead again, and then it is not.
    fixture.requeue(ParkedFilter::new()).await;
    eventually!(running.consumer.counts().dead == 2);
    assert_eq!(rows(&fixture).await, expected);
    repair(&fixture).await;
    fixture.requeue(ParkedFilter::new()).await;
    running.wait_for_handled(2).await;
    assert_eq!(sequences(&script, CREDIT, "order-1"), [1, 2]);
    assert_eq!(parked(&fixture).await, 0);
    let left = fixture
        .number("SELECT count(*) FROM outbox_parked_attempt")
        .await;
    assert_eq!(left, 0);
    assert!(health.wait_for(Health::is_healthy).await.is_healthy());
}

async fn a_stored_cause_is_clean_and_contains_no_payload<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let message = message(&paid("a", 4_711_081_547_110), "order-1", 1);
    let said = format!(
        "no\r\n room\u{1b}[31m for {} at https://me:s3cret@bank/x",
        message.payload
    );
    script.set(CREDIT, [Behaviour::FailSaying(said)]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    acknowledged(&subscriber, &message).await;
    eventually!(running.consumer.counts().dead == 1);
    let causes = fixture
        .texts(
            "SELECT cause FROM outbox_parked_attempt UNION ALL SELECT last_cause FROM outbox_parked",
        )
        .await;
    assert_eq!(causes, ["no room[31m for (payload) at https://bank"; 2]);
    let health = running.consumer.health();
    let degraded = health.wait_for(|health| !health.is_healthy()).await;
    let degraded = degraded.to_string();
    assert!(degraded.contains("(payload)"), "{degraded}");
    assert!(!degraded.contains("4711081547110"), "{degraded}");
}

async fn a_lane_can_continue_without_its_dead_letter<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let policy = RetryPolicy::new().max_attempts(2).on_dead(OnDead::Continue);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().retry_of(CREDIT, policy));
    let running = Running::start(consumer);
    acknowledged(&subscriber, &message(&paid(MISSING, 1), "order-1", 1)).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 2)).await;
    running.wait_for_handled(1).await;
    eventually!(running.consumer.counts().dead == 1);
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 3)).await;
    running.wait_for_handled(2).await;
    assert_eq!(rows(&fixture).await, ["ledger.credit|1|dead|2"]);
    repair(&fixture).await;
    fixture.requeue(ParkedFilter::new()).await;
    running.wait_for_handled(3).await;
    assert_eq!(sequences(&script, CREDIT, "order-1"), [2, 3, 1]);
}

async fn each_consumer_parks_separately<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    script.set(BONUS, [Behaviour::Fail(FailureKind::Permanent)]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]));
    for sequence in 1..=3 {
        acknowledged(&subscriber, &message(&paid("a", 100), "order-1", sequence)).await;
    }
    assert_eq!(sequences(&script, CREDIT, "order-1"), [1, 2, 3]);
    assert_eq!(sequences(&script, BONUS, "order-1"), [1]);
    assert_eq!(balance(&fixture, "a").await, 300);
    assert_eq!(
        rows(&fixture).await,
        [
            "ledger.bonus|1|dead|1",
            "ledger.bonus|2|waiting|0",
            "ledger.bonus|3|waiting|0"
        ]
    );
    fixture.requeue(ParkedFilter::new()).await;
    running.wait_for_handled(6).await;
    assert_eq!(sequences(&script, BONUS, "order-1"), [1, 1, 2, 3]);
    assert_eq!(balance(&fixture, "a").await, 303);
}

async fn two_instances_keep_order_and_have_one_effect_each<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let accounts: Vec<String> = (0..10).map(|n| format!("a{n}")).collect();
    let ids: Vec<&str> = accounts.iter().map(String::as_str).collect();
    open_accounts(&fixture, &ids).await;
    let script = Script::default();
    let postmen = [MockSubscriber::new(), MockSubscriber::new()];
    let running = postmen
        .each_ref()
        .map(|subscriber| Running::start(consumer(&fixture, subscriber, &script, &[CREDIT])));
    // A broker that keeps order per key hands out the next message of a key after the one before is
    // acknowledged, to whichever member.
    let lanes = accounts.iter().cloned().map(|account| {
        let postmen = postmen.clone();
        tokio::spawn(async move {
            for sequence in 1..=20_i64 {
                let is_poison = sequence % 7 == 3;
                let paid = paid(if is_poison { MISSING } else { &account }, 1);
                let subscriber = &postmen[usize::from(sequence % 2 == 0)];
                acknowledged(subscriber, &message(&paid, &account, sequence)).await;
            }
        })
    });
    for lane in lanes.collect::<Vec<_>>() {
        lane.await.unwrap();
    }
    repair(&fixture).await;
    let handled = || -> u64 {
        let counts = running.iter().map(|running| running.consumer.counts());
        counts.map(|counts| counts.handled).sum()
    };
    eventually!(handled() >= 200);
    assert_eq!(handled(), 200);
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(inbox(&fixture).await, 200);
    let total = fixture
        .number("SELECT CAST(sum(balance) AS bigint) FROM accounts")
        .await;
    assert_eq!(total, 200);
    for account in &ids {
        // A version conflict of two poisons on one account repeats an attempt, in its place.
        let mut sequences = sequences(&script, CREDIT, account);
        sequences.dedup();
        assert_eq!(sequences, (1..=20).collect::<Vec<_>>(), "{account}");
    }
}

async fn the_redelivery_of_a_parked_message_has_no_effect<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let dying = consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(manual_retries());
    let message = message(&paid(MISSING, 1), "order-1", 1);
    let _unheard = subscriber.deliver(&message);
    // The process ends as soon as the row exists, with or without an acknowledgement.
    tokio::select! {
        _ = dying.run_until(std::future::pending()) => panic!("it ended"),
        () = async { while parked(&fixture).await == 0 {} } => {}
    }
    drop(dying);
    let running = Running::start(
        consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(manual_retries()),
    );
    acknowledged(&subscriber, &message).await;
    acknowledged(&subscriber, &message).await;
    assert_eq!(rows(&fixture).await, ["ledger.credit|1|retrying|1"]);
    assert_eq!(running.consumer.counts().duplicates, 2);
    repair(&fixture).await;
    fixture.make_due().await;
    running.wait_for_handled(1).await;
    acknowledged(&subscriber, &message).await;
    assert_eq!(running.consumer.counts().duplicates, 3);
    assert_eq!(balance(&fixture, MISSING).await, 1);
    assert_eq!(parked(&fixture).await, 0);
}

/// Looks often, and tries again only when a test says so.
fn manual_retries() -> outbox_runtime::inbox::ConsumerOptions {
    let hour = Duration::from_secs(3_600);
    let backoff = outbox_runtime::backoff::Backoff::new(hour * 1_000, hour * 1_000);
    options().retry(RetryPolicy::new().backoff(backoff))
}

async fn a_message_that_fails_to_park_is_not_acknowledged<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    fixture
        .run_sql("ALTER TABLE outbox_parked_attempt RENAME TO hidden")
        .await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let mut answer = subscriber.deliver(&message(&paid(MISSING, 1), "order-1", 1));
    eventually!(running.consumer.counts().failed_attempts >= 3);
    assert!(answer.try_recv().is_err(), "it was answered");
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_parked_message")
            .await,
        0
    );
    let health = running.consumer.health().get().to_string();
    assert!(
        health.contains("can neither be handled nor parked"),
        "{health}"
    );
    // Others go on.
    acknowledged(&subscriber, &message(&paid("a", 1), "order-2", 1)).await;
    fixture
        .run_sql("ALTER TABLE hidden RENAME TO outbox_parked_attempt")
        .await;
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    repair(&fixture).await;
    running.wait_for_handled(2).await;
    assert_eq!(balance(&fixture, MISSING).await, 1);
}

async fn a_message_without_a_key_is_dead_and_keeps_its_bytes<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &["ledger.keyed"]));
    let mut broken = message(&paid("a", 1), "order-1", 1);
    broken.payload = "{ \"account\" :  'no JSON'".to_owned();
    acknowledged(&subscriber, &broken).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 2)).await;
    assert_eq!(
        rows(&fixture).await,
        ["ledger.keyed|1|dead|1", "ledger.keyed|2|waiting|0"]
    );
    let kept = fixture
        .texts("SELECT payload FROM outbox_parked WHERE idempotency_key IS NULL")
        .await;
    assert_eq!(kept, [broken.payload]);
    assert_eq!(running.consumer.counts().handled, 0);
}

async fn an_unhandled_event_finds_its_handlers_when_it_is_requeued<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let mut unknown = message(&paid("a", 100), "order-1", 1);
    unknown.metadata.event_type = "money.burnt".to_owned();
    let park = || options().on_unhandled(OnUnhandled::Park);
    let first = consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(park());
    let running = Running::start(first);
    acknowledged(&subscriber, &unknown).await;
    acknowledged(&subscriber, &unknown).await;
    assert_eq!(rows(&fixture).await, ["|1|dead|1"]);
    // Nobody takes it yet: it is dead again.
    fixture.requeue(ParkedFilter::new().consumer("")).await;
    eventually!(running.consumer.counts().dead == 2);
    running.stop().await.unwrap();
    // A program that calls the event by its new name.
    fixture
        .run_sql("UPDATE outbox_parked_message SET event_type = 'money.paid'")
        .await;
    let both = consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]).with_options(park());
    let running = Running::start(both);
    fixture.requeue(ParkedFilter::new().consumer("")).await;
    running.wait_for_handled(2).await;
    assert_eq!(balance(&fixture, "a").await, 101);
    assert_eq!(parked(&fixture).await, 0);
}

#[cfg(feature = "postgres")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_message_that_succeeds_costs_no_round_trip_for_parking() {
    let fixture = outbox_tests::postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let trips = outbox_tests::RoundTrips::count(&fixture).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let mut states = outbox_runtime::inbox::States::default();
    states.insert(script.clone());
    let outbox = Outbox::builder("test", trips.pool.clone())
        .notify(false)
        .build()
        .unwrap();
    let consumer = outbox_runtime::inbox::Consumer::new(outbox, subscriber.clone())
        .with_states(states)
        .with_options(outbox_tests::without_periodic_statements(options()))
        .select_consumers(|name| name == CREDIT);
    let running = Running::start(consumer);
    let count = 200;
    for sequence in 1..=count {
        acknowledged(&subscriber, &message(&paid("a", 1), "order-1", sequence)).await;
    }
    running.stop().await.unwrap();
    // BEGIN, claim, load, the write with its event, COMMIT; and a few to prepare the statements,
    // to register the handlers and to look for parked messages at the start. One more for each message
    // would be twice over the limit.
    let trips = trips.take();
    let least = 5 * u64::try_from(count).unwrap();
    assert!((least..least + 100).contains(&trips), "{trips}");
    assert_eq!(balance(&fixture, "a").await, count);
}
