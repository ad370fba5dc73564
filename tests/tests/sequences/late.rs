//! Late and expired messages, and messages without a place in a stream.

use outbox_runtime::Message;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, message, on_each_database};

use crate::support::*;

on_each_database!(
    a_late_dead_letter_blocks_no_newer_message,
    a_stream_without_a_number_belongs_to_one_aggregate,
    numbers_from_the_payload_can_come_from_any_aggregate,
    a_message_without_a_stream_or_a_valid_number_is_dead,
    an_expired_message_is_skipped_and_leaves_no_gap,
    handlers_share_a_stream_with_the_same_name,
);

async fn a_late_dead_letter_blocks_no_newer_message<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "strict", without_retries());
    instance.deliver_numbers(&[3, 2, 4]).await;
    assert_eq!(applied(&fixture).await, [3, 4]);
    assert_causes(&fixture, &["number 2 is late, because its stream is at 3"]).await;

    // These wait in the lane of their aggregate first.
    let mut unreadable = changed("a", 5);
    unreadable.payload = "{}".to_owned();
    let id = unreadable.metadata.message_id;
    instance
        .deliver([unreadable, changed("a", 1), changed("a", 6)])
        .await;
    let discard = fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new().message_id(id), note());
    assert_eq!(discard.finish().await.unwrap().done, 1);
    instance.running.wait_for_handled(3).await;
    assert_eq!(applied(&fixture).await, [3, 4, 6]);
    assert_causes(
        &fixture,
        &[
            "number 2 is late",
            "number 1 is late, because its stream is at 4",
        ],
    )
    .await;
    assert_eq!(fixture.number(DEAD).await, 2);
    instance.stop().await;
}

async fn a_stream_without_a_number_belongs_to_one_aggregate<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let instance = Instance::start(&fixture.outbox, "board", without_retries());
    instance.deliver_numbers(&[5]).await;
    instance
        .deliver([changed_by("lower", "a", 1), changed_by("higher", "a", 9)])
        .await;
    let cause = "the numbers of its stream come from another aggregate";
    assert_causes(&fixture, &[cause, cause]).await;

    fixture
        .outbox
        .operations()
        .set_sequence("board", "a", 0, Mode::Apply(note()))
        .await
        .unwrap();
    fixture
        .requeue(ParkedFilter::new().aggregate_id("lower"))
        .await;
    instance.running.wait_for_handled(2).await;
    assert_eq!(applied(&fixture).await, [5, 1]);
    instance.stop().await;
}

async fn numbers_from_the_payload_can_come_from_any_aggregate<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let instance = Instance::start(&fixture.outbox, "meter", without_retries());
    let numbers = [i64::MIN, -1, -1, 7, 0, i64::MAX, i64::MAX, i64::MIN];
    for (index, number) in numbers.into_iter().enumerate() {
        instance
            .deliver([changed_by(&index.to_string(), "a", number)])
            .await;
    }
    assert_eq!(applied(&fixture).await, [i64::MIN, -1, 7, i64::MAX]);
    assert_eq!(fixture.number(INBOX).await, 8);
    assert_eq!(instance.stop().await.late, 4);
}

async fn a_message_without_a_stream_or_a_valid_number_is_dead<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let instance = Instance::start(&fixture.outbox, "meter", without_retries());
    let odd = format!("'\0\u{1f}{}", "é".repeat(5_000));
    for (aggregate, stream, number) in [("x", None, 1), ("y", Some("a"), 1 << 63)] {
        let stream = stream.map(str::to_owned);
        instance
            .deliver([message(&Changed { stream, number }, aggregate, 1)])
            .await;
    }
    assert_causes(
        &fixture,
        &[
            "no placeholder in the `of`",
            "the `number` of the message is out of",
        ],
    )
    .await;
    instance.stop().await;

    // Any text can be part of a stream's name. This message waits, so its text is in no effect.
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    instance.deliver([changed_by("z", &odd, 2)]).await;
    assert!(causes(&fixture).await[2].starts_with("number 2 is early"));
    instance.stop().await;
}

fn old(number: i64) -> Message {
    let mut message = changed("a", number);
    message.metadata.occurred_at -= HOUR;
    message
}

async fn an_expired_message_is_skipped_and_leaves_no_gap<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "journal", without_retries());
    instance
        .deliver([changed("a", 7), changed("a", 10), old(9), old(8)])
        .await;
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(applied(&fixture).await, [7, 10]);
    assert_eq!(fixture.number(INBOX).await, 4);
    let counts = instance.stop().await;
    assert_eq!((counts.handled, counts.expired), (2, 2));
}

#[domain_event(version = 1)]
struct Named;

#[domain_event(version = 1)]
struct Moved;

#[domain_event(version = 1)]
struct Closed;

#[idempotent_handler(consumer = "list", key = "{message_id}", sequence(of = "{aggregate_id}:name", late = skip))]
async fn named<DB: Backend>(_: Envelope<Named>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "list", key = "{message_id}", sequence(of = "{aggregate_id}:address", late = skip))]
async fn moved<DB: Backend>(_: Envelope<Moved>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "list", key = "{message_id}", sequence(of = "{aggregate_id}:address", late = skip))]
async fn closed<DB: Backend>(_: Envelope<Closed>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn handlers_share_a_stream_with_the_same_name<DB: TestDatabase>(fixture: Fixture<DB>) {
    let instance = Instance::start(&fixture.outbox, "list", without_retries());
    let (named, moved) = (message(&Named, "a", 1), message(&Moved, "a", 2));
    instance
        .deliver([message(&Closed, "a", 3), moved, named])
        .await;
    let streams = "SELECT stream || ' ' || number FROM inbox_sequence ORDER BY stream";
    assert_eq!(fixture.texts(streams).await, ["a:address 3", "a:name 1"]);
    let counts = instance.stop().await;
    assert_eq!((counts.handled, counts.late), (2, 1));
}
