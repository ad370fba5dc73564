use std::collections::{BTreeMap, BTreeSet};

use outbox_runtime::dead_letters::{
    OperatorAction, Outcome, ParkedFilter, ParkedId, ParkedState, Refusal, Run, Selection, Totals,
};
use outbox_runtime::jobs::{JobCondition, JobState};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::dead_letters::stock::{DISCARDED, Parked, count, fill, inbox, note, relay, snapshot};

on_each_database!(
    #[slow]
    a_dry_run_predicts_the_real_run,
    each_refusal_has_a_reason,
    a_requeue_resets_the_attempts,
    a_discarded_head_unblocks_its_lane,
);

async fn outcomes(mut run: Run) -> (Vec<Outcome>, Totals) {
    let mut outcomes = Vec::new();
    let mut totals = Totals::default();
    while let Some(chunk) = run.next_chunk().await.unwrap() {
        outcomes.extend(chunk.outcomes);
        totals = chunk.so_far;
    }
    let done = outcomes.iter().filter(|one| one.is_done()).count() as u64;
    assert_eq!(totals.done, done);
    assert_eq!(totals.done + totals.refused, outcomes.len() as u64);
    (outcomes, totals)
}

/// Lanes as relays and consumers leave them, at random.
fn random_rows(dice: &mut fastrand::Rng) -> Vec<Parked> {
    let mut rows = Vec::new();
    for lane in 0..dice.usize(1..8) {
        let aggregate = format!("r{lane}");
        for place in 0..dice.usize(1..6) {
            let number = rows.len() as i64 + 1;
            let head = *dice.choice(&["dead", "retrying"]).unwrap();
            let state = if place == 0 { head } else { "waiting" };
            rows.push(Parked::relay(number, &aggregate, state));
        }
    }
    for lane in 0..dice.usize(1..8) {
        let consumer = *dice.choice(&["", "c1", "c2"]).unwrap();
        let aggregate = format!("i{lane}");
        for place in 0..dice.usize(1..6) {
            let number = rows.len() as i64 + 1;
            let any = *dice.choice(&["dead", "retrying", "waiting"]).unwrap();
            let is_alone = dice.u8(0..4) == 0;
            let state = if place == 0 || is_alone {
                any
            } else {
                "waiting"
            };
            let mut row = Parked::inbox(number, consumer, &aggregate, state);
            row.holds = !is_alone;
            rows.push(row);
        }
    }
    for row in &mut rows {
        row.cause = (*dice.choice(&["timeout", "refused"]).unwrap()).to_owned();
        row.event_type = dice.choice(&["Happened", "Other"]).unwrap();
    }
    rows
}

fn random_selection(dice: &mut fastrand::Rng, rows: &[Parked]) -> Selection {
    if dice.bool() {
        let ids = rows.iter().map(|row| row.id).filter(|_| dice.bool());
        let mut ids: Vec<ParkedId> = ids.collect();
        ids.extend([relay(900), inbox(900)]);
        return ids.into_iter().collect();
    }
    let mut filter = ParkedFilter::new();
    if dice.bool() {
        filter = filter.parked();
    }
    filter = match dice.u8(0..6) {
        0 => filter.relay(),
        1 => filter.consumer("c1"),
        2 => filter.cause("time"),
        3 => filter.event_type("Other"),
        4 => filter.states([ParkedState::Retrying]),
        _ => filter,
    };
    filter.into()
}

async fn a_dry_run_predicts_the_real_run<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut dice = outbox_test_support::rng();
    let dead_letters = fixture.outbox.dead_letters();
    for round in 0..40 {
        fixture
            .run_sql(
                "DELETE FROM outbox_parked_attempt; DELETE FROM outbox_parked_message; \
                 DELETE FROM outbox_parked_lane; DELETE FROM outbox_operator_note",
            )
            .await;
        let rows = random_rows(&mut dice);
        fill(&fixture, &rows).await;
        // Some shards lag behind.
        let lagging = format!(
            "UPDATE outbox_shard SET position = 2 WHERE shard % 3 = {}",
            dice.u8(0..4)
        );
        fixture.run_sql(&lagging).await;
        let earlier = rows.iter().filter(|_| dice.u8(0..8) == 0).map(|row| row.id);
        let earlier: Selection = earlier.collect();
        dead_letters
            .discard(earlier, note())
            .finish()
            .await
            .unwrap();

        let selection = random_selection(&mut dice, &rows);
        let action = *dice
            .choice(&[OperatorAction::Requeue, OperatorAction::Discard])
            .unwrap();
        let chunk = dice.u32(1..10);
        let what = format!("round {round}: {action:?} {selection:?} by {chunk}");
        let before = snapshot(&fixture).await;
        let notes = count(&fixture, "outbox_operator_note").await;
        let plan = dead_letters
            .dry_run(action, selection.clone())
            .chunk_size(chunk);
        let (planned, sums) = outcomes(plan).await;
        assert_eq!(
            snapshot(&fixture).await,
            before,
            "{what}: a dry run changed something"
        );
        let run = match action {
            OperatorAction::Requeue => dead_letters.requeue(selection, note()),
            OperatorAction::Discard => dead_letters.discard(selection, note()),
        };
        let (done, done_sums) = outcomes(run.chunk_size(chunk)).await;
        assert_eq!(decisions(&done), decisions(&planned), "{what}");
        assert_eq!(done_sums, sums, "{what}");
        let new_notes = count(&fixture, "outbox_operator_note").await - notes;
        assert_eq!(new_notes.unsigned_abs(), sums.done, "{what}");
        check_effect(&fixture, action, &planned, &before, &what).await;
    }
}

