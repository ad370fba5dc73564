//! A stopped reader is a problem of its own team.

use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inspect::{ProblemKind, Services};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, on_each_database, quick};

use super::readers;
use crate::program::SHOP;
use crate::settings::{Booked, DAY, age, app, book};
use crate::site::{Site, SiteDb, note, start};

on_each_database!(
    only_the_own_stopped_reader_pages_the_owner,
    the_own_reader_stays_while_its_consumers_need_it,
);

async fn only_the_own_stopped_reader_pages_the_owner<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let [shop, billing] = &site.operator;
    let reader = app(billing, &["parcels"]).broker(DatabaseBroker::new(billing).reading(shop));
    start(reader).await.shutdown().await.unwrap();
    let worker = start(app(shop, &["ledger"]).without_relay()).await;
    let mut uow = shop
        .begin(MessageContext::new().correlation_id("order-1"))
        .await
        .unwrap();
    uow.raise(Booked { number: 0 }).unwrap();
    uow.commit().await.unwrap();
    eventually!(readers(shop).await[1].behind == 0);
    age(&site.fixture, "outbox_message", "occurred_at", DAY).await;

    let options = quick().backlog_interval(Duration::from_millis(100));
    let relay = Relay::new(shop.clone(), DatabaseBroker::new(shop))
        .with_options(options)
        .unwrap();
    let health = relay.health();
    let codes = async || {
        let findings = shop.status().await.unwrap().findings(DAY / 2);
        Vec::from_iter(findings.into_iter().map(|one| one.code))
    };
    relay.run_until(async {
        eventually!(relay.backlog().is_some() && codes().await == ["late_reader"]);
        assert!(health.get().is_healthy(), "{}", health.get());
        let mut services = Services::new();
services.add("shop", shop.operations());
let problems = services.trace("order-1").await.problems();
        assert!(
            matches!(&problems[0].kind, ProblemKind::LateReaders { groups, .. } if groups == &["billing"]),
            "{problems:?}"
        );

        worker.shutdown().await.unwrap();
        book(shop, 1..2).await;
        age(&site.fixture, "outbox_message", "occurred_at", DAY).await;
        assert_eq!(codes().await[0], "old_backlog");
        eventually!(health.get().to_string().contains("above its ceiling"));
    }).await;
}

async fn the_own_reader_stays_while_its_consumers_need_it<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let shop = &site.operator[SHOP];
    start(app(shop, &["ledger"]))
        .await
        .shutdown()
        .await
        .unwrap();
    book(shop, 0..3).await;
    age(&site.fixture, "outbox_message", "occurred_at", DAY).await;
    let findings = shop.status().await.unwrap().findings(Duration::ZERO);
    let late = findings
        .iter()
        .find(|one| one.code == "late_reader")
        .unwrap();
    assert_eq!(
        late.remedy,
        "start a worker of this service; its events wait"
    );
    for (name, is_forgotten) in [("shop", false), ("ledger", true), ("shop", true)] {
        assert_eq!(
            shop.forget_consumer(name, note()).await.unwrap(),
            is_forgotten
        );
    }
}
