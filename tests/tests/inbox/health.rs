//! What a process says when it is asked whether it lives and whether requests may come.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use crate::support::{Account, BONUS, CREDIT, Script, open_accounts, options};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::app::App;
use outbox_runtime::broker::{
    BrokerCheck, BrokerError, Deliveries, InProcessBroker, PublishError, Publisher, Subscriber,
    Subscription,
};
use outbox_runtime::health::{HealthHandle, Liveness, Readiness};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_test_support::eventually;
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, Log, TestDatabase, bank, on_each_database, quick};

on_each_database!(
    an_app_is_ready_from_its_start_to_its_shutdown,
    a_broker_that_is_down_degrades_the_health_but_not_the_readiness,
    #[slow]
    an_unresponsive_database_ends_the_readiness,
    a_dropped_app_is_not_ready_and_needs_no_restart,
);

/// A broker that can be down.
#[derive(Clone)]
struct FlakyBroker {
    inner: InProcessBroker,
    is_down: Arc<AtomicBool>,
}

impl FlakyBroker {
    fn down() -> Self {
        Self {
            inner: InProcessBroker::new(),
            is_down: Arc::new(AtomicBool::new(true)),
        }
    }

    fn end_outage(&self) {
        self.is_down.store(false, Ordering::SeqCst);
    }
}

#[async_trait]
impl Publisher for FlakyBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if self.is_down.load(Ordering::SeqCst) {
            let refused = || Err(PublishError::transient("connection refused"));
            return messages.iter().map(|_| refused()).collect();
        }
        self.inner.publish(messages).await
    }
}

#[async_trait]
impl Subscriber for FlakyBroker {
    async fn subscribe(&self, wanted: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        if self.is_down.load(Ordering::SeqCst) {
            return Err(BrokerError::new("subscribing", "connection refused"));
        }
        self.inner.subscribe(wanted).await
    }
}

async fn app<DB: TestDatabase + Stores<Account>>(fixture: &Fixture<DB>) -> App<DB> {
    open_accounts(fixture, &[]).await;
    App::new(fixture.outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .select_consumers(|name| name == CREDIT || name == BONUS)
        .state(Script::default())
        .consumer_options(options())
        .relay_options(quick())
}

async fn ring<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
}

async fn an_app_is_ready_from_its_start_to_its_shutdown<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let app = app(&fixture).await.broker(InProcessBroker::new());
    let health = app.health();
    assert_eq!(
        health.readiness().to_string(),
        "not ready: the app has not started yet"
    );
    assert_eq!(health.liveness(), Liveness::Alive);

    let running = app.start().await.unwrap();
    running.started().await;
    assert!(running.is_started());
    assert_eq!(health.readiness(), Readiness::Ready);
    let owned = "SELECT count(owner) FROM outbox_shard";
    assert_eq!(fixture.number(owned).await, 64, "the relay has its shards");

    running.shutdown().await.unwrap();
    assert_eq!(
        health.readiness().to_string(),
        "not ready: the app is stopping or has stopped"
    );
    assert_eq!(health.liveness(), Liveness::Alive);
}

async fn a_broker_that_is_down_degrades_the_health_but_not_the_readiness<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let broker = FlakyBroker::down();
    let app = app(&fixture).await.broker(broker.clone());
    let health = app.health();
    let running = app.start().await.unwrap();
    let readiness = health.wait_for_readiness(Readiness::is_ready).await;
    assert!(
        matches!(readiness, Readiness::Degraded { .. }),
        "{readiness}"
    );
    assert!(
        readiness.to_string().contains("connection refused"),
        "{readiness}"
    );
    assert!(!running.is_started(), "nothing flows");
    ring(&fixture).await;
    assert_eq!(fixture.events().await, 1, "writes are taken");
    assert_eq!(running.counts().relay.published, 0);

    broker.end_outage();
    running.started().await;
    eventually!(running.counts().relay.published == 1);
    let ready = |readiness: &Readiness| *readiness == Readiness::Ready;
    health.wait_for_readiness(ready).await;
    assert_eq!(health.liveness(), Liveness::Alive);
    running.shutdown().await.unwrap();
}

/// Its pool is closed, which is as final as the end of a database.
async fn an_unresponsive_database_ends_the_readiness<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let app = app(&fixture).await.broker(InProcessBroker::new());
    let app = app.shutdown_deadline(Duration::from_secs(1));
    let health = app.health();
    let running = app.start().await.unwrap();
    running.started().await;
    assert!(health.readiness().is_ready());
    fixture.pool.close().await;
    let unready = health.wait_for_readiness(|readiness| !readiness.is_ready());
    let unready = tokio::time::timeout(Duration::from_secs(60), unready).await;
    let text = unready.unwrap().to_string();
    assert!(
        text.starts_with("not ready: the database can't be reached"),
        "{text}"
    );
    assert_eq!(
        health.liveness(),
        Liveness::Alive,
        "a restart would not bring it back"
    );
    let _ = running.shutdown().await;
}

async fn a_dropped_app_is_not_ready_and_needs_no_restart<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let running = app(&fixture)
        .await
        .broker(InProcessBroker::new())
        .start()
        .await
        .unwrap();
    running.started().await;
    let health = running.health();
    drop(running);
    assert!(!health.readiness().is_ready());
    // The parts end a moment later.
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert_eq!(health.liveness(), Liveness::Alive);
}

/// Its check panics while the flag is set.
struct Panicking(Arc<AtomicBool>);

#[async_trait]
impl Publisher for Panicking {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        messages.iter().map(|_| Ok(())).collect()
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        assert!(!self.0.load(Ordering::SeqCst), "a bug");
        Ok(BrokerCheck::default())
    }
}

#[tokio::test]
async fn a_background_task_that_panics_is_reported_and_restarted() {
    let (log, _guard) = Log::record();
    let fixture = outbox_tests::sqlite().await;
    let (operations, health) = (fixture.outbox.operations(), HealthHandle::new());
    let has_bug = Arc::new(AtomicBool::new(true));
    let (publisher, seen) = (Arc::new(Panicking(Arc::clone(&has_bug))), health.clone());
    let repaired = Box::pin(async move {
        eventually!(
            seen.get()
                .to_string()
                .contains("checking the relay's broker panicked: a bug")
        );
        has_bug.store(false, Ordering::SeqCst);
        eventually!(seen.get().is_healthy());
    });
    operations
        .run_relay(publisher, quick(), health, repaired)
        .await
        .unwrap();
    assert_eq!(log.text().matches("ERROR").count(), 1, "{}", log.text());
}

#[tokio::test]
async fn a_relay_says_that_it_waits_for_the_lease_of_a_dead_one() {
    let (log, _guard) = Log::record();
    let fixture = outbox_tests::sqlite().await;
    let relay = || {
        Relay::new(fixture.outbox.clone(), InProcessBroker::new())
            .with_options(quick())
            .unwrap()
    };
    let dead = relay();
    tokio::select! {
        () = dead.run_until(std::future::pending()) => {}
        () = fixture.wait_for("SELECT count(owner) FROM outbox_shard", 64) => {}
    }
    fixture
        .run_sql("UPDATE outbox_lease SET ends_at = ends_at - 2400000")
        .await;
    let taken_over = async {
        eventually!(log.text().contains("shards of an instance that seems dead"));
        fixture.end_leases().await;
        eventually!(log.text().contains("no longer waiting for shards"));
    };
    relay().run_until(taken_over).await;
    assert_eq!(log.text().matches("seems dead").count(), 1);
}
