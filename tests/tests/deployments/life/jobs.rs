//! A job that runs through a deployment, and one that fails for good.

use std::future::pending;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{RunningConsumer, consumer_options};

use crate::program::SHOP;
use crate::site::{Site, SiteDb};

const DONE: &str = "SELECT count(*) FROM outbox_message WHERE event_type = 'JobDone'";
const FAILED: &str = "SELECT count(*) FROM outbox_message WHERE event_type = 'JobFailed'";

#[domain_event(version = 1)]
struct JobWanted {
    is_doomed: bool,
}

#[domain_event(version = 1)]
struct JobDone {}

#[domain_event(version = 1)]
struct JobFailed {}

/// Set if the next job runs until it is cancelled.
type Hangs = Arc<AtomicBool>;

#[external_call(name = "job", on_unknown = repeat, timeout = "1h")]
async fn run(job: &JobWanted, _: &Call, hangs: State<Hangs>) -> Result<(), CallError> {
    if job.is_doomed {
        return Err(CallError::unknown("status 500"));
    }
    if hangs.swap(false, Ordering::SeqCst) {
        pending::<()>().await;
    }
    Ok(())
}

fn failed(_: Envelope<JobWanted>) -> JobFailed {
    JobFailed {}
}

#[idempotent_handler(key = "{event.is_doomed}", after = run, final_failure = failed)]
async fn job<DB: Backend>(_: Envelope<JobWanted>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.raise(JobDone {})
}

/// A worker for the jobs, on the database broker. Its shutdown cancels them.
pub fn worker<DB: SiteDb>(site: &Site<DB>, hangs: &Hangs) -> RunningConsumer<DB> {
    let (process, mut states) = (site.on_database(0), States::default());
    states.insert(Arc::clone(hangs));
    let options = consumer_options()
        .lease(Duration::from_secs(1))
        .timers(Timers::STOPPED)
        .retry(RetryPolicy::new().max_attempts(3))
        .shutdown_deadline(Duration::from_millis(100));
    let consumer = Consumer::new(process.outboxes[SHOP].clone(), process.broker)
        .select_consumers(|name| name == "job")
        .with_states(states);
    RunningConsumer::start(consumer.with_options(options))
}

async fn raise<DB: SiteDb>(site: &Site<DB>, is_doomed: bool) {
    let mut uow = site.operator[SHOP]
        .begin(MessageContext::new())
        .await
        .unwrap();
    uow.raise(JobWanted { is_doomed }).unwrap();
    uow.commit().await.unwrap();
}

/// Returns the worker that runs the long job, after the other job has failed for good.
pub async fn begin<DB: SiteDb>(site: &Site<DB>) -> RunningConsumer<DB> {
    println!("a long job starts, and another one fails");
    let hangs = Arc::new(AtomicBool::new(true));
    let worker = worker(site, &hangs);
    site.operator[SHOP]
        .announce_handlers(|name| name == "job")
        .await
        .unwrap();
    raise(site, false).await;
    raise(site, true).await;
    eventually!(!hangs.load(Ordering::SeqCst));
    site.fixture.wait_for(FAILED, 1).await;
    worker
}

/// Stops the worker beside its successor, which must finish the long job and leave the failed one alone.
pub async fn deploy<DB: SiteDb>(site: &Site<DB>, old: RunningConsumer<DB>) {
    println!("the worker of the long job stops");
    assert_eq!(site.fixture.number(DONE).await, 0);
    // It is an error if the short deadline also cancels an attempt of the failing job.
    drop(old.stop().await);
    raise(site, true).await;
    site.fixture.wait_for(DONE, 1).await;
}

/// Checks the jobs after all events are handled.
pub async fn check<DB: SiteDb>(site: &Site<DB>) {
    let fixture = &site.fixture;
    let states = async || {
        fixture
            .texts("SELECT state FROM outbox_parked WHERE consumer = 'job'")
            .await
    };
    eventually!(states().await == ["discarded"], "{:?}", states().await);
    assert_eq!(
        (fixture.number(DONE).await, fixture.number(FAILED).await),
        (1, 1)
    );
}
