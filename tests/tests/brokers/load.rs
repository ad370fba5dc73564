//! A service with default options that commits, publishes and handles events all the time.

use std::future::pending;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, Instant};

use outbox_runtime::broker::{BoxError, BrokerOptions, Topics, open};
use outbox_runtime::health::HealthHandle;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, insert_events, sqlite};
use sqlx::Sqlite;
use tokio::task::JoinSet;
use tokio::time::sleep;

use crate::handling::Happened;

/// Enough for each primary of a cluster to get some.
const AGGREGATES: i64 = 20;
/// The ids from this one on cover all 16 partitions. NATS 2.9 may never restore a replica of an idle consumer.
const FIRST_ID: i64 = 8;

/// The writer waits at this number of unhandled events, so that a slow machine can catch up.
const MAX_BACKLOG: i64 = 100;
const EFFECTS: &str = "SELECT count(*) FROM effect";
const PARKED: &str = "SELECT count(*) FROM outbox_parked";

#[idempotent_handler(consumer = "load", key = "{message_id}")]
async fn record(
    event: Envelope<Happened>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), BoxError> {
    let aggregate = event.metadata.aggregate.clone().unwrap();
    sqlx::query("INSERT INTO effect (aggregate, sequence) VALUES (?, ?)")
        .bind(aggregate.aggregate_id)
        .bind(event.sequence)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// A database with a table for the effects, in their order.
pub async fn database() -> Fixture<Sqlite> {
    let fixture = sqlite().await;
    let table = "CREATE TABLE effect (id INTEGER PRIMARY KEY, aggregate TEXT, sequence BIGINT)";
    fixture.run_sql(table).await;
    fixture
}

/// Waits for the effects. Those of each aggregate must have the sequences 1, 2, 3 and so on.
pub async fn assert_exact(fixture: &Fixture<Sqlite>, expected: i64) {
    let effects = async || fixture.number(EFFECTS).await;
    eventually!(
        effects().await >= expected,
        "{} of {expected} effects",
        effects().await
    );
    fixture.wait_for(PARKED, 0).await;
    let misplaced = "SELECT count(*) FROM (
        SELECT sequence, row_number() OVER (PARTITION BY aggregate ORDER BY id) AS place FROM effect
    ) WHERE sequence <> place";
    assert_eq!(fixture.number(misplaced).await, 0);
    assert_eq!(effects().await, expected);
}

pub struct Load {
    producer: Arc<Fixture<Sqlite>>,
    consumer: Arc<Fixture<Sqlite>>,
    relay: Arc<Relay<Sqlite>>,
    /// The consumer's.
    health: HealthHandle,
    /// The sequence that all aggregates have reached.
    committed: Arc<AtomicI64>,
    /// The sequence at which the writer stops.
    last: Arc<AtomicI64>,
    _tasks: JoinSet<()>,
}

impl Load {
    pub async fn start(url: &str) -> Self {
        Self::start_in(url, Topics::default()).await
    }

    pub async fn start_in(url: &str, topics: Topics) -> Self {
        Self::start_from(url, topics, FIRST_ID).await
    }

    /// Sends nothing to some partitions.
    pub async fn start_with_idle_partitions(url: &str) -> Self {
        Self::start_from(url, Topics::default(), 0).await
    }

    async fn start_from(url: &str, topics: Topics, first_id: i64) -> Self {
        let (producer, consumer) = (Arc::new(sqlite().await), Arc::new(database().await));
        let broker = || open(url, BrokerOptions::new().topics(topics.clone())).unwrap();
        let relay = Arc::new(Relay::new(producer.outbox.clone(), broker()));
        let handlers = Consumer::new(consumer.outbox.clone(), broker())
            .select_consumers(|name| name == "load");
        let health = handlers.health();
        let (committed, last) = (Arc::default(), Arc::new(AtomicI64::new(i64::MAX)));
        let mut tasks = JoinSet::new();
        tasks.spawn(print_changes("relay", relay.health()));
        tasks.spawn(print_changes("consumer", health.clone()));
        let running = Arc::clone(&relay);
        tasks.spawn(async move {
            let _ = running.run_until(pending()).await;
        });
        tasks.spawn(async move { handlers.run_until(pending()).await.unwrap() });
        tasks.spawn(write(
            [&producer, &consumer].map(Arc::clone),
            first_id,
            Arc::clone(&committed),
            Arc::clone(&last),
        ));
        let load = Self {
            producer,
            consumer,
            relay,
            health,
            committed,
            last,
            _tasks: tasks,
        };
        load.catch_up("start").await;
        load
    }

    async fn effects(&self, up_to: i64) -> i64 {
        let count = format!("SELECT count(*) FROM effect WHERE sequence <= {up_to}");
        self.consumer.number(&count).await
    }

    /// Waits until the events that are committed next have their effects, and prints how long it took.
    pub async fn catch_up(&self, after: &str) {
        let (since, sequence) = (Instant::now(), self.committed.load(Ordering::SeqCst) + 2);
        // The writer may wait for the consumer, so publishing only has to reach what it has committed.
        let committed = ((sequence - 2) * AGGREGATES).unsigned_abs();
        eventually!(
            self.relay.counts().published >= committed,
            "{after}: {}",
            self.relay.health().get()
        );
        let published = since.elapsed();
        eventually!(
            self.effects(sequence).await >= sequence * AGGREGATES,
            "{after}: {} of {} effects; {}",
            self.effects(sequence).await,
            sequence * AGGREGATES,
            self.health.get()
        );
        println!(
            "{after}: published in {published:.1?}, handled in {:.1?}",
            since.elapsed()
        );
    }

    pub async fn wait_until_healthy(&self) {
        for health in [&self.relay.health(), &self.health] {
            eventually!(health.get().is_healthy(), "{}", health.get());
        }
    }

    /// Checks that each event has had its effect once and in order, and that no gap was reported.
    pub async fn finish(self) {
        let last = self.committed.load(Ordering::SeqCst) + 5;
        self.last.store(last, Ordering::SeqCst);
        assert_exact(&self.consumer, last * AGGREGATES).await;
        self.wait_until_healthy().await;
        self.producer.wait_for(PARKED, 0).await;
        println!("{} events", last * AGGREGATES);
    }
}

async fn print_changes(name: &str, health: HealthHandle) {
    let (since, mut last) = (Instant::now(), String::new());
    loop {
        let changed = health.wait_for(|it| it.to_string() != last).await;
        last = changed.to_string();
        println!("{:.1?} {name}: {last}", since.elapsed());
        sleep(Duration::from_secs(1)).await;
    }
}

async fn write(
    [producer, consumer]: [Arc<Fixture<Sqlite>>; 2],
    first_id: i64,
    committed: Arc<AtomicI64>,
    last: Arc<AtomicI64>,
) {
    for sequence in (1..).take_while(|it| *it <= last.load(Ordering::SeqCst)) {
        for aggregate in first_id..first_id + AGGREGATES {
            let insert = insert_events(&aggregate.to_string(), [sequence]);
            producer
                .run_sql(&insert.replace("\"n\"", "\"sequence\""))
                .await;
        }
        committed.store(sequence, Ordering::SeqCst);
        loop {
            sleep(Duration::from_millis(100)).await;
            let handled = consumer.number(EFFECTS).await;
            if sequence * AGGREGATES - handled < MAX_BACKLOG {
                break;
            }
        }
    }
}
