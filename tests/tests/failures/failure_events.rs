//! A message that has failed without an effect raises its handler's failure event.

use outbox_runtime::Tenants;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};

use self::Fault::*;

on_each_database!(
    #[ci(all)]
    each_final_failure_raises_one_event_with_its_cause,
    #[ci(all)]
    a_business_key_makes_the_event_unique,
    a_loop_ends,
    a_saga_compensates_a_request_that_has_failed,
    handle_all_makes_the_other_calls_before_it_reports_a_dead_letter,
);

const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
const FINISHED: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'discarded'";
const RAISED: &str = "SELECT count(*) FROM outbox_message WHERE event_type = 'JobFailed'";

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Fault {
    Nothing,
    Permanent,
    Transient,
    Panic,
    InFunction,
}

#[domain_event(version = 1)]
struct Job {
    fault: Fault,
}

#[domain_event(version = 1)]
struct JobFailed {
    fault: Fault,
}

#[domain_event(version = 1, key = "{job}")]
struct JobAbandoned {
    job: i64,
}

fn failed(job: Envelope<Job>) -> JobFailed {
    assert!(job.fault != InFunction, "a bug");
    JobFailed { fault: job.fault }
}

fn abandoned(_: Envelope<Job>) -> JobAbandoned {
    JobAbandoned { job: 1 }
}

fn work(job: &Envelope<Job>) -> Result<(), HandlerError> {
    match job.fault {
        Nothing => Ok(()),
        Transient => Err(HandlerError::transient("secret")),
        Panic => panic!("secret"),
        _ => Err(HandlerError::permanent("secret")),
    }
}

macro_rules! handlers {
    ($($name:ident($($argument:tt)*);)*) => {$(
        #[idempotent_handler(key = "{message_id}", $($argument)*)]
        async fn $name<DB: Backend>(job: Envelope<Job>, _: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
            work(&job)
        }
    )*};
}

handlers! {
    single(final_failure = failed);
    group(final_failure = failed, grouped);
    keyed(final_failure = abandoned);
    called(after = request);
}

#[idempotent_handler(key = "{message_id}", final_failure = failed)]
async fn slice<DB: Backend>(
    jobs: &[Envelope<Job>],
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    jobs.iter().try_for_each(work)
}

#[external_call(name = "job", on_unknown = repeat)]
async fn request(job: &Job, _: &Call) -> Result<(), CallError> {
    match job.fault {
        Permanent => Err(CallError::permanent("status 422")),
        Transient => Err(CallError::not_sent("status 429")),
        _ => Ok(()),
    }
}

#[idempotent_handler(consumer = "single", key = "{message_id}")]
async fn react<DB: Backend>(_: Envelope<JobFailed>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn again<DB: Backend>(
    event: Envelope<JobFailed>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.raise(Job { fault: event.fault })
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    faults: &[Fault],
) -> TestApp<DB> {
    let context = MessageContext::new()
        .correlation_id("process")
        .header("tenant", "blue");
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    for (id, &fault) in faults.iter().enumerate() {
        uow.raise_for("Job", id, 1, Job { fault }).unwrap();
    }
    uow.commit().await.unwrap();
    let outbox = Outbox::builder("test", fixture.pool.clone())
        .tenants(Tenants::header("tenant").separate_keys());
    let app = App::new(outbox.build().unwrap())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| consumers.contains(&name))
        .consumer_options(
            outbox_tests::consumer_options().retry(RetryPolicy::new().max_attempts(2)),
        );
    TestApp::start(app).await.unwrap()
}

async fn each_final_failure_raises_one_event_with_its_cause<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(
        &fixture,
        &["single", "group", "slice"],
        &[Nothing, Permanent, Transient, Panic],
    )
    .await;
    fixture.wait_for(FINISHED, 9).await;
    assert_eq!(fixture.number(RAISED).await, 9);
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 3 + 9 + 9)
        .await;
    eventually!(app.published::<JobFailed>().unwrap().len() == 9);
    let jobs = app.published::<Job>().unwrap();
    for Envelope { event, metadata } in app.published::<JobFailed>().unwrap() {
        let job = jobs.iter().find(|job| job.fault == event.fault).unwrap();
        assert_eq!(
            metadata.causation_id,
            Some(job.metadata.message_id.to_string())
        );
        assert_eq!(
            (&*metadata.correlation_id, &*metadata.headers["tenant"]),
            ("process", "blue")
        );
        assert!(
            metadata
                .headers
                .values()
                .all(|value| !value.contains("secret"))
        );
    }
    for job in &jobs {
        app.deliver(job).await.unwrap();
    }
    app.handle_all().await.unwrap();
    assert_eq!(fixture.number(RAISED).await, 9);
}

async fn a_business_key_makes_the_event_unique<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, &["keyed"], &[Permanent, Permanent]).await;
    fixture.wait_for(FINISHED, 2).await;
    assert_eq!(fixture.events().await, 3);
}

async fn handle_all_makes_the_other_calls_before_it_reports_a_dead_letter<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut faults = [Nothing; 61];
    faults[0] = Permanent;
    let app = start(&fixture, &["called"], &faults).await;
    app.handle_all().await.unwrap_err();
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        60
    );
}

async fn a_loop_ends<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, &["single", "again"], &[Permanent]).await;
    app.handle_all().await.unwrap_err();
    assert_eq!(
        (fixture.number(DEAD).await, fixture.number(RAISED).await),
        (1, 3)
    );
}

