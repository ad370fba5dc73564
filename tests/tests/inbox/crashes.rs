//! A message that crashes the process becomes a dead letter, and its neighbours are handled.

use std::collections::HashMap;
use std::env;
use std::process::{self, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::{Message, MessageId};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message, on_each_database};
use sqlx::Pool;
use tokio::sync::Semaphore;
use uuid::Uuid;

use crate::support::{
    Behaviour, CREDIT, Noted, Running, Script, acknowledged, balance, consumer, noted,
    open_accounts, options, paid, parked,
};

on_each_database!(
    #[slow]
    a_handler_that_crashes_the_process_gets_a_dead_letter,
    #[slow]
    a_parked_message_that_crashes_the_process_does_not_wait_for_a_lease,
    #[slow]
    a_saga_that_crashes_the_process_gets_a_dead_letter,
    a_call_that_crashes_the_process_gets_a_dead_letter_and_stays_unknown,
    #[slow]
    a_lookup_between_two_crashes_does_not_reset_their_count,
    a_call_for_an_operator_is_not_repeated_after_a_crash,
    instances_that_share_calls_suspect_no_crash,
    shutdowns_during_a_handler_do_not_count_as_crashes,
);

/// The database and the consumer of the child process.
const DATABASE: &str = "OUTBOX_CRASHES_DATABASE";
const CONSUMER: &str = "OUTBOX_CRASHES_CONSUMER";
const CRASHED: i32 = 70;
const POISON: i64 = 3;

const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND last_cause LIKE '%crashed%3 times%'";
const ATTEMPTS: &str = "SELECT count(*) FROM inbox_attempt";

#[domain_event(version = 1)]
struct ExportWanted {
    number: i64,
}

impl ExportWanted {
    fn export(&self) -> Noted {
        if self.number == POISON {
            // Like an abort, without a core dump.
            process::exit(CRASHED);
        }
        Noted {
            number: self.number,
        }
    }
}

#[idempotent_handler(consumer = "crash.handler", key = "{message_id}")]
async fn export<DB: Backend>(
    event: Envelope<ExportWanted>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.raise(event.export())
}

#[saga(id = i64, events(Noted))]
struct Export;

#[saga(consumer = "crash.saga", correlate = number)]
impl Export {
    fn wanted(event: &ExportWanted, saga: &mut SagaContext<Self>) -> Self {
        saga.raise(event.export());
        Self
    }
}

macro_rules! calling {
    ($call:ident, $handler:ident, $name:literal, $($on_unknown:tt)+) => {
        #[external_call(name = $name, on_unknown = $($on_unknown)+, timeout = "1h", concurrency = 1)]
        async fn $call(event: &ExportWanted, _: &Call) -> Result<i64, CallError> {
            Ok(event.export().number)
        }

        #[idempotent_handler(consumer = $name, key = "{message_id}", after = $call)]
        async fn $handler<DB: Backend>(
            _: Envelope<ExportWanted>,
            uow: &mut UnitOfWork<'_, DB>,
            Answer(number): Answer<i64>,
        ) -> Result<()> {
            uow.raise(Noted { number })
        }
    };
}

calling!(repeatable, repeated, "crash.repeat", repeat);
calling!(looked_up, found, "crash.ask", ask(look_up));
calling!(unrepeatable, settled, "crash.operator", operator);

async fn look_up(_: &ExportWanted, _: &Call) -> Result<Lookup<i64>, CallError> {
    Ok(Lookup::NotFound)
}

#[domain_event(version = 1)]
struct ReportWanted {}

/// It fails three times for each message.
#[external_call(name = "flaky", on_unknown = repeat, timeout = "1h", concurrency = 1)]
async fn flaky(
    _: &ReportWanted,
    call: &Call,
    State(attempts): State<AttemptCounts>,
) -> Result<(), CallError> {
    attempts.next(call.metadata()).map_err(CallError::unknown)
}

