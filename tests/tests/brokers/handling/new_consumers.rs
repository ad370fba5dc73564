//! A release adds a consumer while long handlers hold the group's position at the broker back.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use outbox_tests::{RunningConsumer, consumer_options, postgres};
use sqlx::Postgres;
use tokio::sync::RwLock;

use super::{Happened, declare_group, publish_of_each};

#[derive(Default)]
struct Seen {
    /// The sequences that the new consumer has got for each aggregate.
    search: Mutex<BTreeMap<String, Vec<i64>>>,
    /// The ledger waits with each event of sequence 0 while this is locked for writing.
    gate: RwLock<()>,
}

#[idempotent_handler(consumer = "added.ledger", key = "{message_id}", timeout = "1h")]
async fn book(
    event: Envelope<Happened>,
    _: &mut UnitOfWork<'_, Postgres>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    if event.sequence == 0 {
        drop(seen.gate.read().await);
    }
    Ok(())
}

#[idempotent_handler(consumer = "added.search", key = "{message_id}")]
async fn index(
    event: Envelope<Happened>,
    _: &mut UnitOfWork<'_, Postgres>,
    seen: State<Arc<Seen>>,
) -> Result<()> {
    let of = event.metadata.aggregate.as_ref().unwrap();
    let mut all = seen.search.lock().unwrap();
    let own = all.entry(of.aggregate_id.clone()).or_default();
    own.push(event.sequence);
    Ok(())
}

pub async fn a_new_consumer_gets_no_event_after_a_later_one<B: TestBroker>() {
    let (env, fixture) = (BrokerEnv::<B>::shared(), postgres().await);
    let (broker, seen) = (env.broker(), Arc::new(Seen::default()));
    declare_group(&broker).await;
    let start = |consumers: &'static str| {
        let options = fixture.pool.options().clone().max_connections(12);
        let pool = options.connect_lazy_with((*fixture.pool.connect_options()).clone());
        let mut states = States::default();
        states.insert(Arc::clone(&seen));
        let consumer = Consumer::new(Outbox::new("test", pool), env.broker())
            .select_consumers(move |name| name.starts_with(consumers))
            .with_states(states)
            .with_options(consumer_options().lease(Duration::from_millis(1500)));
        RunningConsumer::start(consumer)
    };
    let handled = |consumer: &str| {
        format!("SELECT count(*) FROM inbox_message WHERE consumer = 'added.{consumer}'")
    };
    let wait_for = async |sequence| {
        let count = || {
            let all = seen.search.lock().unwrap();
            all.values().filter(|one| one.contains(&sequence)).count()
        };
        eventually!(count() == 20, "{:?}", seen.search);
    };
    let (old, gate) = (start("added.ledger"), seen.gate.write().await);
    let jobs = ["a", "b", "c"].map(|id| event("Happened", id, 0));
    let results = broker.publish(&jobs).await;
    results.into_iter().for_each(Result::unwrap);
    publish_of_each(&broker, "Happened", 1).await;
    fixture.wait_for(&handled("ledger"), 20).await;

    // Only the old instance reads, and it parks the events for the new consumer.
    let announce = fixture
        .outbox
        .announce_handlers(|name| name == "added.search");
    announce.await.unwrap();
    publish_of_each(&broker, "Happened", 2).await;
    fixture.wait_for(&handled("ledger"), 40).await;
    old.crash().await;
    drop(gate);
    fixture.end_leases().await;
    let new = start("added.");
    publish_of_each(&broker, "Happened", 3).await;
    wait_for(2).await;
    wait_for(3).await;
    new.stop().await.unwrap();
    let all = seen.search.lock().unwrap();
    assert!(all.values().all(|one| one.is_sorted()), "{all:?}");
}
