//! The tables say why a message was parked, and which kind of failure it has had.

use outbox_runtime::dead_letters::{NextStep, ParkReason, ParkedId};
use outbox_runtime::inbox::OnUnhandled;
use outbox_runtime::prelude::*;
use outbox_tests::{
    Fixture, MockSubscriber, TestDatabase, message, on_database_servers, on_each_database,
};

use crate::pauses::{pause, resume};
use crate::support::*;

on_each_database!(
    #[ci(all)]
    a_message_keeps_its_reason_and_each_failure_has_a_code,
    #[ci(all)]
    failures_of_the_previous_release_get_their_codes,
);

mod locks {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        adding_codes_waits_for_no_handler,
    );
}

const CODES: &str = "SELECT coalesce(code, '-') FROM outbox_parked_attempt ORDER BY id";

async fn a_message_keeps_its_reason_and_each_failure_has_a_code<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a", "b"]).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    script.set(CREDIT, [FailureKind::Permanent; 2].map(Behaviour::Fail));
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]);
    let running = Running::start(consumer.with_options(options().on_unhandled(OnUnhandled::Park)));
    acknowledged(&subscriber, &message(&paid("a", 1), "a", 1)).await;
    acknowledged(&subscriber, &message(&paid("a", 1), "a", 2)).await;
    acknowledged(&subscriber, &message(&Noted { number: 1 }, "c", 1)).await;
    pause(&fixture, CREDIT).await;
    acknowledged(&subscriber, &message(&paid("b", 1), "b", 1)).await;
    resume(&fixture, CREDIT).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 3)
        .await;
    running.stop().await.unwrap();

    let reasons = fixture
        .texts("SELECT reason FROM outbox_parked ORDER BY id")
        .await;
    assert_eq!(reasons, ["failed", "behind", "no_handler", "paused"]);
    assert_eq!(
        fixture.texts(CODES).await,
        ["handler", "no_handler", "handler"]
    );
    let last = fixture
        .number("SELECT max(id) FROM outbox_parked_message")
        .await;
    let shown = fixture
        .outbox
        .dead_letters()
        .show(ParkedId::new(last))
        .await;
    assert_eq!(
        shown.unwrap().unwrap().message.reason,
        Some(ParkReason::Paused)
    );
}

/// Stores a dead letter as the previous release does.
async fn park_without_code<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    id: usize,
    consumer: &str,
    cause: &str,
) {
    let shard = if consumer == "@relay" { "0" } else { "NULL" };
    let (message_id, time) = match DB::NAME {
        "SQLite" => (format!("x'{id:032}'"), "0"),
        "MySQL" => (format!("x'{id:032}'"), "'2020-01-01'"),
        _ => (format!("'{id:032}'"), "'2020-01-01'"),
    };
    let cause = cause.replace('\'', "''");
    let insert = format!(
        "INSERT INTO outbox_parked_lane (consumer, lane, shard, waits_for, attempts, failed_id)
         VALUES ('{consumer}', '{id}', {shard}, 'operator', 1, {id});
         INSERT INTO outbox_parked_message (consumer, lane, message_id, event_type, schema_version, occurred_at, payload)
         VALUES ('{consumer}', '{id}', {message_id}, 'paid', 1, {time}, '');
         INSERT INTO outbox_parked_attempt (parked_id, attempt, cause) VALUES ({id}, 1, '{cause}')"
    );
    fixture.run_sql(&insert).await;
}

async fn failures_of_the_previous_release_get_their_codes<DB: TestDatabase>(fixture: Fixture<DB>) {
    let failures = [
        (
            "",
            "the message could not be decoded: no id",
            "invalid_message",
        ),
        (
            "@relay",
            "the row is not a valid message: no type",
            "invalid_row",
        ),
        (
            "c",
            "a message with another id was handled",
            "reused_sequence",
        ),
        ("c", "number 3 is early, because its stream waits", "early"),
        (
            "c",
            "can't decode the stored answer: no field",
            "undecodable_answer",
        ),
        ("c", "the message could not be decoded by the printer", "-"),
        ("c", "the row is not a valid message of the bank", "-"),
    ];
    for (id, (consumer, cause, _)) in (1..).zip(failures) {
        park_without_code(&fixture, id, consumer, cause).await;
    }
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(fixture.texts(CODES).await, failures.map(|one| one.2));
    for (id, step) in [
        (1, NextStep::ResendAndDiscard),
        (2, NextStep::FixRowOrDiscard),
        (6, NextStep::Requeue),
    ] {
        let shown = fixture.outbox.dead_letters().show(ParkedId::new(id)).await;
        let message = shown.unwrap().unwrap().message;
        assert_eq!((message.next_step(), message.reason), (step, None));
    }
}

async fn adding_codes_waits_for_no_handler<DB: TestDatabase>(fixture: Fixture<DB>) {
    for id in [1, 2] {
        park_without_code(&fixture, id, "c", "number 3 is early, because").await;
    }
    let mut handler = fixture.pool.begin().await.unwrap();
    DB::run_untranslated(
        &mut handler,
        "DELETE FROM outbox_parked_attempt WHERE id = 1",
    )
    .await;
    fixture.outbox.migrate().await.unwrap();
    handler.rollback().await.unwrap();
    assert_eq!(fixture.texts(CODES).await, ["-", "early"]);
}
