use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::dead_letters::{OperatorAction, ParkedFilter, ParkedState, Refusal, Selection};
use outbox_runtime::inbox::Consumer;
use outbox_runtime::inbox::States;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_test_support::{eventually, next_rng};
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};
use tokio::sync::Semaphore;

use crate::dead_letters::stock::{self, DISCARDED, Parked, deadlocks, fill, note};
use crate::support::{
    Account, BONUS, Behaviour, CREDIT, LedgerError, Running, Script, balance, consumer, inbox,
    open_accounts, options, paid, parked,
};

on_each_database!(
    #[slow]
    requeued_and_discarded_heads_leave_the_order_to_running_consumers,
    a_dead_letter_that_was_handled_since_has_no_second_effect_after_retention,
    an_old_version_is_upcast_when_it_is_retried,
    messages_of_a_handler_that_was_removed_are_seen_and_wait_for_it,
    a_consumer_of_the_same_process_is_woken,
    #[mysql]
    operators_at_random_beside_consumers_lose_and_repeat_nothing,
);

fn dead_at_once() -> outbox_runtime::inbox::ConsumerOptions {
    options().retry(RetryPolicy::new().max_attempts(1))
}

async fn acknowledged(subscriber: &MockSubscriber, message: &outbox_runtime::Message) {
    let answer = subscriber.deliver(message).await.unwrap();
    assert_eq!(answer, DeliveryOutcome::Acknowledged);
}

async fn requeued_and_discarded_heads_leave_the_order_to_running_consumers<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let accounts: Vec<String> = (0..10).map(|n| format!("a{n}")).collect();
    let ids: Vec<&str> = accounts.iter().map(String::as_str).collect();
    open_accounts(&fixture, &ids).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let start = || {
        let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
        Running::start(consumer.with_options(dead_at_once()))
    };
    let instances = [start(), start()];
    for sequence in 1..=10 {
        for account in &ids {
            let account_id = if sequence == 4 { "missing" } else { account };
            let message = message(&paid(account_id, 1), account, sequence);
            acknowledged(&subscriber, &message).await;
        }
    }
    let handled = || {
        instances
            .iter()
            .map(|one| one.consumer.counts().handled)
            .sum::<u64>()
    };
    let dead = || {
        let counts = instances.iter().map(|one| one.consumer.counts());
        counts.map(|counts| counts.dead).sum::<u64>()
    };
    // An instance is paused after five failures, and tries the others one by one.
    eventually!(handled() == 30 && dead() == 10);
    assert_eq!(parked(&fixture).await, 70);
    let dead_letters = fixture.outbox.dead_letters();
    let dead = dead_letters
        .list(&ParkedFilter::new(), None, 100)
        .await
        .unwrap();
    assert_eq!(dead.messages.len(), 10);
    assert!(dead.messages.iter().all(|message| message.behind == 6));
    let (given_up, tried): (Vec<_>, Vec<_>) = dead
        .messages
        .iter()
        .partition(|message| message.aggregate_id.as_deref() < Some("a5"));
    let ids_of = |messages: &[&outbox_runtime::dead_letters::ParkedMessage]| -> Selection {
        messages.iter().map(|message| message.id).collect()
    };
    let run = dead_letters.discard(ids_of(&given_up), note());
    assert_eq!(run.finish().await.unwrap().done, 5);
    fixture
        .run_sql("INSERT INTO accounts VALUES ('missing', 0, 1)")
        .await;
    let run = dead_letters.requeue(ids_of(&tried), note());
    assert_eq!(run.finish().await.unwrap().done, 5);
    eventually!(handled() >= 95);
    for instance in instances {
        instance.stop().await.unwrap();
    }
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(inbox(&fixture).await, 95, "one effect each");
    assert_eq!(balance(&fixture, "missing").await, 5);
    for account in &ids {
        let seen = script
            .attempts()
            .into_iter()
            .filter(|one| one.aggregate_id == *account);
        let mut seen: Vec<_> = seen.map(|one| one.sequence).collect();
        // Those that change one account may conflict, and are repeated in place.
        seen.dedup();
        let expected: Vec<i64> = (1..=10).filter(|&n| n != 4 || *account >= "a5").collect();
        assert_eq!(seen, expected, "{account}");
    }
}

