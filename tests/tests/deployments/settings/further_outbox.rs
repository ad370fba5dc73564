//! An existing service begins to read the outbox of another one.

use outbox_runtime::broker::DatabaseBroker;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, on_each_database};

use super::{DAY, age, app, book};
use crate::program::{BILLING, SHOP};
use crate::site::{Site, SiteDb, start};

on_each_database!(
    #[slow(mysql)]
    only_a_new_consumer_without_start_skips_the_earlier_events,
    an_announced_consumer_misses_no_event,
    the_backlog_of_a_known_outbox_reaches_a_new_consumer,
);

/// Runs a worker of billing until it has passed all events of the shop. Returns the number of keys of each consumer.
async fn read<DB: SiteDb>(site: &Site<DB>, consumers: &'static [&str]) -> Vec<i64> {
    let [shop, billing] = &site.operator;
    let broker = DatabaseBroker::new(billing).reading(shop);
    let worker = start(app(billing, consumers).broker(broker)).await;
    eventually!(
        shop.status()
            .await
            .unwrap()
            .readers
            .iter()
            .all(|one| one.behind == 0)
    );
    worker.shutdown().await.unwrap();
    let mut counts = Vec::new();
    for name in consumers {
        let keys = format!("SELECT count(*) FROM billing_inbox_message WHERE consumer = '{name}'");
        counts.push(site.fixture.number(&keys).await);
    }
    counts
}

/// Billing has run since yesterday, and the shop has ten older events.
async fn existing<DB: SiteDb>(fixture: Fixture<DB>, consumers: &'static [&str]) -> Site<DB> {
    let site = Site::new(fixture).await;
    let first = start(app(&site.operator[BILLING], consumers)).await;
    first.shutdown().await.unwrap();
    book(&site.operator[SHOP], 0..10).await;
    age(
        &site.fixture,
        "billing_inbox_consumer",
        "registered_at",
        DAY,
    )
    .await;
    age(&site.fixture, "outbox_message", "occurred_at", 20 * DAY).await;
    site
}

async fn only_a_new_consumer_without_start_skips_the_earlier_events<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let site = existing(fixture, &["ledger"]).await;
    let consumers = &["ledger", "parcels", "totals"];
    assert_eq!(read(&site, consumers).await, [10, 0, 10]);
    // A crash repeats all events, and the new ones have the time of a wrong clock.
    book(&site.operator[SHOP], 10..15).await;
    age(&site.fixture, "outbox_message", "occurred_at", DAY).await;
    site.fixture
        .run_sql("UPDATE outbox_subscription SET position = 0")
        .await;
    assert_eq!(read(&site, consumers).await, [15, 5, 15]);
}

async fn an_announced_consumer_misses_no_event<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = existing(fixture, &["doors"]).await;
    let announced = site.operator[BILLING].announce_handlers(|name| name == "parcels");
    announced.await.unwrap();
    book(&site.operator[SHOP], 10..15).await;
    assert_eq!(read(&site, &["parcels"]).await, [5]);
}

async fn the_backlog_of_a_known_outbox_reaches_a_new_consumer<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = existing(fixture, &["doors"]).await;
    read(&site, &["doors"]).await;
    book(&site.operator[SHOP], 10..15).await;
    assert_eq!(read(&site, &["parcels"]).await, [5]);
}