#[idempotent_handler(consumer = "crash.none", key = "{message_id}", after = flaky)]
async fn reported<DB: Backend>(
    _: Envelope<ReportWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

#[derive(Clone, Default)]
struct AttemptCounts(Arc<Mutex<HashMap<MessageId, u32>>>);

impl AttemptCounts {
    /// Each fourth try of a message succeeds.
    fn next(&self, metadata: &Metadata) -> Result<(), &'static str> {
        let mut attempts = self.0.lock().unwrap();
        let count = attempts.entry(metadata.message_id).or_default();
        *count += 1;
        count.is_multiple_of(4).then_some(()).ok_or("busy")
    }
}

/// The messages that the broker delivers at each start.
fn exports() -> impl Iterator<Item = Message> {
    (1..=6_u8).map(|number| {
        let event = ExportWanted {
            number: number.into(),
        };
        let mut message = message(&event, &number.to_string(), 1);
        message.metadata.message_id = MessageId::from_uuid(Uuid::from_u128(number.into()));
        message
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::MySqlPool::connect(&url).await.unwrap();
        return serve(pool).await;
    }
    match url.starts_with("postgres") {
        true => serve(Pool::<sqlx::Postgres>::connect(&url).await.unwrap()).await,
        false => serve(Pool::<sqlx::Sqlite>::connect(&url).await.unwrap()).await,
    }
}

/// Runs until each message is handled or dead.
async fn serve<DB: TestDatabase>(pool: Pool<DB>) {
    let subscriber = MockSubscriber::new();
    let wanted = env::var(CONSUMER).unwrap();
    let policy = RetryPolicy::new().permanent_attempts(match wanted.as_str() {
        "crash.operator" => 1,
        _ => 100,
    });
    let consumer = Consumer::new(Outbox::new("test", pool.clone()), subscriber.clone())
        .with_options(options().batch_all(4).retry(policy))
        .select_consumers(move |name| name == wanted);
    let outcomes: Vec<_> = exports().map(|one| subscriber.deliver(&one)).collect();
    let finished = async {
        for outcome in outcomes {
            outcome.await.unwrap();
        }
        let unfinished = "SELECT count(*) FROM outbox_parked WHERE state <> 'dead'";
        eventually!(DB::number(&pool, unfinished).await == 0);
    };
    consumer.run_until(finished).await.unwrap();
}

/// Starts the service until it stays up, like a supervisor. Returns the number of crashes.
async fn supervise<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &str, waits: bool) -> u32 {
    for crashes in 0..10 {
        let mut service = process::Command::new(env::current_exe().unwrap());
        service.args(["--ignored", "--exact", "crashes::child_process"]);
        service.env(DATABASE, &fixture.url).env(CONSUMER, consumer);
        service.stdout(Stdio::null());
        let status = tokio::task::spawn_blocking(move || service.status());
        let status = status.await.unwrap().unwrap();
        if status.success() {
            assert_eq!(parked(fixture).await + noted(fixture).await.len() as i64, 6);
            return crashes;
        }
        assert_eq!(status.code(), Some(CRASHED));
        if waits {
            fixture.expire("outbox_lease", "ends_at").await;
        }
        fixture.expire("inbox_attempt", "started_at").await;
        fixture.expire("inbox_call", "lease_until").await;
        fixture.make_due().await;
    }
    panic!("the service never stays up");
}

/// Checks that only the poison is dead, after one crash without a watch, one with it, and three alone.
async fn assert_dead_letter<DB: TestDatabase>(fixture: &Fixture<DB>, crashes: u32) {
    assert_eq!((crashes, fixture.number(DEAD).await), (5, 1));
    let mut effects = noted(fixture).await;
    effects.sort_unstable();
    assert_eq!(effects, [1, 2, 4, 5, 6]);
}

async fn a_handler_that_crashes_the_process_gets_a_dead_letter<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let crashes = supervise(&fixture, "crash.handler", true).await;
    assert_dead_letter(&fixture, crashes).await;
    let counted = format!("{ATTEMPTS} WHERE runs_alone > 0");
    assert_eq!(fixture.number(&counted).await, 0, "a requeue starts again");
}

