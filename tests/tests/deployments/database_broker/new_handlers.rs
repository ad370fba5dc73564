//! A release adds a handler while the group's position is behind events that it has handled.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RunningConsumer, TestDatabase, consumer_options, on_each_database, postgres,
};
use sqlx::{Postgres, Transaction};
use tokio::sync::RwLock;

on_each_database!(
    #[ci(all)]
    a_new_handler_refuses_only_what_its_consumer_has_passed,
    #[ci(all)]
    a_republished_event_makes_no_waiting_one_late,
);

const ACCOUNTS: i64 = 40;
const PARKED_RENAMES: &str =
    "SELECT count(*) FROM outbox_parked_message WHERE event_type = 'Renamed'";
const OVERTAKEN: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'
    AND id IN (SELECT parked_id FROM outbox_parked_attempt WHERE code = 'overtaken')";
const LEDGER: &str = "new_handlers::book";
const INDEX: &str = "new_handlers::index";
const RENAME: &str = "new_handlers::rename";

#[domain_event(version = 1)]
struct Credited {}

#[domain_event(version = 1)]
struct Renamed {}

#[derive(Default)]
struct Seen {
    /// The sequences that each consumer has got for each account.
    all: Mutex<BTreeMap<(&'static str, i64), Vec<i64>>>,
    /// The ledger waits with the second event of account 0 while this is locked for writing.
    gate: RwLock<()>,
    refuses_renames: AtomicBool,
}

impl Seen {
    fn add(&self, consumer: &'static str, event: &Metadata) -> (i64, i64) {
        let of = event.aggregate.as_ref().unwrap();
        let account = of.aggregate_id.parse().unwrap();
        let mut all = self.all.lock().unwrap();
        let own = all.entry((consumer, account)).or_default();
        own.push(of.sequence);
        (account, of.sequence)
    }

    fn of(&self, consumer: &'static str, account: i64) -> Vec<i64> {
        let all = self.all.lock().unwrap();
        all.get(&(consumer, account)).cloned().unwrap_or_default()
    }

    async fn wait_for(&self, consumer: &'static str, accounts: std::ops::Range<i64>, last: i64) {
        for account in accounts {
            eventually!(self.of(consumer, account).contains(&last), "{account}");
        }
    }
}

#[idempotent_handler(consumer = "added.ledger", key = "{message_id}")]
async fn book<DB: Backend>(
    event: Envelope<Credited>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    if seen.add("ledger", &event.metadata) == (0, 2) {
        drop(seen.gate.read().await);
    }
    Ok(())
}

#[idempotent_handler(consumer = "added.search", key = "{message_id}")]
async fn index<DB: Backend>(
    event: Envelope<Credited>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    seen.add("search", &event.metadata);
    Ok(())
}

#[idempotent_handler(consumer = "added.search", key = "{message_id}")]
async fn rename<DB: Backend>(
    event: Envelope<Renamed>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<(), HandlerError> {
    if seen.refuses_renames.load(SeqCst) {
        return Err(HandlerError::permanent("a bug"));
    }
    seen.add("search", &event.metadata);
    Ok(())
}

struct Bank<DB: TestDatabase> {
    fixture: Fixture<DB>,
    seen: Arc<Seen>,
}

impl<DB: TestDatabase> Bank<DB> {
    fn new(fixture: Fixture<DB>) -> Self {
        // The writer has an app without handlers, so nothing is republished for them.
        drop(App::new(fixture.outbox.clone()));
        let seen = Arc::default();
        Self { fixture, seen }
    }

    /// Starts an instance with these handlers, and waits until it is ready.
    async fn start(&self, handlers: &'static [&str]) -> RunningConsumer<DB> {
        // Handlers that start within 10 ms count as one release.
        tokio::time::sleep(Duration::from_millis(20)).await;
        let pool = &self.fixture.pool;
        let options = pool.options().clone().max_connections(10);
        let pool = options.connect_lazy_with((*pool.connect_options()).clone());
        let (outbox, mut states) = (Outbox::new("test", pool), States::default());
        states.insert(Arc::clone(&self.seen));
        let options = consumer_options().lease(Duration::from_secs(1));
        let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
            .as_release("test", |path| {
                handlers.iter().any(|one| path.ends_with(one))
            })
            .with_states(states)
            .with_options(options.retry(RetryPolicy::new().on_dead(OnDead::Continue)));
        let leases = "SELECT count(*) FROM outbox_lease WHERE role = 'consumer'";
        let before = self.fixture.number(leases).await;
        let running = RunningConsumer::start(consumer);
        self.fixture.wait_for(leases, before + 1).await;
        running
    }

    async fn commit<E: DomainEvent>(&self, sequence: i64, event: impl Fn() -> E) {
        let outbox = &self.fixture.outbox;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for account in 0..ACCOUNTS {
            uow.raise_for("Account", account, sequence, event())
                .unwrap();
        }
        uow.commit().await.unwrap();
    }

    /// Waits until the positions have passed all events.
    async fn drain(&self) {
        let unread = "SELECT count(*) FROM outbox_message WHERE id > (SELECT min(position) FROM outbox_subscription)";
        self.fixture.wait_for(unread, 0).await;
    }

    /// Stops an instance whose positions a long handler has held back since the first event.
    async fn stop_at_first_event(&self, instance: RunningConsumer<DB>) {
        self.drain().await;
        instance.stop().await.unwrap();
        let rewind = "UPDATE outbox_subscription SET position = 0, anchor_id = NULL";
        self.fixture.run_sql(rewind).await;
    }

    /// Commits a last event, and checks all that `search` has got of each account.
    async fn finish(&self, expected: &[i64]) {
        let last = *expected.last().unwrap();
        self.commit(last, || Credited {}).await;
        self.seen.wait_for("search", 0..ACCOUNTS, last).await;
        for account in 0..ACCOUNTS {
            assert_eq!(self.seen.of("search", account), expected, "{account}");
        }
    }
}

impl Bank<Postgres> {
    /// No position passes the event of this open transaction.
    async fn hold_positions(&self) -> Transaction<'static, Postgres> {
        let mut open = self.fixture.pool.begin().await.unwrap();
        let insert = "INSERT INTO outbox_message (event_type, payload) VALUES ('Other', '{}')";
        sqlx::query(insert).execute(&mut *open).await.unwrap();
        open
    }
}

/// The old instance holds a message of account 0 in its handler, and the next one in memory.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_new_consumer_gets_each_event_from_the_position_on_in_order() {
    let bank = Bank::new(postgres().await);
    let old = bank.start(&[LEDGER]).await;
    let _gap = bank.hold_positions().await;
    let gate = bank.seen.gate.write().await;
    for sequence in 1..=3 {
        bank.commit(sequence, || Credited {}).await;
    }
    bank.seen.wait_for("ledger", 1..ACCOUNTS, 3).await;
    bank.seen.wait_for("ledger", 0..1, 2).await;

