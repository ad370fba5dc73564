//! A service changes its broker in a rolling deployment.

use outbox_runtime::app::RunningApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, on_each_database};

use crate::program::{BILLING, SHOP};
use crate::site::{Process, Site, SiteDb, start, stop};

on_each_database!(from_the_process_to_the_database_and_back);

/// Replaces a worker while events arrive. One module of the new worker starts late, and the old one leaves a backlog.
async fn roll<DB: SiteDb>(
    site: &mut Site<DB>,
    old: [RunningApp; 2],
    new: &Process<DB>,
) -> [RunningApp; 2] {
    site.commit(new, 0, 0..12).await;
    let shop = start(new.worker(SHOP)).await;
    site.commit(new, 0, 0..12).await;
    let billing = start(new.worker(BILLING)).await;
    for _ in 0..3 {
        site.commit(new, 0, 0..12).await;
    }
    stop(old).await;
    site.commit(new, 0, 0..12).await;
    eventually!(
        site.behind().await.is_empty(),
        "{:?}\n{}",
        site.behind().await,
        site.findings().await
    );
    [shop, billing]
}

async fn from_the_process_to_the_database_and_back<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let first = site.process(0);
    let mut workers = first.workers().await;
    site.commit(&first, 0, 0..12).await;
    site.settle().await;
    for process in [site.on_database(0), site.process(0), site.on_database(0)] {
        workers = roll(&mut site, workers, &process).await;
    }
    site.settle().await;
}

#[cfg(feature = "brokers")]
async fn from_the_database_to<B: outbox_tests::brokers::TestBroker>() {
    let env = outbox_tests::brokers::suite::BrokerEnv::<B>::shared();
    let mut site = Site::new(outbox_tests::postgres().await).await;
    let url = "database://?prefix=&prefix=billing_";
    let by_url = outbox_runtime::broker::open(url, env.options()).unwrap();
    let first = site.process_on(0, by_url);
    let workers = first.workers().await;
    site.commit(&first, 0, 0..12).await;
    site.settle().await;
    let process = site.process_on(0, env.broker());
    let _workers = roll(&mut site, workers, &process).await;
    for outbox in &site.operator {
        for group in crate::program::MODULES {
            assert!(
                outbox
                    .forget_consumer(group, crate::site::note())
                    .await
                    .unwrap()
            );
        }
        assert_eq!(crate::database_broker::readers(outbox).await, []);
    }
    site.commit(&process, 0, 0..12).await;
    site.settle().await;
}

#[cfg(feature = "nats")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL and NATS"]
async fn from_the_database_to_nats() {
    from_the_database_to::<outbox_tests::brokers::Nats>().await;
}

#[cfg(feature = "kafka")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL and Kafka"]
async fn from_the_database_to_kafka() {
    from_the_database_to::<outbox_tests::brokers::Kafka>().await;
}
