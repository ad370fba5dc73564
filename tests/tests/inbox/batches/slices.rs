//! Handlers that take a slice of envelopes.

use super::*;
use crate::pauses::{pause, resume};

on_each_database!(
    a_slice_has_the_new_messages_in_order,
    slices_are_full_beside_a_consumer_without_batches,
    a_failed_slice_parks_only_the_lane_of_its_poison,
    parked_messages_form_slices_in_their_order,
    a_poison_among_parked_messages_blocks_only_its_lane,
    an_event_of_a_batch_handler_has_its_own_cause,
    the_option_decides_about_batches_of_both_kinds_of_handlers,
    faulty_batch_handlers_have_exact_effects,
);

fn ids<'a>(messages: impl IntoIterator<Item = &'a Message>) -> Vec<MessageId> {
    Vec::from_iter(messages.into_iter().map(|one| one.metadata.message_id))
}

/// Delivers the messages while the handler of another one waits, so that all of them are queued for one batch.
async fn deliver_together(ledger: &Ledger, subscriber: &MockSubscriber, messages: &[Message]) {
    let lane = format!("before-{}", messages[0].metadata.message_id);
    let first = message(&paid("a", 1), &lane, 1);
    let gate = Arc::new(Semaphore::new(0));
    ledger.wait_at(first.metadata.message_id, &gate);
    let mut answers = vec![subscriber.deliver(&first)];
    eventually!(ledger.is_at_gate());
    ledger.take_slices();
    answers.extend(messages.iter().map(|one| subscriber.deliver(one)));
    subscriber.wait_until_received().await;
    gate.add_permits(1);
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
}

async fn a_slice_has_the_new_messages_in_order<DB: LedgerDb>(fixture: Fixture<DB>) {
    let ledger = Ledger::open(&fixture).await;
    let (subscriber, running) = ledger.consume(&fixture, options().concurrency(1), &[SLICES]);
    let mut messages = messages(20, 2);
    // The order of the keys is then another one.
    messages[..20].reverse();
    let (first, second) = messages.split_at(20);
    let handled = Vec::from_iter(first.iter().skip(1).step_by(2).cloned());
    all_acknowledged(&subscriber, &handled).await;
    deliver_together(&ledger, &subscriber, &messages).await;
    let slices = ledger.take_slices();
    assert_eq!(slices[0], ids(first.iter().step_by(2)));
    let later = HashSet::<_>::from_iter(slices[1..].concat());
    assert_eq!(later, HashSet::from_iter(ids(second)));
    let counts = running.consumer.counts();
    running.stop().await.unwrap();
    assert_eq!(
        (
            counts.handled,
            counts.duplicates,
            counts.batches_rolled_back
        ),
        (41, 10, 0)
    );
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM sums WHERE total = 2")
            .await,
        20
    );
}

async fn slices_are_full_beside_a_consumer_without_batches<DB: LedgerDb>(fixture: Fixture<DB>) {
    let ledger = Ledger::open(&fixture).await;
    let (subscriber, running) = ledger.consume(&fixture, options().concurrency(1), &[SUM, SLICES]);
    let messages = messages(20, 1);
    let (first, gate) = (
        message(&paid("a", 1), "before", 1),
        Arc::new(Semaphore::new(0)),
    );
    ledger.wait_at(first.metadata.message_id, &gate);
    let _answer = subscriber.deliver(&first);
    eventually!(ledger.is_at_gate());
    let _answers = Vec::from_iter(messages.iter().map(|one| subscriber.deliver(one)));
    subscriber.wait_until_received().await;
    gate.add_permits(2);
    running.wait_for_handled(42).await;
    running.stop().await.unwrap();
    assert_eq!(ledger.take_slices(), [ids([&first]), ids(&messages)]);
}

/// Delivers the messages during a pause, and resumes the consumer.
async fn after_a_pause<DB: LedgerDb>(
    fixture: &Fixture<DB>,
    ledger: &Ledger,
    messages: &[Message],
) -> Running<DB> {
    let (subscriber, running) = ledger.consume(fixture, options(), &[SLICES]);
    all_acknowledged(&subscriber, &[message(&paid("a", 1), "before", 1)]).await;
    pause(fixture, SLICES).await;
    all_acknowledged(&subscriber, messages).await;
    assert_eq!(ledger.take_slices().len(), 1);
    resume(fixture, SLICES).await;
    running
}

async fn parked_messages_form_slices_in_their_order<DB: LedgerDb>(fixture: Fixture<DB>) {
    let (ledger, messages) = (Ledger::open(&fixture).await, messages(30, 3));
    let running = after_a_pause(&fixture, &ledger, &messages).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;
    assert_eq!(running.consumer.counts().handled, 91);
    running.stop().await.unwrap();
    let set = HashSet::<MessageId>::from_iter;
    let slices = Vec::from_iter(ledger.take_slices().into_iter().map(set));
    assert_eq!(
        slices,
        Vec::from_iter(messages.chunks(30).map(ids).map(set))
    );
}