async fn a_parked_message_that_crashes_the_process_does_not_wait_for_a_lease<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // One program registers the handler, and another one parks the messages for it.
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    for name in [&["crash.handler"], &[CREDIT]] {
        let running = Running::start(consumer(&fixture, &subscriber, &script, name));
        fixture
            .wait_for("SELECT count(*) FROM outbox_lease", 1)
            .await;
        for message in exports().filter(|_| name == &[CREDIT]) {
            acknowledged(&subscriber, &message).await;
        }
        running.stop().await.unwrap();
    }
    assert_eq!(parked(&fixture).await, 6);
    let crashes = supervise(&fixture, "crash.handler", false).await;
    assert_dead_letter(&fixture, crashes).await;
}

async fn a_saga_that_crashes_the_process_gets_a_dead_letter<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let crashes = supervise(&fixture, "crash.saga", true).await;
    assert_dead_letter(&fixture, crashes).await;
}

async fn a_call_that_crashes_the_process_gets_a_dead_letter_and_stays_unknown<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let crashes = supervise(&fixture, "crash.repeat", true).await;
    assert_dead_letter(&fixture, crashes).await;
    let status = fixture.outbox.status().await.unwrap();
    assert_eq!((status.calls.running, status.calls.unknown), (0, 1));
}

async fn a_lookup_between_two_crashes_does_not_reset_their_count<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let crashes = supervise(&fixture, "crash.ask", true).await;
    assert_dead_letter(&fixture, crashes).await;
}

async fn instances_that_share_calls_suspect_no_crash<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.record_suspects().await;
    let subscriber = MockSubscriber::new();
    let attempts = AttemptCounts::default();
    let instances = [
        subscriber.clone(),
        MockSubscriber::new(),
        MockSubscriber::new(),
    ]
    .map(|from| {
        let mut states = States::default();
        states.insert(attempts.clone());
        let consumer = Consumer::new(fixture.outbox.clone(), from).with_states(states);
        Running::start(
            consumer
                .with_options(options())
                .select_consumers(|name| name == "crash.none"),
        )
    });
    for aggregate in 0..4 {
        let report = message(&ReportWanted {}, &aggregate.to_string(), 1);
        acknowledged(&subscriber, &report).await;
    }
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 4)
        .await;
    for instance in instances {
        instance.stop().await.unwrap();
    }
    assert_eq!(fixture.suspects().await, 0);
    assert_eq!(fixture.number(ATTEMPTS).await, 0);
}

async fn a_call_for_an_operator_is_not_repeated_after_a_crash<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    assert_eq!(supervise(&fixture, "crash.operator", true).await, 1);
    let unknown = "SELECT count(*) FROM outbox_parked WHERE last_cause LIKE '%settle the call'";
    assert_eq!(fixture.number(unknown).await, 1);
}

async fn shutdowns_during_a_handler_do_not_count_as_crashes<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    open_accounts(&fixture, &["a"]).await;
    let script = Script::default();
    let slow = message(&paid("a", 1), "a", 1);
    script.set(CREDIT, [Behaviour::WaitFor(Arc::new(Semaphore::new(0)))]);
    fixture.add_lease("consumer", Duration::ZERO).await;
    fixture.expire("outbox_lease", "ends_at").await;
    let subscriber = MockSubscriber::new();
    let impatient = consumer(&fixture, &subscriber, &script, &[CREDIT])
        .with_options(options().shutdown_deadline(Duration::ZERO));
    let running = Running::start(impatient);
    let _outcome = subscriber.deliver(&slow);
    script.wait_for_attempts(1).await;
    assert_eq!(fixture.number(ATTEMPTS).await, 1);
    running.stop().await.unwrap_err();
    assert_eq!(fixture.number(ATTEMPTS).await, 0);
    assert_eq!(balance(&fixture, "a").await, 0);
}
