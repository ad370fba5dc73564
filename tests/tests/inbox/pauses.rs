//! An operator pauses and resumes a consumer. `sagas/pauses.rs` has the sagas.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::inspect::ConsumerStatus;
use outbox_runtime::operations::OperationError;
use outbox_runtime::operations::{Mode, PauseReport};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message, on_each_database};
use tokio::sync::Semaphore;

use crate::support::{
    BONUS, Behaviour, CREDIT, Running, Script, acknowledged, balance, consumer, open_accounts,
    options, paid, parked,
};

mod slow;

on_each_database!(
    #[mysql]
    messages_wait_in_order_while_other_consumers_continue,
    #[mysql]
    a_requeued_message_waits_and_the_paused_time_is_not_its_age,
    #[ci(all)]
    a_running_call_delays_the_confirmation_and_no_other_one_starts,
    #[mysql]
    a_paused_consumer_ends_only_by_an_operator,
);

pub fn apply() -> Mode {
    Mode::Apply(Note::new("ada", "wrong prices").unwrap())
}

pub async fn pause<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str) -> PauseReport {
    let mut report;
    eventually!({
        let paused = fixture.outbox.pause_consumer(consumer, apply()).await;
        report = paused.unwrap();
        report.paused.as_ref().unwrap().is_confirmed()
    });
    report
}

pub async fn resume<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str) -> PauseReport {
    let resumed = fixture.outbox.resume_consumer(consumer, apply()).await;
    resumed.unwrap()
}

async fn status<DB: TestDatabase>(fixture: &Fixture<DB>, name: &str) -> ConsumerStatus {
    let mut all = fixture.outbox.status().await.unwrap().consumers.into_iter();
    all.find(|one| one.name == name).unwrap()
}

/// Moves the times of a column into the past.
async fn age<DB: TestDatabase>(fixture: &Fixture<DB>, table: &str, column: &str, hours: i64) {
    let time = match DB::NAME {
        "SQLite" => format!("{hours} * 3600000"),
        _ => format!("interval '{hours} hours'"),
    };
    let sql = format!("UPDATE {table} SET {column} = {column} - {time}");
    fixture.run_sql(&sql).await;
}

fn payment(account: &str, sequence: i64) -> Message {
    message(&paid(account, 100), account, sequence)
}

fn sequences(script: &Script, consumer: &str, account: &str) -> Vec<i64> {
    let attempts = script.attempts().into_iter();
    let own = attempts.filter(|one| one.consumer == consumer && one.aggregate_id == account);
    let mut sequences = Vec::from_iter(own.map(|one| one.sequence));
    // An attempt is repeated after a version conflict with the other consumer.
    sequences.dedup();
    sequences
}