/// The broker delivers a message again after it has died and others were let pass. The requeue of a dead
/// message comes when the inbox has long forgotten everything else of that time.
async fn a_dead_letter_that_was_handled_since_has_no_second_effect_after_retention<DB>(
    fixture: Fixture<DB>,
) where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    script.set(CREDIT, [Behaviour::Fail(FailureKind::Permanent)]);
    let policy = RetryPolicy::new().on_dead(OnDead::Continue);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
    let running = Running::start(consumer.with_options(options().retry(policy)));
    let (first, other) = (paid("a", 1), paid("a", 10));
    let first = message(&first, "order-1", 1);
    acknowledged(&subscriber, &first).await;
    assert_eq!(parked(&fixture).await, 1);
    // A delivery that comes while the one before is being answered shares its answer.
    while balance(&fixture, "a").await == 0 {
        acknowledged(&subscriber, &first).await;
    }
    acknowledged(&subscriber, &message(&other, "order-2", 1)).await;
    assert_eq!(balance(&fixture, "a").await, 11);

    let long_ago = if DB::NAME == "SQLite" {
        "0"
    } else {
        "'2020-01-01'"
    };
    let age = format!("UPDATE inbox_message SET processed_at = {long_ago}");
    fixture.run_sql(&age).await;
    let month = Duration::from_secs(30 * 24 * 3600);
    let cleaner = Cleaner::new(fixture.outbox.clone(), Retention::for_age(month)).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 1);

    let dead_letters = fixture.outbox.dead_letters();
    let requeued = dead_letters
        .requeue(ParkedFilter::new(), note())
        .finish()
        .await;
    assert_eq!(requeued.unwrap().done, 1);
    eventually!(parked(&fixture).await == 0, "the requeued message is done");
    assert_eq!(balance(&fixture, "a").await, 11, "no second effect");
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 1);
    running.stop().await.unwrap();
}

/// The first version.
#[domain_event(version = 1, name = "parcel.sent")]
pub struct ParcelSentV1 {
    pub parcel: String,
}

/// The current version.
#[domain_event(version = 2, name = "parcel.sent", upcast_from = ParcelSentV1)]
pub struct ParcelSent {
    pub parcel: String,
    pub carrier: String,
}

impl From<ParcelSentV1> for ParcelSent {
    fn from(old: ParcelSentV1) -> Self {
        Self {
            parcel: old.parcel,
            carrier: "post".to_owned(),
        }
    }
}

/// What was handled.
#[derive(Clone, Default)]
pub struct Seen(Arc<Mutex<Vec<String>>>);

#[idempotent_handler(consumer = "parcels.trace", key = "{message_id}")]
async fn trace<DB: Backend>(
    event: Envelope<ParcelSent>,
    _: &mut UnitOfWork<'_, DB>,
    State(seen): State<Seen>,
) -> Result<(), Error> {
    let version = event.metadata.schema_version;
    let line = format!("v{version} {} by {}", event.parcel, event.carrier);
    seen.0.lock().unwrap().push(line);
    Ok(())
}

async fn an_old_version_is_upcast_when_it_is_retried<DB: TestDatabase>(fixture: Fixture<DB>) {
    // Left by a program that knew version 1 alone.
    let mut row = Parked::inbox(1, "parcels.trace", "p", "dead");
    row.event_type = "parcel.sent";
    fill(&fixture, &[row]).await;
    let payload = "UPDATE outbox_parked_message SET payload = '{\"parcel\":\"p7\"}'";
    fixture.run_sql(payload).await;
    let seen = Seen::default();
    let mut states = States::default();
    states.insert(seen.clone());
    let consumer = Consumer::new(fixture.outbox.clone(), MockSubscriber::new())
        .with_states(states)
        .with_options(options())
        .select_consumers(|name| name == "parcels.trace");
    let running = Running::start(consumer);
    let dead_letters = fixture.outbox.dead_letters();
    dead_letters
        .requeue(stock::inbox(1), note())
        .finish()
        .await
        .unwrap();
    running.wait_for_handled(1).await;
    running.stop().await.unwrap();
    assert_eq!(*seen.0.lock().unwrap(), ["v1 p7 by post"]);
    assert_eq!(parked(&fixture).await, 0);
}