/// Leaves out why a message waits, because an earlier chunk of a real run can change that.
fn decisions(outcomes: &[Outcome]) -> Vec<Outcome> {
    let mut outcomes = outcomes.to_vec();
    for target in outcomes.iter_mut().filter_map(|one| one.message.as_mut()) {
        if target.condition.state() == JobState::Waiting {
            target.condition = JobCondition::TriedNext;
        }
    }
    outcomes
}

/// The chosen messages changed as they should, and no others, except that a message behind a discarded
/// one can be the first now.
async fn check_effect<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    action: OperatorAction,
    outcomes: &[Outcome],
    before: &[String],
    what: &str,
) {
    let done: BTreeSet<String> = outcomes
        .iter()
        .filter(|one| one.is_done())
        .map(|one| one.id.to_string())
        .collect();
    let after = snapshot(fixture).await;
    let parked = |rows: &[String]| -> BTreeMap<String, String> {
        let rows = rows.iter().filter_map(|row| row.strip_prefix("parked "));
        rows.map(|row| {
            let (id, rest) = row.split_once(' ').unwrap();
            (id.to_owned(), rest.to_owned())
        })
        .collect()
    };
    let was = parked(before);
    let is = parked(&after);
    for (id, row) in &was {
        match (done.contains(id), action, is.get(id)) {
            (true, OperatorAction::Discard, None) => {
                assert!(after.contains(&format!("discarded {id}")), "{what}: {id}");
            }
            (true, OperatorAction::Requeue, Some(now)) => {
                assert!(now.starts_with("waiting 0 "), "{what}: {id} {now}");
            }
            (false, _, Some(now)) if now == row => {}
            (false, OperatorAction::Discard, Some(now)) => {
                let is_next = row == "waiting 0 -" && now.starts_with("waiting 0 ");
                assert!(is_next, "{what}: {id} {row}, {now}");
            }
            (_, _, now) => panic!("{what}: {id} was {row} and is {now:?}"),
        }
    }
    assert!(is.keys().all(|id| was.contains_key(id)), "{what}");
}

async fn each_refusal_has_a_reason<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rows = [
        Parked::relay(1, "a", "dead"),
        Parked::relay(2, "a", "waiting"),
        Parked::relay(3, "b", "dead"),
        Parked::inbox(1, "c", "a", "dead"),
        Parked::inbox(2, "c", "a", "waiting"),
        Parked::inbox(3, "c", "b", "waiting"),
    ];
    fill(&fixture, &rows).await;
    let dead_letters = fixture.outbox.dead_letters();
    dead_letters
        .discard(relay(3), note())
        .finish()
        .await
        .unwrap();
    let refusals = async |action, id: ParkedId| {
        let (planned, _) = outcomes(dead_letters.dry_run(action, id)).await;
        assert_eq!(planned.len(), 1);
        planned[0].refusal
    };
    assert_eq!(refusals(OperatorAction::Requeue, relay(1)).await, None);
    let behind = Some(Refusal::Behind { head: relay(1) });
    assert_eq!(refusals(OperatorAction::Requeue, relay(2)).await, behind);
    let discarded = Some(Refusal::AlreadyDiscarded);
    assert_eq!(refusals(OperatorAction::Requeue, relay(3)).await, discarded);
    assert_eq!(refusals(OperatorAction::Discard, relay(3)).await, discarded);
    for action in [OperatorAction::Requeue, OperatorAction::Discard] {
        assert_eq!(refusals(action, relay(4)).await, Some(Refusal::NotFound));
        assert_eq!(refusals(action, inbox(4)).await, Some(Refusal::NotFound));
    }
    let behind = Some(Refusal::Behind { head: inbox(1) });
    assert_eq!(refusals(OperatorAction::Requeue, inbox(2)).await, behind);
    assert_eq!(refusals(OperatorAction::Discard, inbox(2)).await, None);
    assert_eq!(
        refusals(OperatorAction::Requeue, inbox(3)).await,
        Some(Refusal::NotFailed)
    );
    dead_letters
        .requeue(relay(1), note())
        .finish()
        .await
        .unwrap();
    assert_eq!(
        refusals(OperatorAction::Requeue, relay(1)).await,
        Some(Refusal::NotFailed)
    );
    // As long as a relay could read it again, it can't be given up.
    fixture
        .run_sql("UPDATE outbox_shard SET position = 1")
        .await;
    assert_eq!(refusals(OperatorAction::Discard, relay(1)).await, None);
    assert_eq!(
        refusals(OperatorAction::Discard, relay(2)).await,
        Some(Refusal::NotSettled)
    );
    let (planned, sums) =
        outcomes(dead_letters.dry_run(OperatorAction::Discard, ParkedFilter::new().parked())).await;
    assert_eq!((sums.done, sums.refused, sums.chunks), (4, 1, 1));
    assert_eq!(sums.refusals.len(), 1);
    assert_eq!(sums.refusals[0].first, Refusal::NotSettled);
    let text = sums.to_string();
    let start = "4 done, 1 refused: 1 because the stored position of its shard has not passed it";
    assert!(text.starts_with(start), "{text}");
    let json = serde_json::to_value(&sums).unwrap();
    assert_eq!(json["refusals"][0]["reason"], "not_settled", "{json}");
    let dead = planned[2].message.as_ref().unwrap();
    assert_eq!((dead.behind, &*dead.first_behind), (1, &[inbox(2)][..]));
    let json = serde_json::to_value(&planned[1]).unwrap();
    assert_eq!(json["refusal"]["reason"], "not_settled", "{json}");
}

