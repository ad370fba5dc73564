//! A new consumer gets the history in order, and then the new events.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, consumer_options, on_each_database, quick};
use tokio::sync::RwLock;

use super::{drained, readers, remove_events};
use crate::site::start;

on_each_database!(
    #[mysql]
    a_new_consumer_gets_the_history_in_order_beside_old_instances_and_restarts,
    removed_events_are_refused_unless_the_handler_accepts_that,
);

const MARKS: &str = "SELECT count(*) FROM inbox_consumer WHERE event_type = '@history'";

#[domain_event(version = 1)]
struct Counted {}

#[derive(Default)]
struct Seen {
    /// The sequences for each consumer and aggregate.
    sequences: Mutex<BTreeMap<(&'static str, String), Vec<i64>>>,
    /// The consumer `all` waits while it is locked for writing.
    gate: RwLock<()>,
}

impl Seen {
    fn add(&self, consumer: &'static str, event: &Envelope<Counted>) {
        let of = event.metadata.aggregate.as_ref().unwrap();
        let mut all = self.sequences.lock().unwrap();
        all.entry((consumer, of.aggregate_id.clone()))
            .or_default()
            .push(of.sequence);
    }

    /// The number of a consumer's events. Panics unless each aggregate has all from `first` on, once and in order.
    fn count(&self, consumer: &str, first: i64) -> usize {
        let all = self.sequences.lock().unwrap();
        let own = all.iter().filter(|((name, _), _)| *name == consumer);
        let count = |(key, found): (_, &Vec<i64>)| {
            assert!(
                found.iter().copied().eq((first..).take(found.len())),
                "{key:?}: {found:?}"
            );
            found.len()
        };
        own.map(count).sum()
    }
}

#[idempotent_handler(consumer = "live", key = "{message_id}")]
async fn live<DB: Backend>(
    event: Envelope<Counted>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    seen.add("live", &event);
    Ok(())
}

#[idempotent_handler(consumer = "all", key = "{message_id}", start = beginning)]
async fn all<DB: Backend>(
    event: Envelope<Counted>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    seen.add("all", &event);
    Ok(())
}

/// It has no aggregate, because new events wait for a hanging message of their own lane.
#[domain_event(version = 1)]
struct Held {}

#[idempotent_handler(consumer = "all", key = "{message_id}", start = beginning)]
async fn hold<DB: Backend>(
    _: Envelope<Held>,
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    drop(seen.gate.read().await);
    Ok(())
}

#[idempotent_handler(consumer = "left", key = "{message_id}", start = oldest)]
async fn left<DB: Backend>(
    events: &[Envelope<Counted>],
    _: &mut UnitOfWork<'_, DB>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    events.iter().for_each(|event| seen.add("left", event));
    Ok(())
}

struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    seen: Arc<Seen>,
    rounds: i64,
}

impl<DB: TestDatabase> Service<DB> {
    fn new(fixture: Fixture<DB>) -> Self {
        Self {
            fixture,
            seen: Arc::default(),
            rounds: 0,
        }
    }

    fn app(&self, consumers: &'static [&str]) -> App<DB> {
        App::new(self.fixture.outbox.clone())
            .broker(DatabaseBroker::new(&self.fixture.outbox))
            .select_consumers(|name| consumers.contains(&name))
            .without_table_check::<crate::site::Journal>()
            .without_table_check::<outbox_tests::bank::Account>()
            .state(Arc::clone(&self.seen))
            .relay_options(quick())
            .consumer_options(consumer_options())
    }

    /// Each round commits an event for 20 aggregates.
    async fn commit(&mut self, rounds: i64) {
        for _ in 0..rounds {
            self.rounds += 1;
            let mut uow = self
                .fixture
                .outbox
                .begin(MessageContext::new())
                .await
                .unwrap();
            (0..20).for_each(|id| {
                uow.raise_for("Counter", id, self.rounds, Counted {})
                    .unwrap()
            });
            uow.commit().await.unwrap();
        }
    }

    async fn wait_for(&self, consumer: &str, first: i64) {
        let expected = usize::try_from((self.rounds - first + 1) * 20).unwrap();
        eventually!(
            self.seen.count(consumer, first) == expected,
            "{consumer}: {}",
            self.seen.count(consumer, first)
        );
    }

