use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::MessageId;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::PublishError;
use outbox_runtime::dead_letters::{ParkedFilter, ParkedState, Selection};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::{eventually, next_rng};
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database, quick,
};

use crate::dead_letters::stock::{DISCARDED, PARKED, deadlocks, note};

on_each_database!(
    #[slow]
    requeued_and_discarded_heads_leave_the_order_to_running_relays,
    a_message_that_is_being_published_can_be_discarded,
    a_message_that_is_being_published_can_be_requeued,
    a_relay_of_the_same_process_is_woken,
    #[mysql]
    operators_at_random_beside_relays_that_crash_lose_and_revive_nothing,
);

const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

async fn requeued_and_discarded_heads_leave_the_order_to_running_relays<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    const AGGREGATES: i64 = 20;
    const EVENTS: i64 = 30;
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|message| match &message.metadata.aggregate {
        Some(aggregate) if aggregate.sequence == 5 => Err(PublishError::permanent("refused")),
        _ => Ok(()),
    });
    // Two instances, and operators of another process.
    let other = Outbox::new("test", fixture.pool.clone());
    let relays = [
        RunningRelay::start(&fixture.outbox, &publisher),
        RunningRelay::start(&other, &publisher),
    ];
    fixture
        .wait_for("SELECT count(DISTINCT owner) FROM outbox_shard", 2)
        .await;
    let dead_letters = Outbox::new("cli", fixture.pool.clone()).dead_letters();
    for aggregate in 0..AGGREGATES {
        let insert = insert_events(&format!("a{aggregate}"), 1..=EVENTS / 2);
        fixture.run_sql(&insert).await;
    }
    fixture.wait_for(DEAD, AGGREGATES).await;
    publisher.accept();
    // More comes while operators are at work.
    let (mut discarded, mut done) = (0, 0);
    for aggregate in 0..AGGREGATES {
        let id = format!("a{aggregate}");
        let insert = insert_events(&id, EVENTS / 2 + 1..=EVENTS);
        fixture.run_sql(&insert).await;
        let filter = ParkedFilter::new().aggregate_id(&*id);
        if aggregate % 2 == 0 {
            done += dead_letters
                .requeue(filter, note())
                .finish()
                .await
                .unwrap()
                .done;
        } else {
            // The row may not be under the position yet, and is then refused.
            let totals = loop {
                let run = dead_letters.discard(filter.clone(), note());
                let totals = run.finish().await.unwrap();
                if totals.refused == 0 {
                    break totals;
                }
                tokio::time::sleep(Duration::from_millis(5)).await;
            };
            discarded += totals.done;
        }
    }
    assert_eq!((done, discarded), (10, 10));
    let all = usize::try_from(AGGREGATES * EVENTS).unwrap() - 10;
    publisher.wait_for(all).await;
    fixture.wait_for(PARKED, 0).await;
    fixture
        .wait_for(
            "SELECT min(position) FROM outbox_shard",
            AGGREGATES * EVENTS,
        )
        .await;
    for relay in relays {
        relay.stop().await;
    }
    let whole: Vec<i64> = (1..=EVENTS).collect();
    let without: Vec<i64> = whole.iter().copied().filter(|&n| n != 5).collect();
    for (aggregate, sequences) in publisher.sequences() {
        let number: i64 = aggregate[1..].parse().unwrap();
        let expected = if number % 2 == 0 { &whole } else { &without };
        assert_eq!(&sequences, expected, "{aggregate}");
    }
    assert_eq!(publisher.taken().len(), all, "nothing was published twice");
    assert_eq!(publisher.overlaps(), 0);
}

/// A publisher that refuses an aggregate's first message, each call taking a while, and a relay
/// that offers it again at once: at nearly every moment it is being published.
async fn always_publishing<DB: TestDatabase>(
    fixture: &Fixture<DB>,
) -> (RecordingPublisher, RunningRelay) {
    let publisher = RecordingPublisher::with_delay(Duration::from_millis(150));
    publisher.respond_with(|message| match &message.metadata.aggregate {
        Some(aggregate) if aggregate.sequence == 1 => Err(PublishError::permanent("refused")),
        _ => Ok(()),
    });
    fixture.run_sql(&insert_events("bad", 1..=3)).await;
    let at_once = Backoff::new(Duration::from_millis(1), Duration::from_millis(1));
    let retry = RetryPolicy::new()
        .permanent_attempts(1_000_000)
        .backoff(at_once);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, quick().retry(retry));
    let failing = "SELECT count(*) FROM outbox_parked WHERE state = 'retrying' AND attempts >= 2";
    fixture.wait_for(failing, 1).await;
    fixture
        .wait_for("SELECT min(position) FROM outbox_shard", 3)
        .await;
    let calls = publisher.calls();
    eventually!(publisher.calls() != calls);
    (publisher, relay)
}