async fn a_poison_among_parked_messages_blocks_only_its_lane<DB: LedgerDb>(fixture: Fixture<DB>) {
    let (ledger, messages) = (Ledger::open(&fixture).await, messages(10, 3));
    ledger.poison(messages[14].metadata.message_id);
    let running = after_a_pause(&fixture, &ledger, &messages).await;
    eventually!(running.consumer.counts().handled == 29 && running.consumer.counts().dead == 1);
    assert_eq!(running.consumer.counts().failed_attempts, 1);
    running.stop().await.unwrap();
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM sums WHERE total = 3")
            .await,
        9
    );
}

async fn a_failed_slice_parks_only_the_lane_of_its_poison<DB: LedgerDb>(fixture: Fixture<DB>) {
    let ledger = Ledger::open(&fixture).await;
    let (subscriber, running) = ledger.consume(&fixture, options().concurrency(1), &[SLICES]);
    let messages = messages(10, 3);
    ledger.poison(messages[4].metadata.message_id);
    deliver_together(&ledger, &subscriber, &messages).await;
    eventually!(running.consumer.counts().dead == 1);
    let counts = running.consumer.counts();
    assert_eq!(
        (
            counts.handled,
            counts.failed_attempts,
            counts.batches_rolled_back
        ),
        (28, 1, 1)
    );
    assert_eq!(crate::support::parked(&fixture).await, 3);
    ledger.stop_failing();
    fixture.requeue(ParkedFilter::new()).await;
    running.wait_for_handled(31).await;
    running.stop().await.unwrap();
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM sums WHERE total = 3")
            .await,
        10
    );
}

async fn an_event_of_a_batch_handler_has_its_own_cause<DB: LedgerDb>(fixture: Fixture<DB>) {
    let ledger = Ledger::open(&fixture).await;
    let options = options().concurrency(1);
    let (subscriber, running) = ledger.consume(&fixture, options, &[SLICES_WITH_EVENTS]);
    deliver_together(&ledger, &subscriber, &messages(20, 1)).await;
    let counts = running.consumer.counts();
    running.stop().await.unwrap();
    assert_eq!(
        (
            counts.handled,
            counts.failed_attempts,
            counts.batches_rolled_back
        ),
        (21, 0, 1)
    );
    assert_eq!(fixture.events().await, 21);
    let causes = "SELECT count(DISTINCT causation_id) FROM outbox_message \
                  WHERE aggregate_id LIKE '%:' || substr(correlation_id, length('correlation-') + 1)";
    assert_eq!(fixture.number(causes).await, 21);
}

async fn the_option_decides_about_batches_of_both_kinds_of_handlers<DB: LedgerDb>(
    fixture: Fixture<DB>,
) {
    let ledger = Ledger::open(&fixture).await;
    // The sizes of the slices, and the number of batches.
    for (name, options, sizes, count) in [
        ("default", options().concurrency(1), vec![3], 1),
        ("off", batches(1), vec![1, 1, 1], 0),
        ("on", batches(4), vec![2, 1], 2),
    ] {
        let (subscriber, running) = ledger.consume(&fixture, options, &[SLICES]);
        let messages = Vec::from_iter((0..6).map(|n| {
            let (lane, id) = (format!("{name}-{n}"), AccountId::from("a".to_owned()));
            match n % 2 {
                0 => message(&paid("a", 1), &lane, 1),
                _ => message(&Summed { lane: id }, &lane, 1),
            }
        }));
        deliver_together(&ledger, &subscriber, &messages).await;
        let counts = running.consumer.counts();
        running.stop().await.unwrap();
        let found = Vec::from_iter(ledger.take_slices().iter().map(Vec::len));
        assert_eq!(
            (found, counts.batches, counts.handled),
            (sizes, count, 7),
            "{name}"
        );
    }
}

async fn faulty_batch_handlers_have_exact_effects<DB: LedgerDb>(fixture: Fixture<DB>) {
    let ledger = Ledger::open(&fixture).await;
    ledger.fail(5, outbox_test_support::seed());
    let tireless = RetryPolicy::new().max_attempts(1_000);
    let options = options().concurrency(2).retry(tireless);
    let (subscriber, running) = ledger.consume(&fixture, options, &[SLICES]);
    let messages = messages(15, 6);
    for _ in 0..2 {
        all_acknowledged(&subscriber, &messages).await;
    }
    running.wait_for_handled(90).await;
    running.stop().await.unwrap();
    ledger.has_sums(&fixture, &messages, 1).await;
}
