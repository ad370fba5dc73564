//! The database of the program, and the effects that it must have.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::{Broker, DatabaseBroker};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::fault::Timers;
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::bank::SCHEMA;
use outbox_tests::{Fixture, TestDatabase, always_sharing, consumer_options, quick};
use sqlx::Pool;

use crate::program::{BILLING, CONSUMERS, Effect, MODULES, SHOP, Trouble, raise, selection};

pub const PREFIXES: [&str; 2] = ["", "billing_"];

/// The sequences for each consumer and order.
type Effects = BTreeMap<(String, u32), Vec<i64>>;

/// Each accepted request adds its number.
#[aggregate]
pub struct Journal {
    id: i64,
    #[aggregate(children = "journal_entry", column = "number")]
    entries: BTreeSet<i64>,
    root: AggregateRoot,
}

pub trait SiteDb: TestDatabase + Stores<Journal> {}

impl<DB: TestDatabase + Stores<Journal>> SiteDb for DB {}

pub struct Site<DB: SiteDb> {
    pub fixture: Fixture<DB>,
    /// For each module.
    pub operator: [Outbox<DB>; 2],
    pub trouble: Arc<Trouble>,
    expected: Effects,
    commits: i64,
}

/// What one process has. It shares only the database with others.
pub struct Process<DB: Backend> {
    pub outboxes: [Outbox<DB>; 2],
    pub release: u8,
    pub broker: Arc<dyn Broker>,
    /// Default: consumers are never separated.
    pub separate_after: Duration,
    trouble: Arc<Trouble>,
}

fn outboxes<DB: Backend>(pool: &Pool<DB>) -> [Outbox<DB>; 2] {
    let billing = Outbox::builder(MODULES[BILLING], pool.clone()).prefix(PREFIXES[BILLING]);
    [
        Outbox::new(MODULES[SHOP], pool.clone()),
        billing.build().unwrap(),
    ]
}

impl<DB: SiteDb> Site<DB> {
    pub async fn new(fixture: Fixture<DB>) -> Self {
        fixture.run_sql(SCHEMA).await;
        fixture
            .run_sql(&(fixture.outbox.table_sql::<Journal>() + "INSERT INTO journal VALUES (1, 0)"))
            .await;
        let operator = outboxes(&fixture.pool);
        operator[BILLING].migrate().await.unwrap();
        Self {
            fixture,
            operator,
            trouble: Arc::default(),
            expected: Effects::new(),
            commits: 0,
        }
    }

    pub fn process(&self, release: u8) -> Process<DB> {
        self.process_on(release, Arc::new(InProcessBroker::new()))
    }

    /// A process whose modules read both outboxes.
    pub fn on_database(&self, release: u8) -> Process<DB> {
        let process = self.process(release);
        let [shop, billing] = &process.outboxes;
        Process {
            broker: Arc::new(DatabaseBroker::new(shop).reading(billing)),
            ..process
        }
    }

    pub fn process_on(&self, release: u8, broker: Arc<dyn Broker>) -> Process<DB> {
        let pool = &self.fixture.pool;
        // The default of sqlx. With more, the processes would use up the connections of the shared server.
        let mut options = pool.options().clone().max_connections(10);
        if DB::NAME == "SQLite" {
            // Processes poll for the write lock instead of queueing. So one with a backlog can keep it until that has ended.
            let wait = format!("PRAGMA busy_timeout = {}", PATIENCE.as_millis());
            options = options.after_connect(move |connection, _| DB::run(connection, wait.clone()));
        }
        let pool = options.connect_lazy_with((*pool.connect_options()).clone());
        Process {
            outboxes: outboxes(&pool),
            release,
            broker,
            separate_after: Timers::STOPPED.separate_after,
            trouble: Arc::clone(&self.trouble),
        }
    }

