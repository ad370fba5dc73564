//! One retention for a service, and two lifetimes of keys.

use std::time::Duration;

use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, on_each_database};

use super::{DAY, age, app, book, skip_time};
use crate::program::SHOP;
use crate::site::{Site, SiteDb, start};

on_each_database!(
    #[mysql]
    the_longest_age_applies_while_its_worker_is_down,
    #[mysql]
    some_keys_have_a_longer_lifetime_also_after_a_rename,
);

const KEYS: &str = "SELECT count(*) FROM inbox_message";
const REQUESTS: &str = "SELECT count(*) FROM outbox_request";
const HOUR: Duration = Duration::from_secs(3_600);

fn month() -> Retention {
    Retention::for_age(30 * DAY)
}

fn years() -> Keep {
    Keep::for_age(7 * 366 * DAY)
}

fn often(retention: Retention) -> Retention {
    retention.interval(Duration::from_millis(50))
}

/// A worker with this retention handles three events, and stops. Its keys and two requests are 40 days old then. A pass
/// removes the requests last.
async fn history<DB: SiteDb>(site: &mut Site<DB>, retention: Retention) {
    site.commit(&site.process(0), 0, 0..0).await;
    let (shop, fixture) = (&site.operator[SHOP], &site.fixture);
    let worker = start(app(shop, &["ledger", "parcels"]).retention(retention)).await;
    book(shop, 0..3).await;
    fixture.wait_for(KEYS, 6).await;
    worker.shutdown().await.unwrap();
    age(fixture, "inbox_message", "processed_at", 40 * DAY).await;
    age(fixture, "outbox_request", "claimed_at", 40 * DAY).await;
    assert_eq!(fixture.number(REQUESTS).await, 2);
}

async fn the_longest_age_applies_while_its_worker_is_down<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    history(&mut site, month().inbox(years()).archive()).await;
    let (shop, fixture) = (&site.operator[SHOP], &site.fixture);
    // After a long downtime, the web process starts first.
    age(fixture, "outbox_retention", "declared_at", 40 * DAY).await;
    let _web = start(app(shop, &[]).retention(often(month()))).await;
    fixture.wait_for(REQUESTS, 0).await;
    assert_eq!(fixture.number(KEYS).await, 6);
    let shown = shop
        .operations()
        .check_database()
        .await
        .unwrap()
        .retention
        .unwrap();
    assert!(shown.contains("inbox keys for 2562 days"), "{shown}");
    age(fixture, "inbox_message", "processed_at", 2_562 * DAY).await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_message_archive", 6)
        .await;
}

#[tokio::test]
async fn a_process_that_says_nothing_follows_the_service_in_both_orders_of_start() {
    for is_first in [true, false] {
        let (log, _guard) = Log::record();
        let mut site = Site::new(outbox_tests::sqlite().await).await;
        let shop = &site.operator[SHOP].clone();
        let _first = match is_first {
            true => Some(start(app(shop, &[])).await),
            false => None,
        };
        history(&mut site, month().inbox(years())).await;
        age(&site.fixture, "outbox_retention", "declared_at", 40 * DAY).await;
        let _last = match is_first {
            true => None,
            false => Some(start(app(shop, &[])).await),
        };
        skip_time(shop, HOUR).await;
        site.fixture.wait_for(REQUESTS, 0).await;
        assert_eq!(site.fixture.number(KEYS).await, 6);
        assert!(log.text().contains("no instance declares the stored"));
    }
}

