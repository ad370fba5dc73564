//! Two messages with one idempotency key.

use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::dead_letters::{
    NextStep, Note, OperatorAction, ParkedFilter, Refusal, Selection,
};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};
use tokio::sync::Semaphore;

use crate::support::{
    Account, AccountId, Behaviour, LedgerError, Running, Script, balance, consumer, open_accounts,
    options, parked,
};

on_each_database!(
    another_message_under_a_sequence_key_is_a_dead_letter_until_it_is_requeued,
    #[ci(all)]
    a_reused_key_in_a_batch_is_parked_alone,
    a_reused_key_behind_a_parked_message_is_not_dropped,
    a_requeue_for_another_cause_does_not_accept_a_reused_key,
    #[ci(all)]
    a_run_leaves_a_conflict_alone_that_its_first_chunk_has_released,
    a_requeue_by_id_refuses_a_conflict_after_its_preview,
    #[ci(all)]
    another_event_under_a_known_key_is_a_dead_letter_that_delays_nothing,
    #[ci(all)]
    another_event_is_found_in_a_batch_and_after_a_pause,
    a_key_of_the_previous_release_counts_as_equal,
);

const BY_SEQUENCE: &str = "refunds.by_sequence";
const BY_ACCOUNT: &str = "refunds.by_account";

const OTHER: &str =
    "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND last_cause LIKE '%other content%'";
const REUSED: &str = "SELECT count(*) FROM outbox_parked \
                      WHERE state = 'dead' AND last_cause LIKE '%another id%sequence%requeue%discard%'";

#[domain_event(version = 1, name = "money.refunded")]
struct Refunded {
    account: AccountId,
    cents: i64,
}

#[idempotent_handler(consumer = "refunds.by_sequence", key = "{aggregate_id}:{sequence}")]
#[idempotent_handler(consumer = "refunds.by_account", key = "{event.account}")]
async fn pay_back<DB: Stores<Account>>(
    event: Envelope<Refunded>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    let mut account = uow.get::<Account>(&event.account).await?;
    account.credit(event.cents);
    uow.save(&mut account).await?;
    let context = uow.context();
    script.play(BY_SEQUENCE, &event.metadata, context).await
}

/// A message with a new id. The tests use powers of ten, so each digit of a balance counts the effects of one message.
fn refund(account: &str, sequence: i64, cents: i64) -> Message {
    let event = Refunded {
        account: AccountId::from(account.to_owned()),
        cents,
    };
    message(&event, account, sequence)
}

struct Service<DB: TestDatabase> {
    subscriber: MockSubscriber,
    script: Script,
    running: Running<DB>,
}

impl<DB: TestDatabase> Service<DB> {
    async fn start(
        fixture: &Fixture<DB>,
        consumers: &'static [&'static str],
        options: ConsumerOptions,
    ) -> Self {
        open_accounts(fixture, &["a", "b", "c", "d"]).await;
        let subscriber = MockSubscriber::new();
        let script = Script::default();
        let consumer = consumer(fixture, &subscriber, &script, consumers).with_options(options);
        Self {
            subscriber,
            script,
            running: Running::start(consumer),
        }
    }

    /// Delivers a message, and waits for its acknowledgement.
    async fn deliver(&self, message: &Message) {
        let outcome = self.subscriber.deliver(message).await.unwrap();
        assert_eq!(outcome, DeliveryOutcome::Acknowledged);
    }

    /// Parks a dead letter, and behind it a message whose key is in the inbox. Returns the selection of both by their ids.
    async fn hide_conflict(&self, fixture: &Fixture<DB>, account: &str) -> Selection {
        self.deliver(&refund(account, 1, 1)).await;
        let poison = Behaviour::Fail(FailureKind::Permanent);
        self.script.set(BY_SEQUENCE, [poison]);
        self.deliver(&refund(account, 2, 10)).await;
        self.deliver(&refund(account, 1, 100)).await;
        let both = ParkedFilter::new().parked().aggregate_id(account);
        let page = fixture.outbox.dead_letters().list(&both, None, 3).await;
        page.unwrap().messages.iter().map(|one| one.id).collect()
    }
}