async fn a_requeue_resets_the_attempts<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut rows = [
        Parked::relay(1, "a", "dead"),
        Parked::inbox(1, "c", "a", "dead"),
        Parked::inbox(2, "c", "b", "retrying"),
    ];
    for row in &mut rows {
        row.attempts = 7;
    }
    fill(&fixture, &rows).await;
    let dead_letters = fixture.outbox.dead_letters();
    let all = ParkedFilter::new().parked();
    let totals = dead_letters
        .requeue(all.clone(), note())
        .finish()
        .await
        .unwrap();
    assert_eq!((totals.done, totals.refused), (3, 0));
    for message in dead_letters.list(&all, None, 10).await.unwrap().messages {
        assert_eq!(message.state, ParkedState::Waiting);
        assert_eq!((message.attempts, message.failing_since), (0, None));
        assert!(message.next_attempt_at.is_some());
        let shown = dead_letters.show(message.id).await.unwrap().unwrap();
        assert_eq!(shown.failed_attempts.len(), 7, "what happened stays known");
        assert_eq!(shown.notes.len(), 1);
        assert_eq!(shown.notes[0].reason, "the test says so");
    }
    let again = dead_letters.requeue(all, note()).finish().await.unwrap();
    assert_eq!((again.done, again.refused), (0, 3));
    assert_eq!(again.refusals.len(), 1, "{again}");
    assert_eq!(again.refusals[0].messages, 3);
}

async fn a_discarded_head_unblocks_its_lane<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut rows = vec![Parked::relay(1, "a", "dead")];
    rows.extend((2..=300).map(|number| Parked::relay(number, "a", "waiting")));
    fill(&fixture, &rows).await;
    let dead_letters = fixture.outbox.dead_letters();
    let shown = dead_letters.show(relay(1)).await.unwrap().unwrap();
    assert_eq!((shown.message.behind, shown.first_behind.len()), (299, 100));
    let states = "SELECT id || ' ' || state || ' ' || coalesce(CAST(waits_behind AS text), '-')
        FROM outbox_parked WHERE state <> 'discarded' ORDER BY id LIMIT 2";
    dead_letters
        .discard(relay(1), note())
        .finish()
        .await
        .unwrap();
    assert_eq!(fixture.texts(states).await, ["2 waiting -", "3 waiting 2"]);
    // Head and those right behind it, in chunks that cut the lane.
    let some = (2..=150).map(relay).collect::<Selection>();
    let totals = dead_letters
        .discard(some, note())
        .chunk_size(7)
        .finish()
        .await
        .unwrap();
    assert_eq!((totals.done, totals.chunks), (149, 22));
    assert_eq!(
        fixture.texts(states).await,
        ["151 waiting -", "152 waiting 151"]
    );
    dead_letters
        .discard(relay(200), note())
        .finish()
        .await
        .unwrap();
    let all = ParkedFilter::new().parked();
    assert_eq!(
        dead_letters
            .discard(all, note())
            .finish()
            .await
            .unwrap()
            .done,
        149
    );
    assert_eq!(fixture.number(DISCARDED).await, 300);
}
