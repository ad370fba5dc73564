//! Jobs that take minutes. Each runs until the test opens its gate.

mod claims;
#[cfg(feature = "all-tests")]
mod neighbours;
#[cfg(feature = "all-tests")]
mod suspects;
#[cfg(feature = "all-tests")]
mod workers;

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options};
use tokio::sync::{RwLock, Semaphore};

const HANDLED: &str = "SELECT count(*) FROM inbox_message";
const FAILED_ATTEMPTS: &str = "SELECT count(*) FROM outbox_parked_attempt";

#[domain_event(version = 1)]
struct Wanted {}

#[domain_event(version = 1)]
struct Quick {}

/// What the jobs of all instances share.
struct Jobs {
    gate: RwLock<()>,
    starts: AtomicUsize,
    /// The jobs that have started while another one was running.
    overlaps: AtomicUsize,
    running: Semaphore,
}

impl Jobs {
    const MAX_RUNNING: usize = 100;

    fn new() -> Arc<Self> {
        Arc::new(Self {
            gate: RwLock::new(()),
            starts: AtomicUsize::new(0),
            overlaps: AtomicUsize::new(0),
            running: Semaphore::new(Self::MAX_RUNNING),
        })
    }

    fn starts(&self) -> usize {
        self.starts.load(SeqCst)
    }

    fn running(&self) -> usize {
        Self::MAX_RUNNING - self.running.available_permits()
    }

    async fn run(&self) -> Result<(), CallError> {
        self.overlaps.fetch_add(self.running().min(1), SeqCst);
        let _running = self.running.acquire().await.unwrap();
        self.starts.fetch_add(1, SeqCst);
        drop(self.gate.read().await);
        Ok(())
    }
}

macro_rules! calls {
    ($($function:ident($($argument:tt)*);)*) => {$(
        #[external_call($($argument)*, handler(key = "{message_id}"))]
        async fn $function(_: &Wanted, _: &Call, jobs: State<Arc<Jobs>>) -> Result<(), CallError> {
            jobs.run().await
        }
    )*};
}

calls! {
    repeated(name = "long.repeat", on_unknown = repeat, timeout = "1h");
    retried(name = "long.retry", on_unknown = retry(within = "24h"), timeout = "1h");
    manual(name = "long.operator", on_unknown = operator, timeout = "1h");
    limited(name = "long.limited", on_unknown = repeat, timeout = "1h", rate_limit = "1/h");
    single(name = "long.single", on_unknown = repeat, timeout = "1h", concurrency = 1);
    hasty(name = "long.hasty", on_unknown = repeat, timeout = "50ms");
}

#[external_call(name = "long.blocking", on_unknown = repeat, timeout = "2s", handler(key = "{message_id}"))]
async fn blocking(_: &Wanted, _: &Call, jobs: State<Arc<Jobs>>) -> Result<(), CallError> {
    jobs.starts.fetch_add(1, SeqCst);
    tokio::task::block_in_place(|| drop(jobs.gate.blocking_read()));
    Ok(())
}

#[idempotent_handler(consumer = "long.import", key = "{message_id}", timeout = "1h")]
async fn import<DB: Backend>(
    _: Envelope<Wanted>,
    uow: &mut UnitOfWork<'_, DB>,
    jobs: State<Arc<Jobs>>,
) -> Result<()> {
    uow.connection().await?;
    jobs.run().await.unwrap();
    Ok(())
}

#[idempotent_handler(consumer = "long.hanging", key = "{message_id}")]
async fn hanging<DB: Backend>(
    _: Envelope<Wanted>,
    _: &mut UnitOfWork<'_, DB>,
    jobs: State<Arc<Jobs>>,
) -> Result<()> {
    jobs.run().await.unwrap();
    Ok(())
}

#[idempotent_handler(consumer = "long.quick", key = "{message_id}")]
async fn quick<DB: Backend>(_: Envelope<Quick>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// Options whose short claims last for this time. A shutdown cancels the jobs at once.
fn with_claim(claim: Duration) -> ConsumerOptions {
    let mut timers = Timers::STOPPED;
    timers.call_claim = claim;
    consumer_options()
        .timers(timers)
        .shutdown_deadline(Duration::from_millis(1))
}

/// The outbox of another process.
fn process<DB: TestDatabase>(fixture: &Fixture<DB>, connections: u32) -> Outbox<DB> {
    let options = fixture.pool.options().clone().max_connections(connections);
    Outbox::new(
        "test",
        options.connect_lazy_with((*fixture.pool.connect_options()).clone()),
    )
}

fn worker<DB: TestDatabase>(
    outbox: Outbox<DB>,
    consumers: &'static [&str],
    jobs: &Arc<Jobs>,
    options: ConsumerOptions,
) -> RunningConsumer<DB> {
    let mut states = States::default();
    states.insert(Arc::clone(jobs));
    let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
        .select_consumers(|name| consumers.contains(&name))
        .with_states(states)
        .with_options(options);
    RunningConsumer::start(consumer)
}
