//! Jobs that take turns, unique jobs, and the jobs of an owner. Each job runs until the test lets it finish.

#[cfg(feature = "all-tests")]
mod kills;
mod limits;
#[cfg(feature = "all-tests")]
mod owners;
#[cfg(feature = "all-tests")]
mod reads;
#[cfg(feature = "all-tests")]
mod turns;
mod unique;

use std::collections::BTreeMap;
use std::mem::DropGuard;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::jobs::{CancelOutcome, JobState};
use outbox_runtime::prelude::*;
use outbox_runtime::{Tenants, backoff::Backoff, retry::RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options, on_each_database};
use tokio::sync::Semaphore;

const HOUR: Duration = Duration::from_hours(1);
const PARKED: &str = "SELECT count(*) FROM outbox_parked_message WHERE lane IS NOT NULL";
const HANDLED: &str = "SELECT count(*) FROM inbox_message";
/// The server of this customer is down.
const BROKEN: &str = "broken";

#[domain_event(version = 1, name = "queue.asked")]
#[derive(Default)]
struct Asked {
    customer: String,
    number: i64,
    urgency: u8,
}

fn asked(customer: &str, number: i64) -> Asked {
    Asked {
        customer: customer.to_owned(),
        number,
        urgency: 0,
    }
}

const fn urgency(event: &Asked) -> u8 {
    event.urgency
}

/// What the jobs of all instances share.
struct Runs {
    /// Each permit lets the oldest running job finish.
    finishes: Semaphore,
    seen: Mutex<Seen>,
}

#[derive(Default)]
struct Seen {
    /// The customer and the number of each start.
    starts: Vec<(String, i64)>,
    /// The progress that each start has found.
    resumed: Vec<Option<i64>>,
    running: BTreeMap<String, usize>,
    most_of_one: usize,
    most_of_all: usize,
}

impl Runs {
    fn new() -> Arc<Self> {
        Arc::new(Self {
            finishes: Semaphore::new(0),
            seen: Mutex::default(),
        })
    }

    fn starts(&self) -> Vec<(String, i64)> {
        self.seen.lock().unwrap().starts.clone()
    }

    fn numbers(&self) -> Vec<i64> {
        self.starts().into_iter().map(|start| start.1).collect()
    }

    fn running(&self) -> usize {
        self.seen.lock().unwrap().running.values().sum()
    }

    async fn wait_for_starts(&self, count: usize) {
        eventually!(self.starts().len() >= count);
    }

    fn finish_all(&self) {
        self.finishes.add_permits(1_000_000);
    }

    async fn run(&self, event: &Asked, job: &Job) -> anyhow::Result<i64> {
        {
            let seen = &mut *self.seen.lock().unwrap();
            seen.starts.push((event.customer.clone(), event.number));
            seen.resumed.push(job.progress());
            let own = seen.running.entry(event.customer.clone()).or_default();
            *own += 1;
            seen.most_of_one = seen.most_of_one.max(*own);
            seen.most_of_all = seen.most_of_all.max(seen.running.values().sum());
        }
        let _running = DropGuard::new((), |()| {
            let mut seen = self.seen.lock().unwrap();
            *seen.running.get_mut(&event.customer).unwrap() -= 1;
        });
        job.set_progress(&(job.progress().unwrap_or(0_i64) + 1))?;
        anyhow::ensure!(event.customer != BROKEN, "the server is down");
        self.finishes.acquire().await?.forget();
        tokio::time::sleep(Duration::from_millis(2)).await;
        Ok(event.number * 10)
    }
}

macro_rules! jobs {
    ($($function:ident($($argument:tt)*);)*) => {$(
        #[job(timeout = "1h", $($argument)*)]
        async fn $function(event: &Asked, job: &Job, runs: State<Arc<Runs>>) -> anyhow::Result<i64> {
            runs.run(event, job).await
        }
    )*};
}

jobs! {
    plain(name = "queue.plain", concurrency = 1);
    fair(name = "queue.fair", concurrency = 2, queue(per = "{event.customer}"));
    paced(name = "queue.paced", concurrency = 2, rate_limit = "20/s", queue(per = "{event.customer}"));
    ranked(name = "queue.ranked", concurrency = 1, queue(per = "{event.customer}", priority = urgency));
    limited(name = "queue.limited", concurrency = 4, queue(per = "{event.customer}", each = 2, total = 5));
    single(name = "queue.single", queue(per = "{event.customer}", each = 1));
    merged(name = "queue.merged", unique = "{event.customer}");
    tenantless(name = "queue.tenantless", queue(per = tenant, each = 1));
}

/// No claim ends. A failed job is retried only when the test makes it due.
fn options() -> ConsumerOptions {
    let never = Backoff::new(1_000 * HOUR, 1_000 * HOUR);
    consumer_options()
        .retry(RetryPolicy::new().max_attempts(3).backoff(never))
        .shutdown_deadline(Duration::from_millis(1))
}

fn consumer<DB: TestDatabase>(
    outbox: &Outbox<DB>,
    name: &'static str,
    runs: &Arc<Runs>,
) -> Consumer<DB> {
    let mut states = States::default();
    states.insert(Arc::clone(runs));
    Consumer::new(outbox.clone(), DatabaseBroker::new(outbox))
        .select_consumers(move |own| own == name)
        .with_states(states)
        .with_options(options())
}

fn worker<DB: TestDatabase>(
    outbox: &Outbox<DB>,
    name: &'static str,
    runs: &Arc<Runs>,
) -> RunningConsumer<DB> {
    RunningConsumer::start(consumer(outbox, name, runs))
}

/// A worker that stores progress within a second, and notices a cancellation within three.
fn renewing_worker<DB: TestDatabase>(
    outbox: &Outbox<DB>,
    name: &'static str,
    runs: &Arc<Runs>,
) -> RunningConsumer<DB> {
    let mut timers = Timers::STOPPED;
    timers.call_claim = Duration::from_secs(10);
    RunningConsumer::start(consumer(outbox, name, runs).with_options(options().timers(timers)))
}

async fn raise_as<DB: Backend>(
    outbox: &Outbox<DB>,
    context: MessageContext,
    events: impl IntoIterator<Item = Asked>,
) {
    let mut uow = outbox.begin(context).await.unwrap();
    for event in events {
        uow.raise(event).unwrap();
    }
    uow.commit().await.unwrap();
}

async fn raise<DB: Backend>(outbox: &Outbox<DB>, customer: &str, numbers: std::ops::Range<i64>) {
    let events = numbers.map(|number| asked(customer, number));
    raise_as(outbox, MessageContext::new(), events).await;
}

fn with_tenants<DB: TestDatabase>(fixture: &Fixture<DB>) -> Outbox<DB> {
    // Shared keys must not let one tenant's job finish that of another.
    let tenants = Tenants::header("tenant").keep_shared_keys();
    let outbox = Outbox::builder("test", fixture.pool.clone()).tenants(tenants);
    outbox.build().unwrap()
}

fn of_tenant(tenant: &str) -> MessageContext {
    MessageContext::new().header("tenant", tenant)
}
