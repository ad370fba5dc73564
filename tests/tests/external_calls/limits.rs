//! A slow or failing provider does not stop the service.

use std::time::Duration;

use outbox_runtime::backoff::Backoff;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    #[slow]
    slow_calls_are_limited_and_hold_no_connection,
    five_failures_open_only_the_circuit_of_the_call,
    a_probe_closes_the_circuit,
);

/// The limit of 20 is above the size of the pool.
async fn slow_calls_are_limited_and_hold_no_connection<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let gate = provider.gate.write().await;
    let app = start(&fixture, &["retry", "without-call"], &provider).await;
    for order in 2..=30 {
        app.deliver(&wanted(order)).await.unwrap();
    }
    let handled = "SELECT count(*) FROM inbox_message";
    eventually!(provider.counts().0 >= 20 && fixture.number(handled).await == 30);
    assert_eq!(provider.counts(), (20, 20));
    drop(gate);
    assert_eq!(receipts(&app).await.len(), 30);
    assert_eq!(provider.counts(), (30, 30));
}

async fn five_failures_open_only_the_circuit_of_the_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Refuse; 5]);
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for order in 1..=20 {
        uow.raise(ChargeWanted { order }).unwrap();
    }
    uow.commit().await.unwrap();
    let never = Backoff::new(10_000 * HOUR, 10_000 * HOUR);
    let app = app(&fixture, &["repeat"], &provider).broker(InProcessBroker::new());
    let running = app
        .consumer_options(
            ConsumerOptions::new()
                .backoff(never)
                .timers(Timers::STOPPED),
        )
        .start()
        .await
        .unwrap();
    let health = || running.health().get().to_string();
    eventually!(health().contains("external call repeat is open"));
    eventually!(fixture.number("SELECT count(*) FROM outbox_parked").await == 20);
    tokio::time::sleep(Duration::from_millis(200)).await;
    assert_eq!(provider.counts(), (5, 0));
    assert!(!health().contains("consumer repeat is open"));
    running.shutdown().await.unwrap();
}

async fn a_probe_closes_the_circuit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Refuse; 100_000]);
    let app = app(&fixture, &["repeat"], &provider);
    let health = app.health();
    let app = TestApp::start(app).await.unwrap();
    for order in 1..=20 {
        app.deliver(&wanted(order)).await.unwrap();
    }
    eventually!(health.get().to_string().contains("is open"));
    provider.book().script.clear();
    assert_eq!(receipts(&app).await.len(), 20);
    assert_eq!(provider.counts().1, 20);
    eventually!(health.get().is_healthy());
}