async fn messages_of_a_handler_that_was_removed_are_seen_and_wait_for_it<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let hour = Duration::from_secs(3_600);
    let mut rows = vec![
        Parked::inbox(1, "shop.removed", "x", "dead"),
        Parked::inbox(2, "shop.removed", "x", "waiting"),
        Parked::inbox(3, "shop.idle", "y", "waiting"),
        Parked::inbox(4, "shop.elsewhere", "z", "retrying"),
    ];
    rows[2].age = hour;
    fill(&fixture, &rows).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let bonus = Running::start(consumer(&fixture, &subscriber, &script, &[BONUS]));
    let health = bonus.consumer.health();
    let reported = health
        .wait_for(|health| health.to_string().contains("shop.removed"))
        .await;
    let reported = reported.to_string();
    assert!(
        reported.contains("consumer shop.removed has no handler in this program: 1 dead letter(s)"),
        "{reported}"
    );
    assert!(
        reported.contains(
            "shop.idle has no handler in this program: 0 dead letter(s), 1 overdue message(s)"
        ),
        "{reported}"
    );
    assert!(
        !reported.contains("shop.elsewhere"),
        "another program may be about to try it: {reported}"
    );
    let dead_letters = fixture.outbox.dead_letters();
    let of_removed = ParkedFilter::new().consumer("shop.removed").parked();
    assert_eq!(dead_letters.count(&of_removed).await.unwrap(), 2);
    let run = dead_letters.discard(of_removed, note());
    assert_eq!(run.finish().await.unwrap().done, 2);
    let over = health
        .wait_for(|health| !health.to_string().contains("shop.removed"))
        .await;
    assert!(over.to_string().contains("shop.idle"));

    // One whose handler comes back.
    let credit = || {
        let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
        Running::start(consumer.with_options(dead_at_once()))
    };
    bonus.stop().await.unwrap();
    let first = credit();
    script.set(CREDIT, [Behaviour::Fail(FailureKind::Permanent)]);
    acknowledged(&subscriber, &message(&paid("a", 1), "order", 1)).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "order", 2)).await;
    eventually!(first.consumer.counts().dead == 1);
    first.stop().await.unwrap();
    let without = Running::start(consumer(&fixture, &subscriber, &script, &[BONUS]));
    // Both messages have waited for it, too.
    without.wait_for_handled(2).await;
    let of_credit = ParkedFilter::new().consumer(CREDIT);
    let run = dead_letters.requeue(of_credit.clone(), note());
    assert_eq!(run.finish().await.unwrap().done, 1);
    without.stop().await.unwrap();
    let waiting = of_credit.states([ParkedState::Waiting]);
    assert_eq!(
        dead_letters.count(&waiting).await.unwrap(),
        2,
        "nobody else touched it"
    );
    let back = credit();
    back.wait_for_handled(2).await;
    back.stop().await.unwrap();
    assert_eq!(balance(&fixture, "a").await, 4);
}

async fn a_consumer_of_the_same_process_is_woken<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let gate = Arc::new(Semaphore::new(0));
    script.set(
        CREDIT,
        [
            Behaviour::Fail(FailureKind::Permanent),
            Behaviour::WaitFor(Arc::clone(&gate)),
        ],
    );
    // The next poll is in an hour.
    let hour = Duration::from_secs(3_600);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
    let running = Running::start(consumer.with_options(dead_at_once().poll_interval(hour)));
    acknowledged(&subscriber, &message(&paid("a", 1), "order", 1)).await;
    eventually!(running.consumer.counts().dead == 1);
    let dead_letters = fixture.outbox.dead_letters();
    let id = dead_letters
        .list(&ParkedFilter::new(), None, 1)
        .await
        .unwrap()
        .messages[0]
        .id;
    dead_letters.requeue(id, note()).finish().await.unwrap();
    script.wait_for_attempts(2).await;
    // While it is handled, its row is locked. SQLite has one writer: an operator waits there.
    if DB::NAME != "SQLite" {
        for action in [OperatorAction::Requeue, OperatorAction::Discard] {
            let chunk = dead_letters
                .dry_run(action, id)
                .next_chunk()
                .await
                .unwrap()
                .unwrap();
            assert_eq!(chunk.outcomes[0].refusal, Some(Refusal::Locked));
        }
    }
    gate.add_permits(1);
    running.wait_for_handled(1).await;
    running.stop().await.unwrap();
    let chunk = dead_letters
        .dry_run(OperatorAction::Discard, id)
        .next_chunk()
        .await
        .unwrap()
        .unwrap();
    assert_eq!(chunk.outcomes[0].refusal, Some(Refusal::NotFound));
    assert_eq!(balance(&fixture, "a").await, 1);
}

