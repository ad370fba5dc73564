//! An answer belongs to the event that was sent.

use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::Consumer;
use outbox_runtime::inbox::States;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options, message,
    on_each_database,
};

use super::shop::{Behaviour, DEAD, Provider, app};

on_each_database!(
    #[ci(all)]
    another_event_gets_no_answer_and_makes_its_own_call_after_a_requeue,
    #[ci(all)]
    a_corrected_event_has_a_new_key_for_the_provider,
    with_a_shared_key_only_the_sent_event_is_booked,
    another_event_does_not_continue_a_call_whose_result_is_unknown,
    an_empty_handler_stores_the_content_with_its_key,
);

#[domain_event(version = 1)]
struct Submitted {
    order: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct Booked {
    cents: i64,
    charged: i64,
}

#[domain_event(version = 1)]
struct NotBooked {}

fn not_booked(_: Envelope<Submitted>) -> NotBooked {
    NotBooked {}
}

#[external_call(name = "sender.charge", on_unknown = operator, timeout = "10m")]
async fn charge(
    event: &Submitted,
    call: &Call,
    provider: State<Provider>,
) -> Result<i64, CallError> {
    provider.charge(call.key(), true).await.map(|_| event.cents)
}

#[external_call(name = "sender.mail", on_unknown = repeat, handler(key = "{event.order}"))]
async fn mail(_: &Submitted, call: &Call, provider: State<Provider>) -> Result<(), CallError> {
    provider.charge(call.key(), true).await.map(drop)
}

#[idempotent_handler(consumer = "sender", key = "{event.order}", after = charge)]
#[idempotent_handler(consumer = "sender.final", key = "{event.order}", after = charge, final_failure = not_booked)]
#[idempotent_handler(consumer = "sender.shared", key = "{event.order}", after = charge, shared_key)]
async fn book<DB: Backend>(
    event: Envelope<Submitted>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(charged): Answer<i64>,
) -> Result<()> {
    let cents = event.cents;
    uow.raise(Booked { cents, charged })
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    provider: &Provider,
) -> TestApp<DB> {
    TestApp::start(app(fixture, consumers, provider))
        .await
        .unwrap()
}

async fn submit<DB: Backend>(app: &TestApp<DB>, cents: i64) {
    app.deliver(&envelope(Submitted { order: 1, cents }))
        .await
        .unwrap();
}

/// The booked amounts, each of which must be the charged one.
async fn booked<DB: Backend>(app: &TestApp<DB>, count: usize) -> Vec<i64> {
    eventually!(app.published::<Booked>().unwrap().len() >= count);
    let all = app.published::<Booked>().unwrap();
    assert!(all.iter().all(|one| one.cents == one.charged));
    all.iter().map(|one| one.cents).collect()
}

async fn another_event_gets_no_answer_and_makes_its_own_call_after_a_requeue<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::default();
    let app = start(&fixture, &["sender.final"], &provider).await;
    let gate = provider.gate.write().await;
    submit(&app, 100).await;
    eventually!(provider.counts() == (1, 1));
    submit(&app, 250).await;
    fixture.wait_for(DEAD, 1).await;
    drop(gate);
    assert_eq!(booked(&app, 1).await, [100]);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    assert_eq!(booked(&app, 2).await, [100, 250]);
    for cents in [100, 250] {
        submit(&app, cents).await;
    }
    app.handle_all().await.unwrap();
    assert_eq!(provider.counts(), (2, 2));
    assert!(app.published::<NotBooked>().unwrap().is_empty());
}

async fn a_corrected_event_has_a_new_key_for_the_provider<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Behaviour::Reject]);
    let app = start(&fixture, &["sender"], &provider).await;
    submit(&app, -100).await;
    fixture.wait_for(DEAD, 1).await;
    submit(&app, 100).await;
    assert_eq!(booked(&app, 1).await, [100]);
    let keys = provider.book().requests.clone();
    assert!(keys.len() == 2 && keys[0] != keys[1], "{keys:?}");
    let rejected = format!("{DEAD} AND last_cause LIKE '%422%'");
    assert_eq!(fixture.number(&rejected).await, 1);
    assert_eq!(
        fixture
            .number("SELECT count(call_id) FROM outbox_parked_message")
            .await,
        0
    );
}

async fn with_a_shared_key_only_the_sent_event_is_booked<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let app = start(&fixture, &["sender.shared"], &provider).await;
    let gate = provider.gate.write().await;
    submit(&app, 100).await;
    eventually!(provider.counts() == (1, 1));
    submit(&app, 250).await;
    let waiting = "SELECT count(*) FROM outbox_parked WHERE last_cause LIKE '%had its key first%'";
    fixture.wait_for(waiting, 1).await;
    drop(gate);
    assert_eq!(booked(&app, 1).await, [100]);
    app.handle_all().await.unwrap();
    assert_eq!(
        (booked(&app, 1).await, provider.counts()),
        (vec![100], (1, 1))
    );
}

async fn another_event_does_not_continue_a_call_whose_result_is_unknown<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([Behaviour::LoseAnswer]);
    let app = start(&fixture, &["sender"], &provider).await;
    submit(&app, 100).await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_call WHERE state = 'unknown'", 1)
        .await;
    submit(&app, 250).await;
    fixture
        .wait_for(&format!("{DEAD} AND last_cause LIKE '%other content%'"), 1)
        .await;
    let (filter, note) = (
        ParkedFilter::new().cause("other content"),
        Note::new("test", "twice").unwrap(),
    );
    let discarded = fixture.outbox.dead_letters().discard(filter, note);
    assert_eq!(discarded.finish().await.unwrap().done, 1);
    assert_eq!(provider.counts(), (1, 1));
}

async fn an_empty_handler_stores_the_content_with_its_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let subscriber = MockSubscriber::new();
    let mut states = States::default();
    states.insert(provider.clone());
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(consumer_options())
        .select_consumers(|name| name == "sender.mail");
    let running = RunningConsumer::start(consumer);
    for (sequence, cents) in [(1, 100), (2, 100), (3, 250)] {
        let message = message(&Submitted { order: 1, cents }, "order", sequence);
        subscriber.deliver(&message).await.unwrap();
        running.wait_for_handled(1).await;
    }
    fixture.wait_for(DEAD, 1).await;
    running.stop().await.unwrap();
    assert_eq!(provider.counts(), (1, 1));
}
