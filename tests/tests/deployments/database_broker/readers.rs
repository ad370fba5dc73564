//! Each group has its own positions, and retention waits for all.

use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, consumer_options, on_each_database};

use super::{drained, readers, remove_events};
use crate::program::{BILLING, SHOP, selection};
use crate::site::{Site, SiteDb, note, start, stop};

on_each_database!(
    #[slow]
    any_roles_share_the_work_and_copy_no_row,
    #[mysql]
    a_stopped_reader_delays_nobody_and_keeps_its_events_until_it_is_forgotten,
    a_second_database_with_the_same_group_gets_nothing,
    #[ci(postgres, mysql)]
    a_stopped_reader_delays_no_timeout_of_a_saga,
);
outbox_tests::behind_pooler!(
    a_stopped_reader_delays_nobody_and_keeps_its_events_until_it_is_forgotten,
    a_stopped_reader_delays_no_timeout_of_a_saga,
);

async fn any_roles_share_the_work_and_copy_no_row<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let process = site.on_database(0);
    let web = start(process.web(SHOP)).await;
    // No group has subscribed yet.
    site.commit(&process, 0, 0..20).await;
    drained(&site.operator[SHOP]).await;
    let first = site.on_database(0);
    let second = site.on_database(0);
    let first = [
        start(first.worker(SHOP).without_relay()).await,
        start(first.worker(BILLING).without_relay()).await,
    ];
    site.commit(&process, 0, 0..20).await;
    eventually!(site.behind().await.is_empty());
    let second = second.workers().await;
    let shared = "SELECT count(*) FROM (SELECT owner FROM inbox_partition GROUP BY owner HAVING count(*) = 8) AS all_";
    site.fixture.wait_for(shared, 2).await;
    site.commit(&process, 0, 0..20).await;
    site.settle().await;
    drained(&site.operator[SHOP]).await;
    assert!(second[SHOP].counts().consumers.handled > 0);
    // A handover stores its positions first.
    let duplicates = first
        .iter()
        .chain(&second)
        .map(|one| one.counts().consumers.duplicates);
    assert_eq!(duplicates.sum::<u64>(), 0);
    // 60 orders, each with a forwarded event and four effects.
    assert_eq!(site.fixture.events().await, 360);
    assert!(web.health().get().is_healthy(), "{}", web.health().get());
    stop(first).await;
    stop(second).await;
}

async fn a_stopped_reader_delays_nobody_and_keeps_its_events_until_it_is_forgotten<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let mut site = Site::new(fixture).await;
    let process = site.on_database(0);
    let operator = site.operator[SHOP].clone();
    let [shop, billing] = process.workers().await;
    eventually!(readers(&operator).await[0].is_running);
    assert!(!operator.forget_consumer("billing", note()).await.unwrap());
    billing.shutdown().await.unwrap();
    site.commit(&process, 0, 0..3).await;
    eventually!(site.behind().await == ["board", "invoices"].into());
    eventually!(readers(&operator).await[1].behind == 0);
    assert_eq!(remove_events(&operator).await, 0);
    let status = operator.status().await.unwrap();
    let reader = &status.readers[0];
    assert_eq!(
        (reader.name(), reader.is_running, reader.behind),
        ("billing", false, 18)
    );
    let findings = status.findings(Duration::ZERO);
    let finding = findings
        .iter()
        .find(|one| one.code == "late_reader")
        .unwrap();
    assert!(
        finding.remedy.contains("outbox consumers forget billing"),
        "{finding:?}"
    );

    assert!(operator.forget_consumer("billing", note()).await.unwrap());
    let notes = "SELECT count(*) FROM outbox_operator_note WHERE consumer = 'billing'";
    assert_eq!(site.fixture.number(notes).await, 1);
    drained(&operator).await;
    assert_eq!(remove_events(&operator).await, 18);
    let billing = start(process.worker(BILLING)).await;
    let health = || billing.health().get().to_string();
    eventually!(
        health().contains("an unknown number in the outbox of shop"),
        "{}",
        health()
    );
    assert!(shop.health().get().is_healthy(), "{}", shop.health().get());
}

async fn a_second_database_with_the_same_group_gets_nothing<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let process = site.on_database(0);
    let _workers = process.workers().await;
    let staging = Outbox::builder("billing", site.fixture.pool.clone()).prefix("staging_");
    let staging = staging.accept_change("second outbox").build().unwrap();
    staging.migrate().await.unwrap();
    let broker = DatabaseBroker::new(&staging).reading(&process.outboxes[SHOP]);
    let app = App::new(staging)
        .broker(broker)
        .consumer_options(consumer_options());
    let staging = start(app.select_consumers(selection(BILLING, 0))).await;
    let health = || staging.health().get().to_string();
    eventually!(
        health().contains("`billing` reads it for another database"),
        "{}",
        health()
    );
    site.commit(&process, 0, 0..20).await;
    site.settle().await;
    assert_eq!(staging.counts().consumers.handled, 0);
}

#[domain_event(version = 1)]
struct Offered {
    id: i64,
}

#[domain_event(version = 1)]
struct Lapsed {}

#[saga(id = i64, events(Lapsed))]
struct Offer {}

#[saga(consumer = "offer", correlate = id)]
impl Offer {
    fn offered(_: &Offered, context: &mut SagaContext<Self>) -> Self {
        context.schedule(Self::LAPSE, Duration::from_millis(50));
        Self {}
    }

    #[timeout]
    fn lapse(&mut self, context: &mut SagaContext<Self>) -> Next {
        context.raise(Lapsed {});
        Next::Complete
    }
}

async fn a_stopped_reader_delays_no_timeout_of_a_saga<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let process = site.on_database(0);
    start(process.worker(BILLING))
        .await
        .shutdown()
        .await
        .unwrap();
    let app = process
        .plain_app(SHOP)
        .select_consumers(|name| name == "offer");
    let options = consumer_options().max_timeout_delay(Duration::from_secs(3_600));
    let _shop = start(app.consumer_options(options)).await;
    let mut uow = process.outboxes[SHOP]
        .begin(MessageContext::new())
        .await
        .unwrap();
    uow.raise(Offered { id: 1 }).unwrap();
    uow.commit().await.unwrap();
    let lapsed = "SELECT count(*) FROM outbox_message WHERE event_type = 'Lapsed'";
    site.fixture.wait_for(lapsed, 1).await;
}