    /// Commits the event of a release for each order, in a request that is sent twice, after a rejected one.
    pub async fn commit(&mut self, process: &Process<DB>, release: u8, orders: Range<u32>) {
        self.commits += 1;
        let outbox = &process.outboxes[SHOP];
        for is_accepted in [false, true, true] {
            let key = IdempotencyKey::new(format!("{} {is_accepted}", self.commits)).unwrap();
            let request = OnceRequest::new("change", "ada", &key, &())
                .unwrap()
                .max_wait(PATIENCE);
            let begun = outbox.begin_once(MessageContext::new(), &request).await;
            let Once::New(mut uow) = begun.unwrap() else {
                continue;
            };
            for order in orders.clone() {
                raise(&mut uow, release, order, self.commits).unwrap();
            }
            let add = |journal: &mut Journal| {
                assert!(journal.entries.iter().copied().eq(1..self.commits));
                journal.entries.insert(self.commits);
            };
            let outdated = uow.get_if_match::<Journal>(&1, self.commits - 2).await;
            assert!(
                matches!(outdated, Err(Error::VersionMismatch { version, .. }) if version == self.commits - 1)
            );
            uow.update(&1, add).await.unwrap();
            match is_accepted {
                true => uow.commit(()).await.unwrap(),
                false => uow.reject(()).await.unwrap(),
            }
        }
        for (consumer, ..) in CONSUMERS.into_iter().filter(|one| one.2 == release) {
            for order in orders.clone() {
                self.expected
                    .entry((consumer.to_owned(), order))
                    .or_default()
                    .push(self.commits);
            }
        }
    }

    /// The consumers that lack effects. Panics if one has skipped, repeated or reordered an event.
    pub async fn behind(&self) -> BTreeSet<&str> {
        let mut found = Effects::new();
        for prefix in PREFIXES {
            let sql = format!(
                "SELECT CAST(payload AS text) FROM {prefix}outbox_message WHERE event_type = 'Effect' ORDER BY id"
            );
            for payload in self.fixture.texts(&sql).await {
                let effect = Effect::decode(1, &payload).unwrap();
                found
                    .entry((effect.consumer, effect.order))
                    .or_default()
                    .push(effect.sequence);
            }
        }
        for (key, found) in &found {
            let expected = &self.expected[key];
            assert!(
                expected.starts_with(found),
                "{key:?} has {found:?} instead of {expected:?}"
            );
        }
        let behind = self
            .expected
            .iter()
            .filter(|&(key, all)| found.get(key) != Some(all));
        behind.map(|((consumer, _), _)| consumer.as_str()).collect()
    }

    /// Waits until a backlog has had its effects. It fails only if they stop coming.
    pub async fn wait_for_effects(&self) {
        let counts = PREFIXES.map(|prefix| {
            format!("(SELECT count(*) FROM {prefix}outbox_message WHERE event_type = 'Effect')")
        });
        let expected = self.expected.values().flatten().count() as i64;
        let sql = format!("SELECT {}", counts.join(" + "));
        self.fixture.wait_for(&sql, expected).await;
    }

    /// The problems that `outbox status` shows.
    pub async fn findings(&self) -> String {
        let mut problems = Vec::new();
        for outbox in &self.operator {
            let findings = outbox.status().await.unwrap().findings(PATIENCE);
            problems.extend(findings.into_iter().map(|one| one.problem));
        }
        problems.join("\n")
    }

    /// Waits until all events have had their effects, and no problem is left.
    pub async fn settle(&self) {
        eventually!(
            self.behind().await.is_empty() && self.findings().await.is_empty(),
            "behind: {:?}\n{}",
            self.behind().await,
            self.findings().await
        );
    }
}

impl<DB: Backend> Process<DB> {
    /// An app without a selection and without the state of the handlers.
    pub fn plain_app(&self, module: usize) -> App<DB> {
        let mut timers = always_sharing(Timers::STOPPED);
        timers.separate_after = self.separate_after;
        App::new(self.outboxes[module].clone())
            .broker(Arc::clone(&self.broker))
            .relay_options(quick())
            .consumer_options(
                consumer_options()
                    .lease(Duration::from_secs(1))
                    .timers(timers),
            )
    }

    pub fn web(&self, module: usize) -> App<DB> {
        self.plain_app(module)
            .select_consumers(selection(module, self.release))
            .without_consumers()
    }

    pub fn worker(&self, module: usize) -> App<DB> {
        self.plain_app(module)
            .select_consumers(selection(module, self.release))
            .state(Arc::clone(&self.trouble))
    }

    /// Starts both modules at the same time.
    pub async fn workers(&self) -> [RunningApp; 2] {
        tokio::join!(start(self.worker(SHOP)), start(self.worker(BILLING))).into()
    }
}

pub async fn start<DB: Backend>(app: App<DB>) -> RunningApp {
    let running = app.start().await.unwrap();
    eventually!(running.is_started(), "{}", running.health().get());
    running
}

pub async fn stop([shop, billing]: [RunningApp; 2]) {
    tokio::try_join!(shop.shutdown(), billing.shutdown()).unwrap();
}

pub fn note() -> Note {
    Note::new("ada", "ticket 17").unwrap()
}