#[domain_event(version = 1)]
struct TripBooked {
    trip: i64,
}

#[domain_event(version = 1)]
struct SeatWanted {
    trip: i64,
}

#[domain_event(version = 1)]
struct SeatFailed {
    trip: i64,
}

#[domain_event(version = 1)]
struct TripCancelled {
    trip: i64,
}

#[saga(id = i64, events(SeatWanted, TripCancelled))]
struct Trip;

#[saga(consumer = "trip", correlate = trip)]
impl Trip {
    fn booked(_: &TripBooked, saga: &mut SagaContext<Self>) -> Self {
        let trip = saga.id();
        saga.raise_with_undo(SeatWanted { trip }, TripCancelled { trip });
        Self
    }

    fn refused(&mut self, _: &SeatFailed, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

fn seat_failed(event: Envelope<SeatWanted>) -> SeatFailed {
    SeatFailed { trip: event.trip }
}

#[idempotent_handler(consumer = "seats", key = "{message_id}", final_failure = seat_failed)]
async fn reserve_seat<DB: Backend>(
    _: Envelope<SeatWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("sold out"))
}

#[idempotent_handler(consumer = "seats", key = "{message_id}")]
async fn release_seat<DB: Backend>(
    _: Envelope<TripCancelled>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "rooms", key = "{message_id}")]
async fn release_room<DB: Backend>(
    _: Envelope<TripCancelled>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

async fn a_saga_compensates_a_request_that_has_failed<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rooms = "SELECT count(*) FROM inbox_message WHERE consumer = 'rooms'";
    let seats = "SELECT count(*) FROM inbox_message WHERE consumer = 'seats'";
    let app = start(&fixture, &["trip", "seats", "rooms"], &[]).await;
    let booked = of_tenant(TripBooked { trip: 7 });
    app.deliver(&booked).await.unwrap();
    app.handle_all().await.unwrap();

    let cancelled = app.published::<TripCancelled>().unwrap();
    assert_eq!(Vec::from_iter(cancelled.iter().map(|one| one.trip)), [7]);
    let metadata = &cancelled[0].metadata;
    assert_eq!(metadata.correlation_id, booked.metadata.correlation_id);
    assert_eq!(metadata.headers["tenant"], "blue");
    assert_eq!(fixture.number(rooms).await, 1);
    // The final failure has a key too.
    assert_eq!(fixture.number(seats).await, 2);
}

fn of_tenant<E: DomainEvent>(event: E) -> Envelope<E> {
    let mut event = envelope(event);
    event
        .metadata
        .headers
        .insert("tenant".to_owned(), "blue".to_owned());
    event
}

const REFUSE_EVENTS: &str = "CREATE TRIGGER refuse BEFORE INSERT ON outbox_message BEGIN SELECT raise(ABORT, 'forbidden'); END";

/// A `Job` that the handlers can't decode.
#[derive(Serialize, Deserialize)]
struct Unreadable {}

impl DomainEvent for Unreadable {
    const NAME: &'static str = "Job";
    const VERSION: u32 = 1;
}

/// After three crashes, the message is dead. The fourth was in the function of the event.
#[tokio::test]
async fn a_crash_loop_tries_the_event_once() {
    for (crashes, events) in [(3, 1), (4, 0)] {
        let fixture = outbox_tests::sqlite().await;
        // Retries are watched after a start beside another instance.
        let old = start(&fixture, &["single"], &[]).await;
        // Without its event, the first failure leaves a dead letter.
        fixture.run_sql(REFUSE_EVENTS).await;
        old.deliver(&of_tenant(Job { fault: Permanent }))
            .await
            .unwrap();
        fixture.wait_for(DEAD, 1).await;
        fixture.run_sql("DROP TRIGGER refuse").await;
        let _new = start(&fixture, &["single"], &[]).await;
        old.shutdown().await.unwrap();
        let crashed = format!(
            "INSERT INTO inbox_attempt SELECT consumer, message_id, 1, {crashes}, 0 FROM outbox_parked_message"
        );
        fixture.run_sql(&crashed).await;
        fixture.requeue(ParkedFilter::new()).await;
        fixture.wait_for("SELECT count(*) FROM outbox_parked_attempt WHERE cause LIKE 'the process crashed%'", 1).await;
        assert_eq!(fixture.number(RAISED).await, events);
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn a_missing_event_is_logged_and_keeps_the_dead_letter() {
        let (log, _guard) = Log::record();
        for reason in [
            "its function panicked",
            "unreadable",
            "refused",
            "forbidden",
        ] {
            let fixture = outbox_tests::sqlite().await;
            let app = start(&fixture, &["single"], &[]).await;
            log.clear();
            let delivered = match reason {
                "unreadable" => app.deliver(&of_tenant(Unreadable {})).await,
                "refused" => app.deliver(&envelope(Job { fault: Permanent })).await,
                "forbidden" => {
                    fixture.run_sql(REFUSE_EVENTS).await;
                    app.deliver(&of_tenant(Job { fault: Permanent })).await
                }
                _ => app.deliver(&of_tenant(Job { fault: InFunction })).await,
            };
            delivered.unwrap();
            assert_eq!((fixture.number(DEAD).await, fixture.events().await), (1, 0));
            let is_reported =
                |line: &str| line.contains("not raised its failure event") && line.contains(reason);
            assert!(log.text().lines().any(is_reported), "{}", log.text());
        }
    }
}