async fn a_message_that_is_being_published_can_be_discarded<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (publisher, relay) = always_publishing(&fixture).await;
    let dead_letters = fixture.outbox.dead_letters();
    let failing = ParkedFilter::new().states([ParkedState::Retrying]);
    // The call that is under way is refused: what it says comes too late.
    let totals = dead_letters
        .discard(failing, note())
        .finish()
        .await
        .unwrap();
    assert_eq!(totals.done, 1);
    publisher.wait_for(2).await;
    fixture.wait_for(PARKED, 0).await;
    fixture.run_sql(&insert_events("bad", [4])).await;
    publisher.wait_for(3).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["bad"], [2, 3, 4]);
    assert_eq!(publisher.taken().len(), 3);
    let kept = "SELECT count(*) FROM outbox_parked
        WHERE state = 'discarded' AND sequence = 1 AND attempts >= 2";
    assert_eq!(fixture.number(kept).await, 1);
}

async fn a_message_that_is_being_published_can_be_requeued<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (publisher, relay) = always_publishing(&fixture).await;
    let dead_letters = fixture.outbox.dead_letters();
    let failing = ParkedFilter::new().states([ParkedState::Retrying]);
    for _ in 0..20 {
        let page = dead_letters.list(&failing, None, 10).await.unwrap();
        let ids: Selection = page.messages.iter().map(|message| message.id).collect();
        dead_letters.requeue(ids, note()).finish().await.unwrap();
        tokio::time::sleep(Duration::from_millis(15)).await;
    }
    assert_eq!(publisher.sequences().len(), 0, "nobody came before it");
    publisher.accept();
    publisher.wait_for(3).await;
    fixture.wait_for(PARKED, 0).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["bad"], [1, 2, 3]);
    assert_eq!(publisher.taken().len(), 3, "and once");
}

async fn a_relay_of_the_same_process_is_woken<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    fixture.run_sql(&insert_events("bad", 1..=3)).await;
    // The next poll is in an hour.
    let hour = Duration::from_secs(3_600);
    let options = quick().poll_interval(Duration::from_millis(5), hour);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    fixture.wait_for(DEAD, 1).await;
    fixture.wait_for(PARKED, 3).await;
    publisher.accept();
    let dead_letters = fixture.outbox.dead_letters();
    let totals = dead_letters
        .requeue(ParkedFilter::new(), note())
        .finish()
        .await
        .unwrap();
    assert_eq!(totals.done, 1);
    publisher.wait_for(3).await;
    relay.stop().await;
    publisher.assert_complete(1, 3);
}

/// Crashes the relays, expires their leases, and starts a relay for each outbox.
async fn crash_and_replace<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    relays: Vec<RunningRelay>,
    outboxes: &[&Outbox<DB>],
    publisher: &RecordingPublisher,
) -> Vec<RunningRelay> {
    for relay in relays {
        relay.crash().await;
    }
    eventually!(publisher.calls_in_flight() == 0);
    let (owner, long_ago) = match DB::NAME {
        "SQLite" => ("hex(owner)", "0"),
        _ => ("CAST(owner AS text)", "'2000-01-01'"),
    };
    let owners = format!("SELECT {owner} FROM outbox_lease");
    let owners = fixture.texts(&owners).await.join("', '");
    let crashed = format!("{owner} IN ('{owners}')");
    // The new relays delete the leases. `end_leases` locks shards in any order, and could deadlock with an operator.
    let expire = format!(
        "UPDATE outbox_lease SET ends_at = {long_ago} WHERE {crashed} AND ends_at > {long_ago}"
    );
    fixture.run_sql(&expire).await;
    let relays = outboxes
        .iter()
        .map(|&outbox| RunningRelay::start(outbox, publisher))
        .collect();
    let left = format!("SELECT count(*) FROM outbox_lease WHERE {crashed}");
    eventually!(
        {
            // The server can finish a renewal after the crash.
            fixture.run_sql(&expire).await;
            fixture.number(&left).await == 0
        },
        "the leases of the crashed relays remain"
    );
    relays
}

