use std::collections::BTreeSet;
use std::time::Duration;

use outbox_runtime::dead_letters::{Outcome, ParkedFilter, ParkedId, Refusal, Selection};
use outbox_runtime::prelude::*;
use outbox_test_support::next_rng;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Pool;
use sqlx::postgres::PgPoolOptions;

use crate::dead_letters::stock::{DISCARDED, Parked, count, fill, inbox, note, relay};

on_each_database!(
    #[slow]
    one_of_several_operators_wins_each_message,
    #[slow]
    a_run_that_is_cancelled_anywhere_has_done_whole_messages,
);

/// Lanes of five on both sides.
pub async fn fill_lanes<DB: TestDatabase>(fixture: &Fixture<DB>, lanes: i64) {
    let mut rows = Vec::new();
    for lane in 0..lanes {
        for place in 0..5 {
            let number = lane * 5 + place + 1;
            let state = if place == 0 { "dead" } else { "waiting" };
            rows.push(Parked::relay(number, &format!("a{lane}"), state));
            rows.push(Parked::inbox(number, "c", &format!("a{lane}"), state));
        }
    }
    fill(fixture, &rows).await;
}

/// Each message is either parked or discarded with a note.
pub async fn assert_nothing_is_half_done<DB: TestDatabase>(fixture: &Fixture<DB>, messages: i64) {
    // Each in one look, as the database may still be about to commit what was cancelled here.
    assert_eq!(count(fixture, "outbox_parked").await, messages);
    for wrong in [
        "SELECT (SELECT count(*) FROM outbox_parked WHERE state = 'discarded')
            - (SELECT count(*) FROM outbox_operator_note)",
        "SELECT count(*) FROM outbox_parked AS gone WHERE state = 'discarded' AND NOT EXISTS (
            SELECT 1 FROM outbox_operator_note AS note WHERE note.parked_id = gone.id)",
    ] {
        assert_eq!(fixture.number(wrong).await, 0, "{wrong}");
    }
}

async fn one_of_several_operators_wins_each_message<DB: TestDatabase>(fixture: Fixture<DB>) {
    operators_race(&fixture, &fixture.pool).await;
}

async fn operators_race<DB: TestDatabase>(fixture: &Fixture<DB>, pool: &Pool<DB>) {
    fill_lanes(fixture, 20).await;
    let ids: Vec<ParkedId> = (1..=100).map(relay).chain((1..=100).map(inbox)).collect();
    let mut operators = tokio::task::JoinSet::new();
    for operator in 0..4 {
        // Another process each.
        let outbox = Outbox::new("cli", pool.clone());
        let ids: Selection = ids.iter().copied().collect();
        let dead_letters = outbox.dead_letters();
        let mut run = dead_letters.discard(ids, note()).chunk_size(3 + operator);
        operators.spawn(async move {
            let mut outcomes: Vec<Outcome> = Vec::new();
            while let Some(chunk) = run.next_chunk().await.unwrap() {
                outcomes.extend(chunk.outcomes);
            }
            outcomes
        });
    }
    let mut won = BTreeSet::new();
    let mut busy = BTreeSet::new();
    while let Some(outcomes) = operators.join_next().await {
        let outcomes = outcomes.unwrap();
        assert_eq!(outcomes.len(), 200);
        for outcome in outcomes {
            match outcome.refusal {
                None => assert!(won.insert(outcome.id), "{} was won twice", outcome.id),
                Some(Refusal::Locked) => drop(busy.insert(outcome.id)),
                Some(Refusal::AlreadyDiscarded) => {}
                Some(other) => panic!("{}: {other}", outcome.id),
            }
        }
    }
    // Two operators in one lane can refuse each other's messages. A second try discards them.
    let left: Selection = busy.difference(&won).copied().collect();
    let dead_letters = fixture.outbox.dead_letters();
    let again = dead_letters.discard(left, note()).finish().await.unwrap();
    assert_eq!((won.len() as u64 + again.done, again.refused), (200, 0));
    assert_nothing_is_half_done(fixture, 200).await;
    assert_eq!(fixture.number(DISCARDED).await, 200);
}

async fn a_run_that_is_cancelled_anywhere_has_done_whole_messages<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fill_lanes(&fixture, 40).await;
    let dead_letters = fixture.outbox.dead_letters();
    let mut cancelled = 0;
    let mut dice = next_rng();
    loop {
        let run = dead_letters
            .discard(ParkedFilter::new().parked(), note())
            .chunk_size(5)
            .finish();
        // It grows, so that a slow machine finishes, too.
        let patience = Duration::from_micros(dice.u64(500..30_000 + 200 * cancelled));
        match tokio::time::timeout(patience, run).await {
            // The server can still hold the locks of a cancelled run: those messages are refused.
            Ok(done) => match done.unwrap().refused {
                0 => break,
                _ => continue,
            },
            Err(_) => cancelled += 1,
        }
        assert_nothing_is_half_done(&fixture, 400).await;
    }
    assert_eq!(fixture.number(DISCARDED).await, 400);
    assert_nothing_is_half_done(&fixture, 400).await;
    println!("cancelled {cancelled} times");
    // A run whose one chunk is dropped midway goes on with the same chunk.
    fill(&fixture, &[Parked::relay(900, "z", "dead")]).await;
    let mut run = dead_letters.discard(relay(900), note());
    let _ = tokio::time::timeout(Duration::ZERO, run.next_chunk()).await;
    while run.next_chunk().await.unwrap().is_some() {}
    assert_eq!(fixture.number(DISCARDED).await, 401);
}

mod slow {
    use super::*;

    /// Also where the database gives every transaction a snapshot that is older than the locks.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn one_of_several_operators_wins_each_message_in_stricter_isolation() {
        for level in ["repeatable read", "serializable"] {
            let fixture = outbox_tests::postgres().await;
            let set = "DO $$ BEGIN EXECUTE format(\
                 'ALTER DATABASE %I SET default_transaction_isolation = %L', current_database(), 'LEVEL'); END $$";
            fixture.run_sql(&set.replace("LEVEL", level)).await;
            let pool = PgPoolOptions::new().max_connections(20);
            let pool = pool.connect(&fixture.url).await.unwrap();
            operators_race(&fixture, &pool).await;
        }
    }
}