async fn messages_wait_in_order_while_other_consumers_continue<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let accounts = ["a", "b", "c"];
    let script = Script::default();
    open_accounts(&fixture, &accounts).await;
    let start = |batch| {
        let subscriber = MockSubscriber::new();
        let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]);
        let running = Running::start(consumer.with_options(options().batch_all(batch)));
        (subscriber, running)
    };
    let deliver = async |subscriber: &MockSubscriber, sequence| {
        let messages = accounts.map(|account| payment(account, sequence));
        let deliveries = messages.iter().map(|one| acknowledged(subscriber, one));
        futures_util::future::join_all(deliveries).await;
        messages
    };
    let ((first, one), (second, two)) = (start(1), start(8));
    deliver(&first, 1).await;
    let handled = deliver(&second, 2).await;

    let dry_run = fixture.outbox.pause_consumer(CREDIT, Mode::DryRun).await;
    assert!(dry_run.unwrap().changed && status(&fixture, CREDIT).await.paused.is_none());
    assert_eq!(pause(&fixture, CREDIT).await.instances, 2);
    let waiting = deliver(&first, 3).await;
    deliver(&second, 4).await;
    // The third instance starts during the pause.
    one.stop().await.unwrap();
    let (third, three) = start(1);
    deliver(&third, 5).await;
    for duplicate in handled.iter().chain(&waiting) {
        acknowledged(&third, duplicate).await;
    }
    for account in accounts {
        assert_eq!(sequences(&script, CREDIT, account), [1, 2]);
        assert_eq!(balance(&fixture, account).await, 205);
    }

    // Messages that wait for long are no further problem.
    fixture.make_due().await;
    let status = fixture.outbox.status().await.unwrap();
    let findings = status.findings(Duration::MAX);
    let codes = Vec::from_iter(findings.iter().map(|one| one.code.as_str()));
    assert_eq!(codes, ["no_relay", "consumer_paused"]);
    for health in [two.consumer.health(), three.consumer.health()] {
        let text = health.get().to_string();
        assert!(text.contains("paused the consumer ledger.credit"), "{text}");
        assert!(text.ends_with("ada: wrong prices"), "{text}");
        assert!(health.liveness().is_alive());
    }

    assert!(resume(&fixture, CREDIT).await.changed);
    deliver(&second, 6).await;
    eventually!(parked(&fixture).await == 0);
    for account in accounts {
        assert_eq!(sequences(&script, CREDIT, account), [1, 2, 3, 4, 5, 6]);
        assert_eq!(balance(&fixture, account).await, 606);
    }
    eventually!(three.consumer.health().get().is_healthy());
    assert!(!resume(&fixture, CREDIT).await.changed);
    let notes = "SELECT action FROM outbox_operator_note ORDER BY id";
    let notes = fixture.texts(notes).await;
    assert_eq!(notes, ["pause_consumer", "resume_consumer"]);
}

async fn a_requeued_message_waits_and_the_paused_time_is_not_its_age<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    open_accounts(&fixture, &["dead", "failing"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let failures = [FailureKind::Permanent, FailureKind::Transient];
    script.set(CREDIT, failures.map(Behaviour::Fail));
    let hour = Duration::from_secs(3600);
    let policy = RetryPolicy::new().backoff(outbox_runtime::backoff::Backoff::new(hour, hour));
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
    let running = Running::start(consumer.with_options(options().retry(policy)));
    for account in ["dead", "failing"] {
        acknowledged(&subscriber, &payment(account, 1)).await;
    }
    // The dead letter does not wait for the end of the pause.
    assert_eq!(pause(&fixture, CREDIT).await.waiting, 1);
    let dead = ParkedFilter::new().aggregate_id("dead");
    assert_eq!(fixture.requeue(dead).await, 1);
    // The message had failed for 2 hours when a pause of 48 hours began.
    age(&fixture, "outbox_parked_lane", "failing_since", 50).await;
    age(&fixture, "inbox_consumer", "registered_at", 48).await;
    fixture.make_due().await;
    // Gives the retries time to start. On a slow machine, the test only proves less.
    tokio::time::sleep(Duration::from_millis(300)).await;
    assert_eq!(script.attempts().len(), 2);

    script.set(CREDIT, [FailureKind::Transient; 2].map(Behaviour::Fail));
    resume(&fixture, CREDIT).await;
    let attempts = "SELECT count(*) FROM outbox_parked_attempt";
    fixture.wait_for(attempts, 4).await;
    let counts = status(&fixture, CREDIT).await.parked;
    assert_eq!((counts.dead, counts.retrying), (0, 2));

    // The 2 hours still count.
    age(&fixture, "outbox_parked_lane", "failing_since", 23).await;
    script.set(CREDIT, [FailureKind::Transient; 2].map(Behaviour::Fail));
    fixture.make_due().await;
    fixture.wait_for(attempts, 6).await;
    let dead = "SELECT aggregate_id FROM outbox_parked WHERE state = 'dead'";
    assert_eq!(fixture.texts(dead).await, ["failing"]);
    running.stop().await.unwrap();
}

#[domain_event(version = 1)]
struct ParcelPacked {}

#[derive(Clone)]
struct Carrier {
    calls: Arc<AtomicUsize>,
    answers: Arc<Semaphore>,
}

#[external_call(name = "pauses.book", on_unknown = operator, timeout = "1h", concurrency = 1)]
async fn book(_: &ParcelPacked, _: &Call, State(carrier): State<Carrier>) -> Result<(), CallError> {
    carrier.calls.fetch_add(1, Ordering::SeqCst);
    carrier.answers.acquire().await.unwrap().forget();
    Ok(())
}

#[idempotent_handler(consumer = "pauses.ship", key = "{message_id}", after = book)]
async fn ship<DB: Backend>(_: Envelope<ParcelPacked>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn a_running_call_delays_the_confirmation_and_no_other_one_starts<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    const SHIP: &str = "pauses.ship";
    let carrier = Carrier {
        calls: Arc::default(),
        answers: Arc::new(Semaphore::new(0)),
    };
    let subscriber = MockSubscriber::new();
    let mut states = States::default();
    states.insert(carrier.clone());
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(options())
        .select_consumers(|name| name == SHIP);
    let running = Running::start(consumer);
    for parcel in ["a", "b", "c"] {
        acknowledged(&subscriber, &message(&ParcelPacked {}, parcel, 1)).await;
    }
    eventually!(carrier.calls.load(Ordering::SeqCst) == 1);
    let finish_call = async {
        let followed = "SELECT count(*) FROM outbox_lease JOIN inbox_group USING (consumer_list) WHERE consumer_list > 1";
        fixture.wait_for(followed, 1).await;
        let unconfirmed = status(&fixture, SHIP).await.paused.unwrap().unconfirmed;
        assert_eq!(unconfirmed.len(), 1);
        carrier.answers.add_permits(3);
    };
    tokio::join!(pause(&fixture, SHIP), finish_call);
    let states = fixture.texts("SELECT state FROM inbox_call").await;
    assert_eq!(states, ["answered"]);
    tokio::time::sleep(Duration::from_millis(300)).await;
    assert_eq!(carrier.calls.load(Ordering::SeqCst), 1);
    assert_eq!(running.consumer.counts().handled, 0);

    resume(&fixture, SHIP).await;
    running.wait_for_handled(3).await;
    assert_eq!(carrier.calls.load(Ordering::SeqCst), 3);
}

/// Registers the consumers, and leaves no instance.
async fn register<DB: TestDatabase>(fixture: &Fixture<DB>, consumers: &'static [&'static str]) {
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(fixture, &subscriber, &script, consumers));
    fixture
        .wait_for("SELECT count(*) FROM outbox_lease", 1)
        .await;
    running.stop().await.unwrap();
}