/// Lets the clock of SQLite, which has milliseconds, tell what follows from what came before.
async fn next_millisecond() {
    tokio::time::sleep(Duration::from_millis(2)).await;
}

async fn another_message_under_a_sequence_key_is_a_dead_letter_until_it_is_requeued<DB>(
    fixture: Fixture<DB>,
) where
    DB: TestDatabase,
{
    let service = Service::start(&fixture, &[BY_SEQUENCE], options()).await;
    let old = refund("a", 1, 1);
    let new = refund("a", 1, 10);
    service.deliver(&old).await;
    service.deliver(&old).await;
    assert_eq!(parked(&fixture).await, 0, "a redelivery is a duplicate");
    for message in [&new, &new, &old] {
        service.deliver(message).await;
    }
    assert_eq!(fixture.number(REUSED).await, 1);
    assert_eq!(parked(&fixture).await, 1);
    assert_eq!(balance(&fixture, "a").await, 1);

    // The operator's decision also holds for the retries of the handler.
    let failures = [Behaviour::Fail(FailureKind::Transient), Behaviour::Panic];
    service.script.set(BY_SEQUENCE, failures);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    service.running.wait_for_handled(2).await;
    service.deliver(&new).await;
    service.deliver(&old).await;
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(balance(&fixture, "a").await, 11);

    // It does not hold for a third message.
    service.deliver(&refund("a", 1, 100)).await;
    fixture.wait_for(REUSED, 1).await;
    service.running.stop().await.unwrap();
    assert_eq!(balance(&fixture, "a").await, 11);
}

async fn a_reused_key_in_a_batch_is_parked_alone<DB: TestDatabase>(fixture: Fixture<DB>) {
    let options = options().concurrency(1).batch_all(8);
    let service = Service::start(&fixture, &[BY_SEQUENCE], options).await;
    let redelivered = refund("b", 1, 1);
    service.deliver(&refund("a", 1, 1)).await;
    service.deliver(&redelivered).await;

    // While a handler waits, the next batch fills.
    let gate = Arc::new(Semaphore::new(0));
    let wait = Behaviour::WaitFor(Arc::clone(&gate));
    service.script.set(BY_SEQUENCE, [wait]);
    let first = service.subscriber.deliver(&refund("d", 1, 1));
    service.script.wait_for_attempts(3).await;
    let batch = [refund("a", 1, 10), redelivered, refund("c", 1, 1)];
    let outcomes = batch.map(|message| service.subscriber.deliver(&message));
    service.subscriber.wait_until_received().await;
    gate.add_permits(1);
    for outcome in outcomes.into_iter().chain([first]) {
        assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    assert_eq!(service.running.consumer.counts().batches_rolled_back, 1);
    service.running.stop().await.unwrap();
    assert_eq!(fixture.number(REUSED).await, 1);
    assert_eq!(parked(&fixture).await, 1);
    for account in ["a", "b", "c", "d"] {
        assert_eq!(balance(&fixture, account).await, 1, "{account}");
    }
}

async fn a_reused_key_behind_a_parked_message_is_not_dropped<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture, &[BY_SEQUENCE], options()).await;
    service.deliver(&refund("a", 1, 1)).await;
    let poison = Behaviour::Fail(FailureKind::Permanent);
    service.script.set(BY_SEQUENCE, [poison]);
    service.deliver(&refund("a", 2, 10)).await;
    // The first of these keys is in the inbox, and the second one belongs to the dead letter.
    for (sequence, cents) in [(1, 100), (2, 1_000), (3, 10_000)] {
        service.deliver(&refund("a", sequence, cents)).await;
    }
    assert_eq!(parked(&fixture).await, 4);

    for (handled, cents) in [(2, 11), (3, 111)] {
        assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
        service.running.wait_for_handled(handled).await;
        fixture.wait_for(REUSED, 1).await;
        assert_eq!(balance(&fixture, "a").await, cents);
    }
    let note = Note::new("test", "the producer has sent it twice").unwrap();
    let dead = ParkedFilter::new().cause("another id");
    let discarded = fixture.outbox.dead_letters().discard(dead, note);
    assert_eq!(discarded.finish().await.unwrap().done, 1);
    service.running.wait_for_handled(4).await;
    service.running.stop().await.unwrap();
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(balance(&fixture, "a").await, 10_111);
}

