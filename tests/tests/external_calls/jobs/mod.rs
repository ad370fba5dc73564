//! A service watches its jobs, and cancels them. Each job does what its event says.

#[cfg(feature = "all-tests")]
mod cancel;
#[cfg(feature = "all-tests")]
mod given_up;
mod kills;
#[cfg(feature = "all-tests")]
mod lookup;
#[cfg(feature = "all-tests")]
mod states;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::jobs::{CancelOutcome, JobHandle, JobState};
use outbox_runtime::prelude::*;
use outbox_runtime::{HandlerError, backoff::Backoff, retry::RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options, on_each_database};
use serde::{Deserialize, Serialize};
use tokio::sync::{RwLock, Semaphore};

const HOUR: Duration = Duration::from_hours(1);
const PARKED: &str = "SELECT count(*) FROM outbox_parked_message WHERE lane IS NOT NULL";

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Step {
    Succeed,
    /// It succeeds when the test opens the gate.
    Hang,
    /// It fails without an effect, and is retried.
    Fail,
    /// It fails like that when the test opens the gate.
    FailLater,
    /// It fails, and may have had its effect.
    Lose,
    /// It fails for good.
    Reject,
}

#[domain_event(version = 1, name = "job.wanted")]
struct Wanted {
    number: i64,
    step: Step,
}

#[domain_event(version = 1, name = "job.failed")]
struct Failed {}

fn failed(_: Envelope<Wanted>) -> Failed {
    Failed {}
}

/// What the jobs of all instances share.
struct Jobs {
    gate: RwLock<()>,
    /// The number and the attempt of each run.
    starts: Mutex<Vec<(i64, u32)>>,
    running: Semaphore,
}

impl Jobs {
    const MAX_RUNNING: usize = 100;

    fn new() -> Arc<Self> {
        Arc::new(Self {
            gate: RwLock::new(()),
            starts: Mutex::default(),
            running: Semaphore::new(Self::MAX_RUNNING),
        })
    }

    fn started(&self) -> Vec<i64> {
        Vec::from_iter(self.starts.lock().unwrap().iter().map(|start| start.0))
    }

    fn running(&self) -> usize {
        Self::MAX_RUNNING - self.running.available_permits()
    }

    async fn run(&self, event: &Wanted, attempt: u32) -> Result<(), CallError> {
        let _running = self.running.acquire().await.unwrap();
        self.starts.lock().unwrap().push((event.number, attempt));
        match event.step {
            Step::Succeed => {}
            Step::Hang => drop(self.gate.read().await),
            Step::Fail => return Err(CallError::not_sent("ftp://ada:hunter@storage is down")),
            Step::FailLater => {
                drop(self.gate.read().await);
                return Err(CallError::not_sent("the storage is down"));
            }
            Step::Lose => return Err(CallError::unknown("the answer is lost")),
            Step::Reject => return Err(CallError::permanent("no such file")),
        }
        Ok(())
    }
}

macro_rules! calls {
    ($($function:ident($($argument:tt)*);)*) => {$(
        #[external_call(timeout = "1h", $($argument)*)]
        async fn $function(event: &Wanted, call: &Call, jobs: State<Arc<Jobs>>) -> Result<(), CallError> {
            jobs.run(event, call.attempt()).await
        }
    )*};
}

calls! {
    export(name = "job.export", on_unknown = repeat, handler);
    finishing(name = "job.finishing", on_unknown = repeat, handler(key = "{message_id}", final_failure = failed));
    limited(name = "job.limited", on_unknown = repeat, rate_limit = "1/h", handler);
    payment(name = "job.payment", on_unknown = operator, handler(key = "{message_id}"));
    common(name = "job.common", on_unknown = repeat);
}