/// What was handled, in order, and whether all goes well from now on.
#[derive(Clone, Default)]
pub struct HandlerLog {
    handled: Arc<Mutex<Vec<(String, i64)>>>,
    is_over: Arc<AtomicBool>,
}

#[idempotent_handler(consumer = "dice.roll", key = "{message_id}")]
async fn roll<DB: Backend>(
    event: Envelope<ParcelSent>,
    _: &mut UnitOfWork<'_, DB>,
    State(log): State<HandlerLog>,
) -> Result<(), LedgerError> {
    if !log.is_over.load(Ordering::SeqCst) && next_rng().u8(0..6) == 0 {
        return Err(LedgerError::Scripted(FailureKind::Permanent));
    }
    let aggregate = event.metadata.aggregate.clone().unwrap();
    let place = (aggregate.aggregate_id, aggregate.sequence);
    log.handled.lock().unwrap().push(place);
    Ok(())
}

async fn operators_at_random_beside_consumers_lose_and_repeat_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    const LANES: usize = 8;
    const EACH: usize = 40;
    let (subscriber, log) = (MockSubscriber::new(), HandlerLog::default());
    let start = || {
        let mut states = States::default();
        states.insert(log.clone());
        let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
            .with_states(states)
            .with_options(dead_at_once())
            .select_consumers(|name| name == "dice.roll");
        Running::start(consumer)
    };
    let instances = [start(), start()];
    let mut operators = tokio::task::JoinSet::new();
    for n in 0..3 {
        let dead_letters = Outbox::new("cli", fixture.pool.clone()).dead_letters();
        let is_over = Arc::clone(&log.is_over);
        operators.spawn(async move {
            let mut discarded = 0;
            while !is_over.load(Ordering::SeqCst) {
                if n == 0 && next_rng().u8(0..4) == 0 {
                    // Any message, whatever a consumer is about to do with it.
                    let parked = ParkedFilter::new().parked();
                    let page = dead_letters.list(&parked, None, 3).await.unwrap();
                    let ids: Selection = page.messages.iter().map(|message| message.id).collect();
                    let run = dead_letters.discard(ids, note());
                    discarded += run.finish().await.unwrap().done;
                } else {
                    let run = dead_letters
                        .requeue(ParkedFilter::new(), note())
                        .chunk_size(3);
                    run.finish().await.unwrap();
                }
                tokio::time::sleep(Duration::from_millis(next_rng().u64(1..20))).await;
            }
            discarded
        });
    }
    for sequence in 1..=EACH {
        for lane in 0..LANES {
            let sent = ParcelSent {
                parcel: "p".to_owned(),
                carrier: "c".to_owned(),
            };
            let sequence = i64::try_from(sequence).unwrap();
            acknowledged(&subscriber, &message(&sent, &format!("l{lane}"), sequence)).await;
        }
    }
    log.is_over.store(true, Ordering::SeqCst);
    let mut discarded = 0;
    while let Some(operator) = operators.join_next().await {
        discarded += operator.unwrap();
    }
    let dead_letters = fixture.outbox.dead_letters();
    let empty = async {
        while parked(&fixture).await > 0 {
            dead_letters
                .requeue(ParkedFilter::new(), note())
                .finish()
                .await
                .unwrap();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(90), empty)
        .await
        .expect("all is handled");
    for instance in instances {
        instance.stop().await.unwrap();
    }
    let all = i64::try_from(LANES * EACH).unwrap();
    let kept = fixture.number(DISCARDED).await;
    assert_eq!(kept.unsigned_abs(), discarded);
    assert_eq!(
        inbox(&fixture).await + kept,
        all,
        "handled or given up, and never both"
    );
    assert_eq!(deadlocks(&fixture).await, 0);
    for lane in 0..LANES {
        let handled = log.handled.lock().unwrap();
        let of_lane = handled.iter().filter(|(id, _)| *id == format!("l{lane}"));
        let sequences: Vec<i64> = of_lane.map(|(_, sequence)| *sequence).collect();
        assert!(sequences.is_sorted(), "l{lane}: {sequences:?}");
    }
    println!("{discarded} of {all} were discarded");
}