async fn a_requeue_for_another_cause_does_not_accept_a_reused_key<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let options = options().retry(RetryPolicy::new().on_dead(OnDead::Continue));
    let service = Service::start(&fixture, &[BY_SEQUENCE], options).await;
    let poison = Behaviour::Fail(FailureKind::Permanent);
    service.script.set(BY_SEQUENCE, [poison]);
    service.deliver(&refund("a", 1, 1)).await;
    service.deliver(&refund("a", 1, 10)).await;
    assert_eq!(balance(&fixture, "a").await, 10);

    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    let unfinished = "SELECT count(*) FROM outbox_parked WHERE state <> 'dead'";
    fixture.wait_for(unfinished, 0).await;
    assert_eq!(balance(&fixture, "a").await, 10);
    assert_eq!(fixture.number(REUSED).await, 1);

    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    service.running.wait_for_handled(2).await;
    service.running.stop().await.unwrap();
    assert_eq!(balance(&fixture, "a").await, 11);
}

async fn a_run_leaves_a_conflict_alone_that_its_first_chunk_has_released<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture, &[BY_SEQUENCE], options()).await;
    let dead_letters = fixture.outbox.dead_letters();
    let note = || Note::new("test", "the poison is gone").unwrap();
    for (conflicts, account, cents) in [(1, "a", 11), (2, "b", 1), (3, "c", 11)] {
        let ids = service.hide_conflict(&fixture, account).await;
        let dead = ParkedFilter::new().aggregate_id(account);
        let (run, refusals) = match account {
            "a" => (dead_letters.requeue(dead, note()), vec![]),
            "b" => (dead_letters.discard(dead, note()), vec![]),
            _ => (
                dead_letters.requeue(ids, note()),
                vec![Refusal::FailedSince],
            ),
        };
        let mut run = run.chunk_size(1);
        let mode = || Mode::Apply(note());
        fixture
            .outbox
            .pause_consumer(BY_SEQUENCE, mode())
            .await
            .unwrap();
        run.next_chunk().await.unwrap();
        next_millisecond().await;
        fixture
            .outbox
            .resume_consumer(BY_SEQUENCE, mode())
            .await
            .unwrap();
        fixture.wait_for(REUSED, conflicts).await;

        let totals = run.finish().await.unwrap();
        let refused = Vec::from_iter(totals.refusals.iter().map(|one| one.first));
        assert_eq!((totals.done, refused), (1, refusals), "{account}");
        assert_eq!(fixture.number(REUSED).await, conflicts, "{account}");
        assert_eq!(balance(&fixture, account).await, cents, "{account}");
    }
    service.running.stop().await.unwrap();

    // Operators select all of these conflicts by their cause.
    let causes = fixture.outbox.operations().message_causes(10).await;
    let causes = causes.unwrap().causes;
    let found = Vec::from_iter(causes.iter().map(|one| (one.dead, one.next_step())));
    assert_eq!(found, [(3, NextStep::DecideKeyConflict)]);
}

async fn a_requeue_by_id_refuses_a_conflict_after_its_preview<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture, &[BY_SEQUENCE], options()).await;
    let ids = service.hide_conflict(&fixture, "a").await;
    let operations = fixture.outbox.operations();
    let preview = operations.preview_messages(OperatorAction::Requeue, ids.clone());
    let previewed = preview.await.unwrap().selection;
    next_millisecond().await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    fixture.wait_for(REUSED, 1).await;

    let dead_letters = fixture.outbox.dead_letters();
    for (selection, expected) in [(previewed, Some(Refusal::FailedSince)), (ids, None)] {
        let mut run = dead_letters.requeue(selection, Note::new("test", "fixed").unwrap());
        let outcomes = run.next_chunk().await.unwrap().unwrap().outcomes;
        assert_eq!(outcomes[1].refusal, expected);
    }
    service.running.wait_for_handled(3).await;
    service.running.stop().await.unwrap();
    assert_eq!(balance(&fixture, "a").await, 111);
}