macro_rules! handlers {
    ($($function:ident($($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $function<DB: Backend>(
            event: &Wanted,
            uow: &mut UnitOfWork<'_, DB>,
            jobs: State<Arc<Jobs>>,
        ) -> Result<(), HandlerError> {
            uow.connection().await.unwrap();
            jobs.run(event, 0).await.map_err(|error| match event.step {
                Step::Reject => HandlerError::permanent(error),
                _ => HandlerError::transient(error),
            })
        }
    )*};
}

handlers! {
    plain(consumer = "job.plain", key = "{message_id}", timeout = "1h");
    renamed(consumer = "job.renamed", renamed_from = "job.former", key = "{message_id}");
    keyed(consumer = "job.keyed", key = "{event.number}");
    prefixed(consumer = "job.prefixed", key = "job:{message_id}");
    stream(consumer = "job.stream", key = "{message_id}", sequence(of = "{aggregate_id}", late = skip));
    first(consumer = "job.first", key = "{message_id}", after = common);
    second(consumer = "job.second", key = "{message_id}", after = common);
}

/// It needs no connection, so it can share its commit.
#[idempotent_handler(consumer = "job.light", key = "{message_id}")]
async fn light<DB: Backend>(
    event: &Wanted,
    _: &mut UnitOfWork<'_, DB>,
    jobs: State<Arc<Jobs>>,
) -> Result<(), HandlerError> {
    jobs.run(event, 0).await.map_err(HandlerError::permanent)
}

/// A claim is renewed after 400 ms. A failed job is retried only when the test makes it due.
fn options() -> ConsumerOptions {
    let mut timers = Timers::STOPPED;
    timers.call_claim = Duration::from_secs(2);
    let never = Backoff::new(1_000 * HOUR, 1_000 * HOUR);
    consumer_options()
        .timers(timers)
        .retry(RetryPolicy::new().max_attempts(3).backoff(never))
        .shutdown_deadline(Duration::from_millis(1))
}

fn worker<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    jobs: &Arc<Jobs>,
) -> RunningConsumer<DB> {
    worker_with(fixture, consumers, jobs, options())
}

fn worker_with<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    jobs: &Arc<Jobs>,
    options: ConsumerOptions,
) -> RunningConsumer<DB> {
    let mut states = States::default();
    let outbox = &fixture.outbox;
    states.insert(Arc::clone(jobs));
    let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(outbox))
        .select_consumers(|name| consumers.contains(&name))
        .with_states(states)
        .with_options(options);
    RunningConsumer::start(consumer)
}

/// Enqueues a job, with its number as the sequence of the aggregate `of`. The handle goes through its text.
async fn enqueue<DB: Backend>(
    outbox: &Outbox<DB>,
    consumer: &str,
    (of, number): (&str, i64),
    step: Step,
) -> JobHandle {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    (uow.raise_for("Row", of, number, Wanted { number, step })).unwrap();
    let text = uow.job_for(consumer).unwrap().to_string();
    uow.commit().await.unwrap();
    text.parse().unwrap()
}

async fn state<DB: Backend>(outbox: &Outbox<DB>, job: &JobHandle) -> JobState {
    outbox.job_statuses([job]).await.unwrap()[0].state
}

async fn try_cancel<DB: Backend>(outbox: &Outbox<DB>, job: &JobHandle) -> Result<CancelOutcome> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let outcome = uow.cancel_job(job).await;
    uow.commit().await.and(outcome)
}

async fn cancel<DB: Backend>(outbox: &Outbox<DB>, job: &JobHandle) -> CancelOutcome {
    try_cancel(outbox, job).await.unwrap()
}

on_each_database!(
    #[ci(all)]
    a_cancelled_job_has_no_effect_and_its_aggregate_continues,
);

async fn a_cancelled_job_has_no_effect_and_its_aggregate_continues<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let mut all = Vec::new();
    let consumers = &["job.plain", "job.export", "job.payment"];
    for (number, consumer) in (1..).zip(consumers) {
        let job = enqueue(outbox, consumer, ("a", number), Step::Succeed).await;
        for _click in 0..2 {
            assert_eq!(cancel(outbox, &job).await, CancelOutcome::Cancelled);
        }
        all.push(job);
    }
    let last = enqueue(outbox, "job.export", ("a", 4), Step::Succeed).await;
    let _worker = worker(&fixture, consumers, &jobs);
    (fixture.wait_for("SELECT count(*) FROM inbox_message", 12)).await;
    fixture.wait_for(PARKED, 0).await;
    // Each event has three consumers, and the first three have lost one each.
    let mut started = jobs.started();
    started.sort_unstable();
    assert_eq!(started, [1, 1, 2, 2, 3, 3, 4, 4, 4]);
    for job in &all {
        assert_eq!(state(outbox, job).await, JobState::Cancelled);
    }
    assert_eq!(cancel(outbox, &last).await, CancelOutcome::TooLate);
    assert_eq!(state(outbox, &last).await, JobState::Done);
}
