//! A process without consumers announces the handlers of its release.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, Log, consumer_options, on_each_database};

use crate::program::{BILLING, SHOP, selection};
use crate::site::{Site, SiteDb, note, start, stop};

on_each_database!(
    #[slow]
    an_old_worker_keeps_the_events_of_a_new_release
);

const HANDLERS: &str = "SELECT count(*) FROM inbox_consumer WHERE ended_at IS NULL";

async fn an_old_worker_keeps_the_events_of_a_new_release<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let old = site.process(0).workers().await;
    let process = site.process(2);
    let _web = process.web(SHOP).without_relay().start().await.unwrap();
    site.commit(&process, 1, 0..5).await;
    let announced = process.outboxes[BILLING].announce_handlers(selection(BILLING, 2));
    announced.await.unwrap();
    site.commit(&process, 2, 0..5).await;
    for table in ["outbox_parked", "billing_outbox_parked"] {
        site.fixture
            .wait_for(&format!("SELECT count(*) FROM {table}"), 5)
            .await;
    }
    assert!(site.findings().await.contains("refunds run nowhere"));
    stop(old).await;
    let _new = site.process(2).workers().await;
    site.settle().await;
}

#[tokio::test]
async fn an_announcement_ages_until_a_worker_takes_it_up() {
    let site = Site::new(outbox_tests::sqlite().await).await;
    stop(site.process(0).workers().await).await;
    let process = site.process(1);
    let announce = async || start(process.web(SHOP)).await.shutdown().await.unwrap();
    announce().await;
    site.fixture
        .run_sql("UPDATE inbox_consumer SET seen_at = 0")
        .await;
    announce().await;
    assert_eq!(
        site.fixture
            .number("SELECT max(seen_at) FROM inbox_consumer")
            .await,
        0
    );

    // The release is rolled back, and deployed again.
    assert!(
        site.operator[SHOP]
            .forget_consumer("refunds", note())
            .await
            .unwrap()
    );
    assert_eq!(site.fixture.number(HANDLERS).await, 4);
    announce().await;
    assert_eq!(site.fixture.number(HANDLERS).await, 5);
}

#[tokio::test]
async fn an_app_that_can_not_announce_starts_with_a_warning() {
    let (log, _guard) = Log::record();
    let site = Site::new(outbox_tests::sqlite().await).await;
    let process = site.process(1);
    let of_other_group = || {
        process
            .web(SHOP)
            .consumer_options(consumer_options().group("web"))
    };
    // It must not take the inbox from the first worker.
    start(of_other_group()).await.shutdown().await.unwrap();
    stop(site.process(0).workers().await).await;

    let check = async |app: App<_>, warning: &str| {
        log.clear();
        start(app).await.shutdown().await.unwrap();
        assert!(log.text().contains(warning), "{}", log.text());
        assert_eq!(site.fixture.number(HANDLERS).await, 4);
    };
    check(of_other_group(), "may belong to another service").await;
    let of_all_services = process
        .plain_app(SHOP)
        .without_consumers()
        .without_table_check::<Account>();
    check(of_all_services, "may belong to another service").await;
    let refuse = "CREATE TRIGGER refuse BEFORE INSERT ON inbox_consumer BEGIN SELECT RAISE(ABORT, 'no'); END";
    site.fixture.run_sql(refuse).await;
    check(process.web(SHOP), "can't announce the handlers").await;
}

#[tokio::test]
async fn a_worker_can_commit_new_events_before_it_is_ready() {
    let site = Site::new(outbox_tests::sqlite().await).await;
    let _old = start(site.process(0).worker(SHOP)).await;
    let _new = site.process(1).worker(SHOP).start().await.unwrap();
    let behind = "SELECT count(*) FROM outbox_lease AS lease, inbox_group AS own \
                  WHERE role = 'consumer' AND lease.consumer_list < own.consumer_list";
    assert_eq!(site.fixture.number(behind).await, 0);
}

#[tokio::test]
async fn an_announcement_and_an_absent_module_end_after_a_week() {
    let site = Site::new(outbox_tests::sqlite().await).await;
    let modules = async || {
        site.operator[SHOP]
            .status()
            .await
            .unwrap()
            .subscribers
            .len()
    };
    let [_shop, billing] = site.process(0).workers().await;
    eventually!(modules().await == 1);
    billing.shutdown().await.unwrap();
    site.operator[SHOP]
        .announce_handlers(selection(SHOP, 1))
        .await
        .unwrap();
    eventually!(site.findings().await.contains("`billing`"));
    site.fixture
        .run_sql("UPDATE inbox_consumer SET seen_at = 0")
        .await;
    site.fixture.wait_for_renewals(4).await;
    assert_eq!(
        (site.fixture.number(HANDLERS).await, modules().await),
        (5, 1)
    );

    // Only an instance that has run for an hour ends them.
    tokio::time::pause();
    tokio::time::advance(Duration::from_secs(3_600)).await;
    tokio::time::resume();
    eventually!((site.fixture.number(HANDLERS).await, modules().await) == (4, 0));
}