async fn another_event_under_a_known_key_is_a_dead_letter_that_delays_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture, &[BY_ACCOUNT], options()).await;
    let first = refund("a", 1, 1);
    let other = refund("a", 3, 10);
    let mut next = refund("b", 5, 1);
    next.metadata.aggregate.as_mut().unwrap().aggregate_id = "a".to_owned();
    for message in [&first, &first, &refund("a", 2, 1), &other, &other, &next] {
        service.deliver(message).await;
    }
    assert_eq!(
        (balance(&fixture, "a").await, balance(&fixture, "b").await),
        (1, 1)
    );
    let causes = fixture.texts("SELECT last_cause FROM outbox_parked").await;
    let names = |message: &Message| causes[0].contains(&message.metadata.message_id.to_string());
    assert!(
        causes.len() == 1 && names(&first) && names(&other),
        "{causes:?}"
    );

    // It is raised twice too, and still has one effect.
    service.deliver(&refund("a", 6, 10)).await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 2);
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 0)
        .await;
    for message in [&other, &refund("a", 7, 10), &first] {
        service.deliver(message).await;
    }
    assert_eq!(
        (parked(&fixture).await, balance(&fixture, "a").await),
        (0, 11)
    );

    let unwanted = refund("a", 8, 100);
    service.deliver(&unwanted).await;
    let note = Note::new("test", "it was paid in cash").unwrap();
    let discarded = fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new(), note);
    assert_eq!(discarded.finish().await.unwrap().done, 1);
    service.deliver(&unwanted).await;
    service.running.stop().await.unwrap();
    assert_eq!(
        (parked(&fixture).await, balance(&fixture, "a").await),
        (0, 11)
    );
}

async fn another_event_is_found_in_a_batch_and_after_a_pause<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(
        &fixture,
        &[BY_ACCOUNT],
        options().concurrency(1).batch_all(8),
    )
    .await;
    let in_one_batch = async |attempts, cents: [i64; 3]| {
        let gate = Arc::new(Semaphore::new(0));
        service
            .script
            .set(BY_SEQUENCE, [Behaviour::WaitFor(Arc::clone(&gate))]);
        fixture
            .run_sql("DELETE FROM inbox_message WHERE idempotency_key = 'd'")
            .await;
        let first = service.subscriber.deliver(&refund("d", 1, 1));
        service.script.wait_for_attempts(attempts).await;
        let batch = ["a", "b", "c"].into_iter().zip(cents);
        let batch =
            batch.map(|(account, cents)| service.subscriber.deliver(&refund(account, 1, cents)));
        let outcomes = Vec::from_iter(batch);
        service.subscriber.wait_until_received().await;
        gate.add_permits(1);
        for outcome in outcomes.into_iter().chain([first]) {
            assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
    };
    in_one_batch(1, [1, 1, 1]).await;
    in_one_batch(5, [1, 10, 1]).await;
    assert_eq!(service.running.consumer.counts().batches_rolled_back, 1);
    assert_eq!(
        (fixture.number(OTHER).await, parked(&fixture).await),
        (1, 1)
    );

    let mode = || Mode::Apply(Note::new("test", "maintenance").unwrap());
    fixture
        .outbox
        .pause_consumer(BY_ACCOUNT, mode())
        .await
        .unwrap();
    for message in [refund("a", 2, 1), refund("c", 2, 10)] {
        service.deliver(&message).await;
    }
    fixture
        .outbox
        .resume_consumer(BY_ACCOUNT, mode())
        .await
        .unwrap();
    fixture.wait_for(OTHER, 2).await;
    service.running.stop().await.unwrap();
    assert_eq!(parked(&fixture).await, 2);
    for account in ["a", "b", "c"] {
        assert_eq!(balance(&fixture, account).await, 1, "{account}");
    }
}

async fn a_key_of_the_previous_release_counts_as_equal<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture, &[BY_ACCOUNT], options()).await;
    service.deliver(&refund("a", 1, 1)).await;
    fixture
        .run_sql("UPDATE inbox_message SET content = NULL")
        .await;
    service.deliver(&refund("a", 1, 10)).await;
    assert_eq!(service.running.consumer.counts().duplicates, 1);
    service.running.stop().await.unwrap();
    assert_eq!(parked(&fixture).await, 0);
    assert_eq!(balance(&fixture, "a").await, 1);
}