async fn a_paused_consumer_ends_only_by_an_operator<DB: TestDatabase>(fixture: Fixture<DB>) {
    open_accounts(&fixture, &["a"]).await;
    register(&fixture, &[CREDIT, BONUS]).await;
    pause(&fixture, CREDIT).await;
    age(&fixture, "inbox_consumer", "seen_at", 8 * 24).await;
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    let week = Duration::from_secs(7 * 24 * 3600);
    let ended = store.end_handlers(&mut *connection, None, week).await;
    assert!(ended.unwrap());
    drop(connection);
    let ended = fixture.outbox.pause_consumer(BONUS, apply()).await;
    assert!(
        matches!(ended, Err(OperationError::Refused(_))),
        "{ended:?}"
    );
    let unknown = fixture.outbox.resume_consumer("ledger", apply()).await;
    let unknown = unknown.unwrap_err().to_string();
    assert_eq!(
        unknown,
        "unknown consumer `ledger`; use one of ledger.credit"
    );

    // A program without the consumer keeps its messages, even after it was forgotten.
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[BONUS]));
    acknowledged(&subscriber, &payment("a", 1)).await;
    let note = Note::new("ada", "removed").unwrap();
    assert!(fixture.outbox.forget_consumer(CREDIT, note).await.unwrap());
    tokio::time::sleep(Duration::from_millis(300)).await;
    let counts = status(&fixture, CREDIT).await.parked;
    assert_eq!((counts.total, counts.dead), (1, 0));
    let warnings = resume(&fixture, CREDIT).await.warnings;
    assert!(warnings[0].ends_with("become dead letters"));
    eventually!(status(&fixture, CREDIT).await.parked.dead == 1);
    running.stop().await.unwrap();
}
