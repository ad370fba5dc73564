//! A process that lacks the broker of its service.

use std::time::Duration;

use outbox_runtime::broker::{DatabaseBroker, PublishError};
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, RecordingPublisher, on_each_database};

use super::{Booked, app, book};
use crate::program::SHOP;
use crate::site::{Site, SiteDb, note, start};

on_each_database!(
    #[mysql]
    a_relay_without_the_broker_publishes_nothing_until_the_return_is_confirmed,
    #[mysql]
    consumers_overtake_no_message_at_the_broker_and_miss_none_after_the_return
);

const REMEDY: &str = "outbox incidents accept changed_broker --service shop";
const OWNERS: &str = "SELECT count(DISTINCT owner) FROM outbox_shard";

async fn confirm<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), OperationError> {
    let operations = outbox.operations();
    let kind = IncidentKind::ChangedBroker;
    operations
        .resolve_incident(kind, Resolution::Accept, Mode::Apply(note()))
        .await
        .map(drop)
}

async fn a_relay_without_the_broker_publishes_nothing_until_the_return_is_confirmed<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let site = Site::new(fixture).await;
    let shop = &site.operator[SHOP];
    let broker = RecordingPublisher::new();
    let old = start(app(shop, &[])).await;
    let moved = start(app(shop, &[]).publisher(broker.clone())).await;
    let forgetful = start(app(shop, &[])).await;
    for app in [&old, &forgetful] {
        eventually!(app.health().get().to_string().contains(REMEDY));
    }
    let taken = "SELECT count(*) FROM outbox_shard JOIN outbox_lease USING (owner) WHERE max_shards IS NULL";
    site.fixture
        .wait_for("SELECT count(max_shards) FROM outbox_lease", 2)
        .await;
    site.fixture.wait_for(taken, 64).await;
    book(shop, 0..100).await;
    broker.wait_for(100).await;
    assert_eq!(shop.status().await.unwrap().incidents, []);
    assert!(matches!(
        confirm(shop).await,
        Err(OperationError::Refused(_))
    ));

    moved.shutdown().await.unwrap();
    let mut uow = shop.begin(MessageContext::new()).await.unwrap();
    uow.raise_after(Booked { number: 100 }, Duration::from_millis(1))
        .unwrap();
    uow.commit().await.unwrap();
    eventually!(site.fixture.events().await == 101);
    site.fixture.wait_for_renewals(2).await;
    let status = shop.status().await.unwrap();
    assert_eq!(
        (status.relay.pending, site.fixture.number(OWNERS).await),
        (1, 0)
    );
    let finding = &status.findings(Duration::MAX)[0];
    assert!(
        finding.is_critical && finding.remedy.contains(REMEDY),
        "{finding:?}"
    );

    confirm(shop).await.unwrap();
    eventually!(shop.status().await.unwrap().relay.pending == 0);
    eventually!(old.health().get().is_healthy() && forgetful.health().get().is_healthy());
    assert!(matches!(
        confirm(shop).await,
        Err(OperationError::NotFound(_))
    ));
}

#[tokio::test]
async fn the_in_process_broker_replaces_a_custom_publisher_but_no_adapter() {
    for (kind, owners) in [("custom", 1), ("adapter", 0), ("debezium", 0)] {
        let site = Site::new(outbox_tests::sqlite().await).await;
        site.fixture
            .run_sql(&format!("INSERT INTO outbox_broker VALUES (1, '{kind}')"))
            .await;
        let _app =
            start(app(&site.operator[SHOP], &["ledger"]).broker(InProcessBroker::new())).await;
        assert_eq!(site.fixture.number(OWNERS).await, owners, "{kind}");
    }
}

#[tokio::test]
async fn the_routing_of_an_older_release_only_warns() {
    let (log, _guard) = Log::record();
    let site = Site::new(outbox_tests::sqlite().await).await;
    let routing = r#"INSERT INTO outbox_routing VALUES ('app', '{"namespace":"outbox","topics":{},"partitions":16}')"#;
    site.fixture.run_sql(routing).await;
    let shop = &site.operator[SHOP];
    let first = start(app(shop, &[])).await;
    assert!(log.text().contains(REMEDY) && first.health().get().is_healthy());
    assert_eq!(site.fixture.number(OWNERS).await, 1);
    confirm(shop).await.unwrap();
    log.clear();
    let _second = start(app(shop, &[])).await;
    assert!(!log.text().contains(REMEDY));
}

async fn consumers_overtake_no_message_at_the_broker_and_miss_none_after_the_return<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let site = Site::new(fixture).await;
    let ([shop, billing], broker) = (&site.operator, RecordingPublisher::new());
    let reader = || app(billing, &["parcels"]).broker(DatabaseBroker::new(billing).reading(shop));
    for app in [app(shop, &["ledger"]), reader()] {
        start(app).await.shutdown().await.unwrap();
    }
    let moved = start(app(shop, &[]).publisher(broker.clone())).await;
    for group in ["shop", "billing"] {
        assert!(shop.forget_consumer(group, note()).await.unwrap());
    }
    book(shop, 0..10).await;
    site.fixture
        .wait_for("SELECT min(position) FROM outbox_shard", 10)
        .await;
    moved.shutdown().await.unwrap();

    book(shop, 10..15).await;
    let worker = start(app(shop, &["ledger"])).await;
    eventually!(
        worker
            .health()
            .get()
            .to_string()
            .contains("these consumers with `DatabaseBroker` wait")
    );
    assert_eq!(shop.status().await.unwrap().readers, []);
    assert_eq!(worker.counts().consumers.handled, 0);

    confirm(shop).await.unwrap();
    eventually!(worker.counts().consumers.handled == 5);
    site.fixture.wait_for_renewals(2).await;
    assert_eq!(shop.status().await.unwrap().relay.pending, 5);
    let late = start(reader()).await;
    eventually!(late.counts().consumers.handled == 5);
    eventually!(worker.health().get().is_healthy() && late.health().get().is_healthy());
}

#[tokio::test]
async fn parked_events_of_the_relay_prevent_the_return() {
    let site = Site::new(outbox_tests::sqlite().await).await;
    let shop = &site.operator[SHOP];
    let broker = RecordingPublisher::new();
    broker.respond_with(|_| Err(PublishError::permanent("too large")));
    let moved = start(app(shop, &[]).publisher(broker)).await;
    book(shop, 0..1).await;
    site.fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 1)
        .await;
    moved.shutdown().await.unwrap();
    let error = confirm(shop).await.unwrap_err().to_string();
    assert!(error.contains("has parked events"), "{error}");
}