#[tokio::test]
async fn a_shorter_age_applies_a_week_after_the_longer_one_was_declared() {
    let (log, _guard) = Log::record();
    let mut site = Site::new(outbox_tests::sqlite().await).await;
    history(&mut site, month()).await;
    let (shop, fixture) = (&site.operator[SHOP], &site.fixture);
    let old = start(app(shop, &[]).keep_everything()).await;
    old.shutdown().await.unwrap();
    let _new = start(app(shop, &[]).retention(often(month()))).await;
    assert!(
        log.text()
            .contains("another instance has declared a longer")
    );
    let renewed =
        "SELECT count(*) FROM outbox_retention WHERE declared_at / 1000 > unixepoch() - 3600";
    for (days, rows, keys) in [(6, 9, 6), (2, 5, 0)] {
        age(fixture, "outbox_retention", "declared_at", days * DAY).await;
        skip_time(shop, HOUR).await;
        fixture.wait_for(renewed, 5).await;
        assert_eq!(
            fixture
                .number("SELECT count(*) FROM outbox_retention")
                .await,
            rows
        );
        fixture.wait_for(KEYS, keys).await;
    }
}

async fn some_keys_have_a_longer_lifetime_also_after_a_rename<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    history(&mut site, month()).await;
    let (shop, fixture) = (&site.operator[SHOP], &site.fixture);
    // The former name of `accounts`.
    for table in ["inbox_consumer", "inbox_message"] {
        fixture
            .run_sql(&format!(
                "UPDATE {table} SET consumer = 'books' WHERE consumer = 'ledger'"
            ))
            .await;
    }
    let worker = app(shop, &["accounts", "parcels"]);
    let worker = start(worker.retention(month().inbox_of(["accounts"], years()))).await;
    // It has not declared the lifetime, and needs several steps.
    let cleaner = Cleaner::new(shop.clone(), month().chunk(2)).unwrap();
    for (days, left, handled) in [(0, 3, 3), (40, 3, 6), (2_562, 0, 12)] {
        age(fixture, "inbox_message", "processed_at", days * DAY).await;
        cleaner.clean_once().await.unwrap();
        let consumers = fixture.texts("SELECT consumer FROM inbox_message").await;
        assert_eq!(consumers, vec!["books"; left]);
        book(shop, 0..3).await;
        eventually!(shop.status().await.unwrap().readers[0].behind == 0);
        assert_eq!(worker.counts().consumers.handled, handled);
    }
}

#[tokio::test]
async fn a_lifetime_that_would_not_apply_is_refused_and_a_shorter_cleaner_warns() {
    let (log, _guard) = Log::record();
    let mut site = Site::new(outbox_tests::sqlite().await).await;
    history(&mut site, month().inbox(years())).await;
    let shop = &site.operator[SHOP];
    for (name, keep, expected) in [
        ("Ledger", years(), "is unknown"),
        ("mail", years(), "has an external call"),
        ("offer", years(), "is a saga"),
        ("ledger", Keep::for_age(DAY), "at least as long as `inbox`"),
    ] {
        let app = app(shop, &["ledger"]).retention(month().inbox_of([name], keep));
        let error = app.start().await.unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
    let cleaner = Cleaner::new(shop.clone(), month().inbox_of(["Ledger"], years())).unwrap();
    let error = format!("{:?}", cleaner.clean_once().await.unwrap_err());
    assert!(error.contains("unknown consumer"), "{error}");
    log.clear();
    let cleaner = Cleaner::new(shop.clone(), month()).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 6);
    assert!(log.text().contains("this cleaner removes rows"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_outbox_is_vacuumed_early_unless_an_operator_has_tuned_it() {
    let fixture = outbox_tests::postgres().await;
    let options = "SELECT unnest(reloptions) FROM pg_class WHERE oid = 'outbox_message'::regclass";
    assert_eq!(
        fixture.texts(options).await,
        ["autovacuum_vacuum_scale_factor=0.02"]
    );
    let tune = "ALTER TABLE outbox_message RESET (autovacuum_vacuum_scale_factor), SET (autovacuum_vacuum_threshold = 9);
                DROP TABLE outbox_retention, outbox_broker, inbox_source, outbox_tenancy;
                DELETE FROM outbox_migration WHERE version IN (18, 19)";
    fixture.run_sql(tune).await;
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(
        fixture.texts(options).await,
        ["autovacuum_vacuum_threshold=9"]
    );
}
