//! Enums that wrap events, in sagas, external calls, jobs and schedules.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::jobs::{CancelOutcome, JobState};
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::saga::SagaStatus;
use outbox_runtime::testing::{SagaTest, TestApp, event};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

on_each_database!(
    a_saga_takes_and_raises_enums,
    one_call_sends_the_mail_of_three_events,
    a_job_of_an_enum_is_enqueued_listed_and_cancelled,
    a_schedule_raises_the_wrapped_event,
);

macro_rules! events {
    ($($name:ident),*) => {$(
        #[domain_event(version = 1)]
        #[derive(Debug, Clone, PartialEq)]
        struct $name {
            policy: i64,
        }
    )*};
}

events!(Issued, Renewed, Lapsed, Charged, Refunded);

#[domain_event(transparent)]
#[derive(Debug, Clone, PartialEq)]
enum PolicyEvent {
    Issued(Issued),
    Renewed(Box<Renewed>),
    Lapsed(Lapsed),
}

impl PolicyEvent {
    fn policy(&self) -> i64 {
        match self {
            Self::Issued(event) => event.policy,
            Self::Renewed(event) => event.policy,
            Self::Lapsed(event) => event.policy,
        }
    }
}

const fn issued(policy: i64) -> PolicyEvent {
    PolicyEvent::Issued(Issued { policy })
}

fn renewed(policy: i64) -> PolicyEvent {
    PolicyEvent::Renewed(Box::new(Renewed { policy }))
}

const fn lapsed(policy: i64) -> PolicyEvent {
    PolicyEvent::Lapsed(Lapsed { policy })
}

#[domain_event(transparent)]
#[derive(Debug, Clone, PartialEq)]
enum Booking {
    Charged(Charged),
    Refunded(Refunded),
}

const fn charged(policy: i64) -> Booking {
    Booking::Charged(Charged { policy })
}

const fn refunded(policy: i64) -> Booking {
    Booking::Refunded(Refunded { policy })
}

#[saga(id = i64, events(Booking))]
struct Premiums {}

#[saga(consumer = "flows.premiums", correlate = policy)]
impl Premiums {
    fn issued(event: &Issued, saga: &mut SagaContext<Self>) -> Self {
        saga.raise_with_undo(charged(event.policy), refunded(event.policy));
        Self {}
    }

    #[correlate(event.policy())]
    fn changed(&mut self, event: &PolicyEvent, saga: &mut SagaContext<Self>) -> Next {
        if let PolicyEvent::Lapsed(_) = event {
            saga.compensate();
            return Next::Complete;
        }
        saga.raise(charged(saga.id() + 100));
        Next::Wait
    }

    #[after_end]
    fn late(&mut self, _: &PolicyEvent, saga: &mut SagaContext<Self>) {
        saga.raise(refunded(saga.id() + 200));
    }
}

#[saga(id = i64)]
struct History {
    changes: u32,
}

#[saga(consumer = "flows.history")]
impl History {
    #[correlate(event.policy())]
    fn first(_: &PolicyEvent, _: &mut SagaContext<Self>) -> Self {
        Self { changes: 1 }
    }

    fn later(&mut self, _: &PolicyEvent, _: &mut SagaContext<Self>) -> Next {
        self.changes += 1;
        Next::Wait
    }
}

#[saga(id = i64)]
struct Welcome {}

#[saga(consumer = "flows.welcome", correlate = policy)]
impl Welcome {
    fn issued(_: &Issued, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

/// The requests and the answers.
#[derive(Clone, Default)]
struct Seen(Arc<Mutex<Vec<(&'static str, PolicyEvent)>>>);

impl Seen {
    fn add(&self, place: &'static str, event: &PolicyEvent) {
        self.0.lock().unwrap().push((place, event.clone()));
    }

    fn at(&self, place: &str) -> Vec<PolicyEvent> {
        let all = self.0.lock().unwrap();
        let own = all.iter().filter(|(name, _)| *name == place);
        own.map(|(_, event)| event.clone()).collect()
    }
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
) -> (TestApp<DB>, Seen) {
    let seen = Seen::default();
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(move |name| name == consumer)
        .state(seen.clone());
    (TestApp::start(app).await.unwrap(), seen)
}

async fn handle<DB: TestDatabase>(app: &TestApp<DB>, events: &[PolicyEvent]) {
    let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
    for (sequence, event) in (1..).zip(events) {
        uow.raise_for("Policy", 1, sequence, event.clone()).unwrap();
    }
    uow.commit().await.unwrap();
    app.handle_all().await.unwrap();
}

fn bookings<DB: TestDatabase>(app: &TestApp<DB>) -> Vec<Booking> {
    let all = app.published::<Booking>().unwrap();
    all.into_iter().map(|one| one.event).collect()
}

/// `Issued` has a method of its own before the end, and that of the enum after it.
async fn a_saga_takes_and_raises_enums<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, _) = start(&fixture, "flows.premiums").await;
    handle(&app, &[issued(1), renewed(1), lapsed(1), issued(1)]).await;
    assert_eq!(
        bookings(&app),
        [charged(1), charged(101), refunded(1), refunded(201)]
    );
}

#[test]
fn the_test_kit_delivers_an_enum_or_its_event_to_either_method() {
    let mut test = SagaTest::<Premiums>::new();
    assert_eq!(test.deliver(Renewed { policy: 1 }), []);
    assert_eq!(
        test.deliver(issued(1)),
        [event(charged(1)), event(Charged { policy: 101 })]
    );
    assert_eq!(test.deliver(lapsed(1)), [event(refunded(1))]);
    assert_eq!(test.status(), SagaStatus::Compensated);
}

#[test]
fn one_enum_starts_and_continues_a_saga() {
    let mut test = SagaTest::<History>::new();
    for event in [renewed(1), issued(1), renewed(1)] {
        test.deliver(event);
    }
    assert_eq!(test.state().unwrap().changes, 3);
}

#[test]
#[should_panic(
    expected = "has no method for Lapsed v1; add one that takes this event\norder of arrival: Issued, Renewed, Lapsed"
)]
fn only_a_variant_may_lack_a_method_in_the_test_kit() {
    let mut test = SagaTest::<Welcome>::new();
    test.deliver(issued(1));
    test.deliver(renewed(1));
    test.deliver(Lapsed { policy: 1 });
}

