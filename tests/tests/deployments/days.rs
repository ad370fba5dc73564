//! A service with the default options runs for longer than all its timers.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, on_each_database};

use crate::program::SHOP;
use crate::settings::{Booked, DAY, age, app, book, skip_time};
use crate::site::{Site, SiteDb, start};

on_each_database!(an_expired_lease_of_retention_is_no_crash);

/// The size of the largest slice.
type Largest = Arc<AtomicUsize>;

#[idempotent_handler(consumer = "slices", key = "{message_id}")]
async fn slices<DB: Backend>(
    events: &[Envelope<Booked>],
    _: &mut UnitOfWork<'_, DB>,
    largest: State<Largest>,
) -> Result<()> {
    largest.fetch_max(events.len(), Ordering::SeqCst);
    Ok(())
}

/// The clocks jump by 20 minutes at a time, so only the leases of the relay and the consumers are longer than by default.
async fn play_a_day(events_per_hour: u32) {
    let site = Site::new(outbox_tests::sqlite().await).await;
    let (shop, fixture, largest) = (&site.operator[SHOP], &site.fixture, Largest::default());
    let record = "CREATE TABLE seen (what TEXT);
        CREATE TRIGGER attempts AFTER INSERT ON inbox_attempt BEGIN INSERT INTO seen VALUES ('attempt'); END;
        CREATE TRIGGER leases AFTER INSERT ON outbox_lease BEGIN INSERT INTO seen VALUES (new.role); END";
    fixture.run_sql(record).await;
    let seen = async |what| {
        fixture
            .number(&format!("SELECT count(*) FROM seen WHERE what = '{what}'"))
            .await
    };
    let app = App::new(shop.clone())
        .broker(DatabaseBroker::new(shop))
        .relay_options(RelayOptions::default().timers(Timers::STOPPED))
        .consumer_options(ConsumerOptions::default().timers(Timers::STOPPED))
        .select_consumers(|name| name == "slices");
    let worker = start(app.state(Arc::clone(&largest))).await;
    let (log, _guard) = Log::record();
    let handle = async |events| {
        let expected = worker.counts().consumers.handled + u64::from(events);
        book(shop, 0..events).await;
        eventually!(worker.counts().consumers.handled == expected);
    };
    let stale = "SELECT count(*) FROM outbox_lease WHERE role = 'retention' OR ends_at / 1000 < unixepoch() + 3000";
    for step in 0..72 {
        if step % 3 == 0 {
            handle(events_per_hour).await;
        }
        age(fixture, "outbox_lease", "ends_at", DAY / 72).await;
        age(fixture, "inbox_consumer", "seen_at", DAY / 72).await;
        skip_time(shop, DAY / 72).await;
        fixture.wait_for(stale, 0).await;
    }
    largest.store(0, Ordering::SeqCst);
    handle(200).await;
    assert!(largest.load(Ordering::SeqCst) > 1);
    assert!(seen("retention").await >= 12);
    assert_eq!(seen("attempt").await, 0);
    let text = log.text();
    let is_warning = |line: &&str| {
        (line.contains("WARN") || line.contains("ERROR")) && line.contains("outbox_runtime")
    };
    assert_eq!(Vec::from_iter(text.lines().filter(is_warning)), [""; 0]);
}

/// Releases up to 0.1.13 leave one after each pass.
async fn an_expired_lease_of_retention_is_no_crash<DB: SiteDb>(fixture: Fixture<DB>) {
    let (site, largest) = (Site::new(fixture).await, Largest::default());
    site.fixture.add_lease("retention", Duration::ZERO).await;
    age(&site.fixture, "outbox_lease", "ends_at", DAY).await;
    let shop = &site.operator[SHOP];
    let worker = start(app(shop, &["slices"]).state(Arc::clone(&largest))).await;
    book(shop, 0..200).await;
    eventually!(worker.counts().consumers.handled == 200);
    assert!(largest.load(Ordering::SeqCst) > 1);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn an_idle_day_has_no_warning_and_keeps_its_batches() {
        play_a_day(0).await;
    }

    #[tokio::test]
    async fn a_busy_day_has_no_warning_and_keeps_its_batches() {
        play_a_day(100).await;
    }
}