async fn operators_at_random_beside_relays_that_crash_lose_and_revive_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    const AGGREGATES: usize = 12;
    const CRASHES: i64 = 5;
    /// Three rounds of events come before each crash.
    const ROUNDS: i64 = 3 * CRASHES;
    const EACH: i64 = 4;
    /// An event type that the broker always refuses and no operator requeues. So it must be discarded.
    const POISON: &str = "Poison";
    const BOTH_HAVE_HALF: &str = "SELECT count(*) FROM (SELECT owner FROM outbox_shard
        WHERE owner IS NOT NULL GROUP BY owner HAVING count(*) = 32) AS shares";
    let publisher = RecordingPublisher::new();
    let discarded: Arc<Mutex<HashSet<MessageId>>> = Arc::default();
    let (is_over, revived) = (
        Arc::new(AtomicBool::new(false)),
        Arc::new(AtomicUsize::new(0)),
    );
    publisher.respond_with({
        let (discarded, is_over) = (Arc::clone(&discarded), Arc::clone(&is_over));
        let revived = Arc::clone(&revived);
        move |message| {
            if discarded
                .lock()
                .unwrap()
                .contains(&message.metadata.message_id)
            {
                revived.fetch_add(1, Ordering::SeqCst);
            }
            let is_unlucky = !is_over.load(Ordering::SeqCst) && next_rng().u8(0..8) == 0;
            if is_unlucky || message.metadata.event_type == POISON {
                return Err(PublishError::permanent("not today"));
            }
            Ok(())
        }
    });
    let mut operators = tokio::task::JoinSet::new();
    for n in 0..3 {
        let dead_letters = Outbox::new("cli", fixture.pool.clone()).dead_letters();
        let (discarded, is_over) = (Arc::clone(&discarded), Arc::clone(&is_over));
        operators.spawn(async move {
            while !is_over.load(Ordering::SeqCst) {
                let filter = ParkedFilter::new();
                if n == 0 {
                    // By filter, as one that another operator has requeued by now may be at the
                    // broker.
                    for message in dead_letters.list(&filter, None, 3).await.unwrap().messages {
                        let only = filter.clone().message_id(message.message_id);
                        let run = dead_letters.discard(only, note());
                        if run.finish().await.unwrap().done == 1 {
                            discarded.lock().unwrap().insert(message.message_id);
                        }
                    }
                } else {
                    let filter = filter.event_type("Happened");
                    let run = dead_letters.requeue(filter, note()).chunk_size(3);
                    run.finish().await.unwrap();
                }
                tokio::time::sleep(Duration::from_millis(next_rng().u64(1..40))).await;
            }
        });
    }
    let other = Outbox::new("test", fixture.pool.clone());
    let outboxes = [&fixture.outbox, &other];
    let mut relays = Vec::new();
    let insert_round = |round: i64| {
        let first = round * EACH + 1;
        let inserts: Vec<String> = (0..AGGREGATES)
            .map(|aggregate| insert_events(&format!("a{aggregate}"), first..first + EACH))
            .collect();
        inserts.join(";")
    };
    let discarded_poison = format!("{DISCARDED} AND event_type = '{POISON}'");
    for crash in 0..CRASHES {
        relays = crash_and_replace(&fixture, relays, &outboxes, &publisher).await;
        let with_poison = insert_round(3 * crash).replacen("Happened", POISON, 1);
        fixture.run_sql(&with_poison).await;
        fixture.wait_for(BOTH_HAVE_HALF, 2).await;
        fixture.run_sql(&insert_round(3 * crash + 1)).await;
        fixture.wait_for(&discarded_poison, crash + 1).await;
        // The crash comes at a random moment after the relays have begun to publish more.
        let calls = publisher.calls();
        fixture.run_sql(&insert_round(3 * crash + 2)).await;
        eventually!(publisher.calls() > calls);
        let moment = Duration::from_millis(next_rng().u64(0..50));
        tokio::time::sleep(moment).await;
    }
    let relays = crash_and_replace(&fixture, relays, &[&fixture.outbox], &publisher).await;
    is_over.store(true, Ordering::SeqCst);
    while let Some(operator) = operators.join_next().await {
        operator.unwrap();
    }
    let dead_letters = fixture.outbox.dead_letters();
    let all = i64::try_from(AGGREGATES).unwrap() * ROUNDS * EACH;
    let settled = async {
        // The position is read first, because messages can be parked until it has passed them.
        let position = "SELECT min(position) FROM outbox_shard";
        while fixture.number(position).await < all || fixture.number(PARKED).await > 0 {
            dead_letters
                .requeue(ParkedFilter::new(), note())
                .finish()
                .await
                .unwrap();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(90), settled)
        .await
        .expect("all is settled");
    for relay in relays {
        relay.stop().await;
    }
    assert_eq!(
        revived.load(Ordering::SeqCst),
        0,
        "what is discarded is offered no more"
    );
    assert_eq!(deadlocks(&fixture).await, 0);
    let discarded = discarded.lock().unwrap().len();
    let kept = fixture.number(DISCARDED).await;
    assert!(kept >= CRASHES, "{kept} were discarded");
    assert_eq!(usize::try_from(kept).unwrap(), discarded);
    for (aggregate, sequences) in publisher.sequences() {
        assert!(sequences.is_sorted(), "{aggregate}: {sequences:?}");
    }
    for aggregate in 0..AGGREGATES {
        // A crash may have kept a relay from writing down that a message was out.
        let gone = format!(
            "SELECT CAST(sequence AS text) FROM outbox_parked
             WHERE state = 'discarded' AND aggregate_id = 'a{aggregate}'"
        );
        let gone = fixture.texts(&gone).await;
        let gone = gone.iter().map(|sequence| sequence.parse::<i64>().unwrap());
        let mut found: Vec<i64> = publisher.sequences()[&format!("a{aggregate}")].clone();
        found.extend(gone);
        found.sort_unstable();
        found.dedup();
        assert_eq!(
            found,
            (1..=ROUNDS * EACH).collect::<Vec<_>>(),
            "a{aggregate}"
        );
    }
    println!("{discarded} of {all} were discarded");
}
