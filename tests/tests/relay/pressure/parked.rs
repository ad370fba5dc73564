//! Parked messages that fail again beside what the log still has to bring.

use outbox_runtime::broker::PublishError;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database, quick,
};

use super::bytes::{KIB, insert};

on_each_database!(
    #[slow]
    parked_messages_that_keep_failing_leave_bytes_for_the_log
);

/// One topic is down, its messages are parked, and an operator has all of them tried at once. The
/// relay then has more of them than it can hold, and the broker's answer to them says nothing about
/// the others.
async fn parked_messages_that_keep_failing_leave_bytes_for_the_log<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    const BYTES: usize = 10 * KIB;
    const LANES: usize = 12;
    const EACH: i64 = 5;
    let publisher = RecordingPublisher::new();
    let is_down = |message: &outbox_runtime::Message| message.metadata.ordering_key().1 != "well";
    publisher.respond_with(move |message| match is_down(message) {
        true => Err(PublishError::permanent("no such topic")),
        false => Ok(()),
    });
    for lane in 0..LANES {
        for sequence in 1..=EACH {
            insert(&fixture, &format!("down{lane:02}"), sequence, BYTES).await;
        }
    }
    let options = quick().max_held_bytes(6 * BYTES);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    let parked = "SELECT count(*) FROM outbox_parked";
    let all = i64::try_from(LANES).unwrap() * EACH;
    eventually!(fixture.number(parked).await == all);

    publisher.respond_with(move |message| match is_down(message) {
        true => Err(PublishError::transient("the topic is down")),
        false => Ok(()),
    });
    fixture.requeue(ParkedFilter::new()).await;
    let calls = publisher.calls();
    eventually!(publisher.calls() >= calls + 30);

    for sequence in 1..=3 {
        insert(&fixture, "well", sequence, BYTES).await;
    }
    publisher.wait_for(3).await;
    assert_eq!(fixture.number(parked).await, all, "nothing was lost of it");

    publisher.accept();
    publisher.wait_for(usize::try_from(all).unwrap() + 3).await;
    eventually!(fixture.number(parked).await == 0);
    relay.stop().await;
    for (aggregate, sequences) in publisher.sequences() {
        let last = if aggregate == "well" { 3 } else { EACH };
        assert_eq!(sequences, (1..=last).collect::<Vec<_>>(), "{aggregate}");
    }
    assert_eq!(publisher.overlaps(), 0);
}
