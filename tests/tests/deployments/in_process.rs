//! The in-process broker confirms nothing that a known group has not received.

use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher, Subscriber, Subscription};
use outbox_runtime::inspect::HandlerState;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, on_each_database, quick};

use crate::program::{BILLING, SHOP};
use crate::site::{Site, SiteDb, note, start, stop};

on_each_database!(
    #[mysql]
    a_web_process_leaves_all_events_to_the_worker,
    #[mysql]
    only_the_events_of_an_absent_module_wait,
    a_forgotten_module_holds_nothing_back,
    an_instance_without_a_new_module_releases_its_shards,
);

async fn a_web_process_leaves_all_events_to_the_worker<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let process = site.process(0);
    let web = start(process.web(SHOP)).await;
    // Before the first worker, and between two.
    for _ in 0..2 {
        site.commit(&process, 0, 0..4).await;
        eventually!(site.findings().await.contains("`shop`, so events wait"));
        assert!(!web.health().get().is_healthy());
        let worker = site.process(0).workers().await;
        site.commit(&process, 0, 0..4).await;
        site.settle().await;
        stop(worker).await;
    }
    let counts = web.counts().relay;
    assert_eq!((counts.published, counts.parked), (0, 0));
}

async fn only_the_events_of_an_absent_module_wait<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let first = site.process(1).workers().await;
    eventually!(
        site.operator[SHOP]
            .status()
            .await
            .unwrap()
            .subscribers
            .len()
            == 1
    );
    stop(first).await;

    let process = site.process(1);
    let impatient = RetryPolicy::new().max_attempts(1).max_age(Duration::ZERO);
    let shop = start(process.worker(SHOP).relay_options(quick().retry(impatient))).await;
    site.commit(&process, 0, 0..3).await;
    site.commit(&process, 1, 3..6).await;
    eventually!(!site.behind().await.contains("refunds"));
    eventually!(
        shop.health()
            .get()
            .to_string()
            .contains("`billing`, so events wait")
    );
    site.commit(&process, 1, 0..3).await;
    eventually!(shop.counts().relay.parked == 6);
    assert!(site.behind().await.contains("refunds"));

    let _billing = start(process.worker(BILLING)).await;
    site.settle().await;
    eventually!(shop.health().get().is_healthy());
    assert_eq!(shop.counts().relay.circuit_opened, 0);
}

async fn a_forgotten_module_holds_nothing_back<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let broker = InProcessBroker::new();
    let without_inbox = Subscription::new("socket-4711", ["Rated"]);
    let _member = broker.subscribe(without_inbox).await.unwrap();
    let process = site.process_on(0, Arc::new(broker));
    let [shop, billing] = process.workers().await;
    let operator = site.operator[SHOP].clone();
    let states = async || {
        Vec::from_iter(
            operator
                .status()
                .await
                .unwrap()
                .subscribers
                .iter()
                .map(|one| one.state),
        )
    };
    eventually!(states().await == [HandlerState::Running]);
    assert!(!operator.forget_consumer("billing", note()).await.unwrap());

    billing.shutdown().await.unwrap();
    site.commit(&process, 0, 0..3).await;
    eventually!(states().await == [HandlerState::Missing] && shop.counts().relay.parked == 3);
    assert!(operator.forget_consumer("billing", note()).await.unwrap());
    eventually!(site.behind().await == ["board", "invoices"].into());
    eventually!(shop.health().get().is_healthy());
    assert_eq!(states().await, []);
}

async fn an_instance_without_a_new_module_releases_its_shards<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let old = start(site.process(0).worker(SHOP)).await;
    let process = site.process(0);
    let _new = process.workers().await;
    let standing_by = "SELECT count(*) FROM outbox_lease WHERE role = 'relay' AND max_shards = 0";
    site.fixture.wait_for(standing_by, 1).await;
    site.commit(&process, 0, 0..8).await;
    site.settle().await;
    assert_eq!(old.counts().relay.published, 0);
}

struct Wrapper(InProcessBroker);

#[async_trait::async_trait]
impl Publisher for Wrapper {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        self.0.publish(messages).await
    }
}

#[tokio::test]
async fn a_wrapper_and_a_module_that_never_started_are_reported() {
    let fixture = outbox_tests::sqlite().await;
    let (log, _guard) = Log::record();
    let mut site = Site::new(fixture).await;
    let worker = start(site.process(0).worker(SHOP)).await;
    let process = site.process(0);
    let web = [
        start(process.web(SHOP)).await,
        start(process.web(BILLING)).await,
    ];
    site.commit(&process, 0, 0..1).await;
    eventually!(
        log.text().contains("`outbox reconcile` group=\"billing\""),
        "{}",
        log.text()
    );
    stop(web).await;
    worker.shutdown().await.unwrap();
    assert!(!log.text().contains("through another publisher"));

    let _web = start(process.web(SHOP).publisher(Wrapper(InProcessBroker::new()))).await;
    site.commit(&process, 0, 0..1).await;
    eventually!(log.text().contains("through another publisher"));
}

#[cfg(feature = "all-tests")]
mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_backlog_is_neither_parked_nor_sent_twice_on_postgres() {
        let mut site = Site::new(outbox_tests::postgres().await).await;
        let broker = InProcessBroker::new()
            .capacity(2)
            .confirm_within(Duration::from_millis(20));
        let process = site.process_on(0, Arc::new(broker));
        let workers = process.workers().await;
        let trouble = Arc::clone(&site.trouble);
        let gate = trouble.gate.write().await;
        site.commit(&process, 0, 0..12).await;
        site.commit(&process, 0, 0..12).await;
        site.fixture.wait_for_renewals(2).await;
        drop(gate);
        site.settle().await;
        for counts in workers.map(|one| one.counts()) {
            let (relay, duplicates) = (counts.relay, counts.consumers.duplicates);
            assert_eq!((relay.parked, relay.circuit_opened, duplicates), (0, 0, 0));
        }
    }
}