    let _new = bank.start(&[LEDGER, INDEX]).await;
    drop(gate);
    bank.finish(&[1, 2, 3, 4]).await;
    old.stop().await.unwrap();
    bank.finish(&[1, 2, 3, 4, 5]).await;
    bank.seen.wait_for("ledger", 0..1, 5).await;
    assert_eq!(bank.seen.of("ledger", 0), [1, 2, 3, 4, 5]);
}

async fn a_new_handler_refuses_only_what_its_consumer_has_passed<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let bank = Bank::new(fixture);
    let old = bank.start(&[INDEX]).await;
    bank.commit(1, || Renamed {}).await;
    bank.commit(2, || Credited {}).await;
    bank.commit(3, || Renamed {}).await;
    bank.stop_at_first_event(old).await;
    bank.commit(4, || Credited {}).await;
    bank.commit(5, || Renamed {}).await;

    let _new = bank.start(&[INDEX, RENAME]).await;
    bank.finish(&[2, 3, 4, 5, 6]).await;
    bank.fixture.wait_for(OVERTAKEN, ACCOUNTS).await;
    let requeued = bank.fixture.requeue(ParkedFilter::new().parked()).await;
    assert_eq!(requeued, ACCOUNTS as u64);
    bank.fixture.wait_for(PARKED_RENAMES, 0).await;
    bank.finish(&[2, 3, 4, 5, 6, 1, 7]).await;
}

/// The copy of a handled event comes last in the outbox, and has the message id of the original. The waiting event has a
/// lower sequence, as a scheduled one can.
async fn a_republished_event_makes_no_waiting_one_late<DB: TestDatabase>(fixture: Fixture<DB>) {
    let bank = Bank::new(fixture);
    let old = bank.start(&[INDEX]).await;
    bank.commit(2, || Credited {}).await;
    bank.stop_at_first_event(old).await;
    bank.commit(1, || Renamed {}).await;
    let copy = bank.fixture.outbox.republish("added.search");
    let note = Note::new("ada", "a test").unwrap();
    copy.event_types(["Credited"]).finish(&note).await.unwrap();
    assert_eq!(bank.fixture.events().await, 3 * ACCOUNTS);

    let _new = bank.start(&[INDEX, RENAME]).await;
    bank.finish(&[2, 1, 3]).await;
}

/// An instance of version 0.1.23 does the same when it repeats events after it has learnt of a new consumer.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_event_that_the_old_release_parks_after_a_later_one_is_a_dead_letter() {
    let bank = Bank::new(postgres().await);
    let old = bank.start(&[INDEX]).await;
    let _gap = bank.hold_positions().await;
    bank.commit(1, || Renamed {}).await;
    bank.commit(2, || Credited {}).await;
    bank.seen.wait_for("search", 0..ACCOUNTS, 2).await;
    let outbox = &bank.fixture.outbox;
    let announce = outbox.announce_handlers(|name| name == "added.search");
    announce.await.unwrap();
    bank.fixture.wait_for(PARKED_RENAMES, ACCOUNTS).await;
    old.stop().await.unwrap();
    // The events occurred after the registration, before the old instance had learnt of it.
    let earlier = "UPDATE inbox_consumer SET registered_at = registered_at - interval '5 seconds'";
    bank.fixture.run_sql(earlier).await;

    let _new = bank.start(&[INDEX, RENAME]).await;
    bank.finish(&[2, 3]).await;
    bank.fixture.wait_for(OVERTAKEN, ACCOUNTS).await;
}

/// With `OnDead::Continue`, the consumer has passed the dead letters on purpose.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_requeued_dead_letter_of_a_new_handler_is_not_skipped() {
    let bank = Bank::new(postgres().await);
    bank.start(&[INDEX]).await.stop().await.unwrap();
    let _gap = bank.hold_positions().await;
    bank.commit(1, || Renamed {}).await;
    bank.commit(2, || Credited {}).await;
    bank.seen.refuses_renames.store(true, SeqCst);
    let _new = bank.start(&[INDEX, RENAME]).await;
    bank.seen.wait_for("search", 0..ACCOUNTS, 2).await;

    // The result of the check expires.
    tokio::time::sleep(Duration::from_millis(1_500)).await;
    bank.seen.refuses_renames.store(false, SeqCst);
    let requeued = bank.fixture.requeue(ParkedFilter::new().parked()).await;
    assert_eq!(requeued, ACCOUNTS as u64);
    bank.fixture.wait_for(PARKED_RENAMES, 0).await;
    bank.finish(&[2, 1, 3]).await;
}
