//! A consumer with a backlog delays no other one. The effect of each handler is an event.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]
#![cfg_attr(not(feature = "all-tests"), allow(unused))]

#[cfg(feature = "all-tests")]
mod cohorts;
#[cfg(feature = "all-tests")]
mod parking;
mod passing;
#[cfg(feature = "all-tests")]
mod positions;
#[cfg(feature = "all-tests")]
mod sagas;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options};
use tokio::sync::{RwLock, Semaphore};

const IMPORTS: &str = "backlog.imports";
const TOTALS: &str = "backlog.totals";
const INVOICES: &str = "backlog.invoices";
const ALL: [&str; 3] = [IMPORTS, TOTALS, INVOICES];

const ACCOUNTS: i64 = 20;
/// The events of a backlog, of which `imports` handles at most half before the test lets it finish.
const ROWS: i64 = 400;

#[domain_event(version = 1)]
struct Imported {}

#[domain_event(version = 1)]
struct Ordered {}

#[domain_event(version = 1)]
struct Exported {}

#[domain_event(version = 1)]
struct Done {
    consumer: String,
    account: String,
    sequence: i64,
}

/// What the handlers of all instances share.
struct Paces {
    /// The milliseconds that each of [`ALL`] takes.
    millis: [AtomicU64; 3],
    /// Has a permit for each call that `imports` may make, until it is closed.
    imports: Semaphore,
    /// An export waits while it is locked for writing.
    export: RwLock<()>,
}

async fn work<DB: Backend, E>(
    consumer: usize,
    event: &Envelope<E>,
    uow: &mut UnitOfWork<'_, DB>,
    paces: &Paces,
) -> Result<()> {
    if let millis @ 1.. = paces.millis[consumer].load(SeqCst) {
        tokio::time::sleep(Duration::from_millis(millis)).await;
    }
    let of = event.metadata.aggregate.as_ref().unwrap();
    uow.raise(Done {
        consumer: ALL[consumer].to_owned(),
        account: of.aggregate_id.clone(),
        sequence: of.sequence,
    })
}

#[idempotent_handler(consumer = "backlog.imports", key = "{message_id}", timeout = "1h")]
async fn import<DB: Backend>(
    event: Envelope<Imported>,
    uow: &mut UnitOfWork<'_, DB>,
    paces: State<Arc<Paces>>,
) -> Result<()> {
    if let Ok(permit) = paces.imports.acquire().await {
        permit.forget();
    }
    work(0, &event, uow, &paces).await
}

#[idempotent_handler(consumer = "backlog.totals", key = "{message_id}", grouped)]
async fn total<DB: Backend>(
    event: Envelope<Imported>,
    uow: &mut UnitOfWork<'_, DB>,
    paces: State<Arc<Paces>>,
) -> Result<()> {
    work(1, &event, uow, &paces).await
}

#[idempotent_handler(consumer = "backlog.invoices", key = "{message_id}")]
async fn invoice<DB: Backend>(
    event: Envelope<Ordered>,
    uow: &mut UnitOfWork<'_, DB>,
    paces: State<Arc<Paces>>,
) -> Result<()> {
    work(2, &event, uow, &paces).await
}

#[idempotent_handler(consumer = "backlog.exports", key = "{message_id}", timeout = "1h")]
async fn export<DB: Backend>(
    _: Envelope<Exported>,
    _: &mut UnitOfWork<'_, DB>,
    paces: State<Arc<Paces>>,
) -> Result<()> {
    drop(paces.export.read().await);
    Ok(())
}

/// Consumers leave after this time, and return after 20 times as long.
fn separating_after(millis: u64) -> ConsumerOptions {
    let mut timers = Timers::STOPPED;
    timers.separate_after = Duration::from_millis(millis);
    let options = consumer_options().lease(Duration::from_secs(1));
    options.timers(timers)
}

struct Shop<DB: TestDatabase> {
    fixture: Fixture<DB>,
    /// The outbox that gets the events of the test.
    source: Outbox<DB>,
    /// On SQLite, the outbox of the newest instance. Only the writers of one outbox queue for the write lock. Any other
    /// writer polls for it, and can fail while handlers take it without a pause.
    writer: Mutex<Option<Outbox<DB>>>,
    paces: Arc<Paces>,
    options: ConsumerOptions,
    /// The sequences of each consumer and account.
    expected: BTreeMap<(String, String), Vec<i64>>,
    events: i64,
    accounts: i64,
}