#[external_call(name = "flows.mail", on_unknown = ask(find_mail))]
async fn send_mail(
    event: &PolicyEvent,
    _: &Call,
    State(seen): State<Seen>,
) -> Result<i64, CallError> {
    seen.add("sent", event);
    match event {
        PolicyEvent::Lapsed(_) => Err(CallError::unknown("no reply")),
        _ => Ok(10),
    }
}

async fn find_mail(
    event: &PolicyEvent,
    _: &Call,
    State(seen): State<Seen>,
) -> Result<Lookup<i64>, CallError> {
    seen.add("asked", event);
    Ok(Lookup::Found(20))
}

#[idempotent_handler(consumer = "flows.mail", key = "{message_id}", after = send_mail)]
async fn bill_mail<DB: Backend>(
    _: &PolicyEvent,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(price): Answer<i64>,
) -> Result<()> {
    uow.raise(charged(price))
}

async fn one_call_sends_the_mail_of_three_events<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, seen) = start(&fixture, "flows.mail").await;
    let events = [issued(1), renewed(1), lapsed(1)];
    handle(&app, &events).await;
    assert_eq!(seen.at("sent"), events);
    assert_eq!(seen.at("asked"), [lapsed(1)]);
    let mut prices = bookings(&app);
    prices.sort_by_key(|one| *one == charged(20));
    assert_eq!(prices, [charged(10), charged(10), charged(20)]);
    let sql = "SELECT count(*) FROM inbox_call WHERE name = 'flows.mail'";
    assert_eq!(fixture.number(sql).await, 3);
}

fn not_printed(event: &PolicyEvent) -> Booking {
    refunded(event.policy())
}

#[job(
    name = "flows.print",
    queue(per = "{event.policy()}", each = 1),
    unique = "{event_type}:{event.policy()}",
    final_failure = not_printed
)]
async fn print(event: &PolicyEvent) -> Result<i64, HandlerError> {
    match event.policy() {
        4 => Err(HandlerError::permanent("no paper")),
        policy => Ok(policy * 10),
    }
}

async fn a_job_of_an_enum_is_enqueued_listed_and_cancelled<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, _) = start(&fixture, "flows.print").await;
    let jobs = app
        .outbox()
        .jobs::<print>(MessageContext::new(), "ada")
        .unwrap();
    jobs.enqueue(issued(1)).await.unwrap();
    jobs.enqueue(renewed(2)).await.unwrap();
    let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
    let later = uow.enqueue_after::<print>("ada", lapsed(3), Duration::from_hours(1));
    let later = later.await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(
        jobs.cancel(later).await.unwrap(),
        Some(CancelOutcome::Cancelled)
    );
    jobs.enqueue(lapsed(4)).await.unwrap();
    app.handle_all().await.unwrap();

    let mut listed = jobs.list(&[], None, 10).await.unwrap();
    listed.sort_by_key(|job| job.event.as_ref().unwrap().policy());
    let listed = listed
        .into_iter()
        .map(|job| (job.event.unwrap(), job.state, job.result));
    let expected = [
        (issued(1), JobState::Done, Some(10)),
        (renewed(2), JobState::Done, Some(20)),
        (lapsed(3), JobState::Cancelled, None),
        (lapsed(4), JobState::Failed, None),
    ];
    assert_eq!(Vec::from_iter(listed), expected);
    assert_eq!(bookings(&app), [refunded(4)]);
    let sql = "SELECT count(*) FROM inbox_failure WHERE event_type = 'Refunded'";
    assert_eq!(fixture.number(sql).await, 1);
}

#[domain_event(version = 1, key = "{policy}")]
struct ReviewDue {
    policy: i64,
}

#[domain_event(transparent)]
enum Reminder {
    Charged(Charged),
    Review(ReviewDue),
}

async fn a_schedule_raises_the_wrapped_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let review = || Reminder::Review(ReviewDue { policy: 1 });
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let cron = Cron::new("0 0 * * *", "UTC").unwrap();
    uow.raise_every(review(), cron).await.unwrap();
    uow.commit().await.unwrap();
    let sql = "SELECT count(*) FROM outbox_recurring WHERE name = 'ReviewDue/1' AND event_type = 'ReviewDue'";
    assert_eq!(fixture.number(sql).await, 1);

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    assert!(uow.cancel_recurring(&review()).await.unwrap());
    uow.commit().await.unwrap();
    assert_eq!(fixture.number(sql).await, 0);
}