    /// Starts the consumer `live`, and lets it handle some rounds.
    async fn with_past(&mut self, rounds: i64) -> RunningApp {
        let app = start(self.app(&["live"])).await;
        self.commit(rounds).await;
        self.wait_for("live", 1).await;
        drained(&self.fixture.outbox).await;
        app
    }
}

async fn a_new_consumer_gets_the_history_in_order_beside_old_instances_and_restarts<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let mut service = Service::new(fixture);
    let old = service.with_past(20).await;
    // It must not announce the consumer, which would then count as known.
    let _web = start(service.app(&["live", "all"]).without_consumers()).await;
    for _ in 0..3 {
        let new = start(service.app(&["live", "all"])).await;
        service.commit(3).await;
        new.shutdown().await.unwrap();
    }
    let _new = start(service.app(&["live", "all"])).await;
    // A history catches up only with spare capacity, so the load must end.
    while service.rounds < 50 && service.fixture.number(MARKS).await > 0 {
        service.commit(1).await;
        service.wait_for("live", 1).await;
    }
    eventually!(
        service.fixture.number(MARKS).await == 0,
        "the history has not ended after {} events",
        service.seen.count("all", 1)
    );
    old.shutdown().await.unwrap();
    service.commit(2).await;
    service.wait_for("all", 1).await;
    service.wait_for("live", 1).await;
    assert_eq!(readers(&service.fixture.outbox).await.len(), 1);
}

/// On SQLite, a handler that waits holds the only write lock.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_history_delays_nobody_and_needs_this_broker_until_it_ends_on_postgres() {
    let mut service = Service::new(outbox_tests::postgres().await);
    let mut uow = service
        .fixture
        .outbox
        .begin(MessageContext::new())
        .await
        .unwrap();
    uow.raise(Held {}).unwrap();
    uow.commit().await.unwrap();
    service.with_past(20).await.shutdown().await.unwrap();
    let in_process = |service: &Service<sqlx::Postgres>| {
        service.app(&["live", "all"]).broker(InProcessBroker::new())
    };
    let refusal = "the consumer `all` can't read the history: only `DatabaseBroker`";
    let error = in_process(&service).start().await.unwrap_err().to_string();
    assert!(error.contains(refusal), "{error}");

    let seen = Arc::clone(&service.seen);
    let gate = seen.gate.write().await;
    let app = start(service.app(&["live", "all"])).await;
    service.commit(2).await;
    service.wait_for("live", 1).await;
    let error = in_process(&service).start().await.unwrap_err().to_string();
    assert!(error.contains(refusal), "{error}");
    let outbox = service.fixture.outbox.clone();
    drained(&outbox).await;
    assert_eq!(readers(&outbox).await[1].history_of.as_deref(), Some("all"));
    assert_eq!(remove_events(&outbox).await, 0);

    drop(gate);
    service.wait_for("all", 1).await;
    service.fixture.wait_for(MARKS, 0).await;
    app.shutdown().await.unwrap();
    let _app = start(in_process(&service)).await;
    service.commit(1).await;
    service.wait_for("all", 1).await;
}

async fn removed_events_are_refused_unless_the_handler_accepts_that<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut service = Service::new(fixture);
    // On PostgreSQL, the first id is missing, but no event.
    let rolled_back = format!("BEGIN; {}; ROLLBACK", outbox_tests::insert_events("a", [1]));
    service.fixture.run_sql(&rolled_back).await;
    service.with_past(2).await.shutdown().await.unwrap();
    let app = start(service.app(&["live", "all"])).await;
    service.fixture.wait_for(MARKS, 0).await;
    app.shutdown().await.unwrap();

    assert_eq!(remove_events(&service.fixture.outbox).await, 40);
    service
        .fixture
        .run_sql("DELETE FROM inbox_consumer WHERE consumer = 'all'")
        .await;
    let error = service
        .app(&["live", "all"])
        .start()
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("retention has removed events") && error.contains("start = oldest"),
        "{error}"
    );

    let app = start(service.app(&["live"])).await;
    service.commit(3).await;
    service.wait_for("live", 1).await;
    app.shutdown().await.unwrap();
    let app = start(service.app(&["live", "left"])).await;
    service.commit(1).await;
    service.wait_for("left", 3).await;
    service.fixture.wait_for(MARKS, 0).await;
    assert!(app.health().get().is_healthy(), "{}", app.health().get());
}