impl<DB: TestDatabase> Shop<DB> {
    fn new(fixture: Fixture<DB>) -> Self {
        let paces = Paces {
            // `totals` passes `imports` only if it is four times as fast. On a busy machine, it can need 20 ms.
            millis: [200, 0, 0].map(AtomicU64::new),
            imports: Semaphore::new(ROWS as usize / 2),
            export: RwLock::new(()),
        };
        Self {
            source: fixture.outbox.clone(),
            writer: Mutex::default(),
            fixture,
            paces: Arc::new(paces),
            options: separating_after(100),
            expected: BTreeMap::new(),
            events: 0,
            accounts: ACCOUNTS,
        }
    }

    /// An instance with its own pool.
    fn start(&self, consumers: &'static [&str]) -> RunningConsumer<DB> {
        let pool = &self.fixture.pool;
        let options = pool.options().clone().max_connections(10);
        let pool = options.connect_lazy_with((*pool.connect_options()).clone());
        let (outbox, mut states) = (Outbox::new("test", pool), States::default());
        states.insert(Arc::clone(&self.paces));
        if DB::NAME == "SQLite" && self.source.service() == outbox.service() {
            *self.writer.lock().unwrap() = Some(outbox.clone());
        }
        let broker = DatabaseBroker::new(&outbox).reading(&self.source);
        let consumer = Consumer::new(outbox, broker)
            .select_consumers(|name| consumers.contains(&name))
            .with_states(states)
            .with_options(self.options.clone());
        RunningConsumer::start(consumer)
    }

    /// Commits rows and then orders, which belong to the same accounts.
    async fn commit(&mut self, rows: i64, orders: i64) {
        let writer = self.writer.lock().unwrap().clone();
        let writer = writer.unwrap_or_else(|| self.source.clone());
        let mut uow = writer.begin(MessageContext::new()).await.unwrap();
        for index in 0..rows + orders {
            self.events += 1;
            let (account, sequence) = (self.events % self.accounts, self.events);
            let (raised, consumers) = match index < rows {
                true => (
                    uow.raise_for("Account", account, sequence, Imported {}),
                    &ALL[..2],
                ),
                false => (
                    uow.raise_for("Account", account, sequence, Ordered {}),
                    &ALL[2..],
                ),
            };
            raised.unwrap();
            for consumer in consumers {
                let key = ((*consumer).to_owned(), account.to_string());
                self.expected.entry(key).or_default().push(sequence);
            }
        }
        uow.commit().await.unwrap();
    }

    /// The number of events that a consumer lacks. Panics if any has skipped, repeated or reordered one.
    async fn lacking(&self, consumer: &str) -> usize {
        let sql = "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Done' ORDER BY id";
        let mut found = BTreeMap::<_, Vec<_>>::new();
        for payload in self.fixture.texts(sql).await {
            let done = Done::decode(1, &payload).unwrap();
            found
                .entry((done.consumer, done.account))
                .or_default()
                .push(done.sequence);
        }
        for (key, found) in &found {
            assert!(
                self.expected[key].starts_with(found),
                "{key:?} has {found:?}"
            );
        }
        let own = self.expected.iter().filter(|(key, _)| key.0 == consumer);
        own.map(|(key, all)| all.len() - found.get(key).map_or(0, Vec::len))
            .sum()
    }

    /// Waits until the others have all their events, which must happen during the backlog.
    async fn wait_for_others(&self) {
        eventually!(
            self.lacking(INVOICES).await + self.lacking(TOTALS).await == 0,
            "{:?}",
            self.stored().await
        );
        assert!(self.lacking(IMPORTS).await >= ROWS as usize / 2);
    }

    /// Ends all delays, and waits until each consumer has all its events.
    async fn finish(&self) {
        self.paces.imports.close();
        self.paces
            .millis
            .iter()
            .for_each(|one| one.store(0, SeqCst));
        for consumer in ALL {
            eventually!(
                self.lacking(consumer).await == 0,
                "{:?}",
                self.stored().await
            );
        }
    }

    async fn stored(&self) -> Vec<String> {
        self.fixture
            .texts("SELECT ahead FROM outbox_subscription")
            .await
    }

    /// The number of partitions in which a consumer reads on its own.
    async fn apart(&self, consumer: &str) -> usize {
        let all = self.stored().await;
        all.iter().filter(|one| one.contains(consumer)).count()
    }
}
