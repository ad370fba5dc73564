//! A process without an app raises events for handlers that the old workers don't know.

use outbox_runtime::app::RunningApp;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_each_database};

use crate::program::SHOP;
use crate::site::{Site, SiteDb, start};

on_each_database!(
    #[slow(mysql)]
    the_new_workers_run_each_skipped_job_once,
    #[slow]
    a_writer_without_the_handler_loses_no_job_of_a_new_type,
    #[slow(mysql)]
    a_skipped_event_behind_a_later_one_is_a_dead_letter,
    #[slow]
    a_handler_starts_at_the_present_after_an_app_or_a_week,
);

const EXPORTS: &str = "SELECT count(*) FROM inbox_message WHERE consumer = 'unannounced.exports'";
const RECORDS: &str = "SELECT count(*) FROM outbox_unannounced";
const PARKED: &str = "SELECT count(*) FROM outbox_parked_message";
const COPIES: &str = "SELECT count(*) - count(DISTINCT message_id) FROM outbox_message";
const WITHOUT_HANDLER: &str = "DELETE FROM outbox_unannounced WHERE consumer <> ''";

#[domain_event(version = 1)]
struct ArchiveWanted {}

#[idempotent_handler(consumer = "unannounced.exports", key = "{message_id}")]
async fn export<DB: Backend>(_: &ArchiveWanted, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn worker<DB: SiteDb>(site: &Site<DB>, has_exports: bool) -> RunningApp {
    let has = move |name: &str| name == "orders" || has_exports && name == "unannounced.exports";
    start(site.on_database(0).worker(SHOP).select_consumers(has)).await
}

/// Waits until the worker has passed all events.
async fn drain<DB: SiteDb>(site: &Site<DB>) {
    let unread = "SELECT count(*) FROM outbox_message WHERE id > (SELECT min(position) FROM outbox_subscription)";
    site.fixture.wait_for(unread, 0).await;
}

/// Enqueues jobs in a transaction of the user, and waits until the worker has passed them.
async fn enqueue<DB: SiteDb>(site: &Site<DB>, outbox: &Outbox<DB>, jobs: usize) {
    let mut transaction = outbox.pool().begin_with(begin::<DB>()).await.unwrap();
    for _ in 0..jobs {
        let raised = outbox.raise_in(&mut transaction, MessageContext::new(), ArchiveWanted {});
        raised.await.unwrap();
    }
    outbox.commit(transaction).await.unwrap();
    drain(site).await;
}

fn begin<DB: SiteDb>() -> &'static str {
    match DB::NAME {
        "SQLite" => "BEGIN IMMEDIATE",
        _ => "BEGIN",
    }
}

fn writer<DB: SiteDb>(site: &Site<DB>) -> Outbox<DB> {
    site.process(0).outboxes[SHOP].clone()
}

/// Moves a column of all rows into the past.
async fn age<DB: SiteDb>(site: &Site<DB>, table: &str, column: &str, days: u32) {
    let age = match DB::NAME {
        "SQLite" => format!("{days} * 86400000"),
        _ => format!("interval '{days} days'"),
    };
    let update = format!("UPDATE {table} SET {column} = {column} - {age}");
    site.fixture.run_sql(&update).await;
}

/// Starts a worker with the handler. Returns the number of its effects, and of the republished events.
async fn deploy<DB: SiteDb>(site: &Site<DB>) -> (i64, i64) {
    let _new = worker(site, true).await;
    site.fixture.wait_for(RECORDS, 0).await;
    drain(site).await;
    let fixture = &site.fixture;
    (fixture.number(EXPORTS).await, fixture.number(COPIES).await)
}

async fn the_new_workers_run_each_skipped_job_once<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let _old = worker(&site, false).await;
    enqueue(&site, &writer(&site), 3).await;
    site.fixture.wait_for(RECORDS, 2).await;
    // The handler could belong to another service.
    assert_eq!(site.fixture.number(PARKED).await, 0);
    assert!(!site.findings().await.contains("exports"));

    let _new = tokio::join!(worker(&site, true), worker(&site, true));
    site.fixture.wait_for(EXPORTS, 3).await;
    enqueue(&site, &writer(&site), 1).await;
    // The old worker can have passed it by parking it for the new ones.
    site.fixture.wait_for(EXPORTS, 4).await;
    assert_eq!(site.fixture.number(COPIES).await, 3);
}

async fn a_writer_without_the_handler_loses_no_job_of_a_new_type<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let old = worker(&site, false).await;
    enqueue(&site, &writer(&site), 3).await;
    site.fixture.wait_for(RECORDS, 2).await;
    site.fixture.run_sql(WITHOUT_HANDLER).await;
    old.shutdown().await.unwrap();
    assert_eq!(deploy(&site).await, (3, 3));
}

async fn a_skipped_event_behind_a_later_one_is_a_dead_letter<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let (old, outbox) = (worker(&site, false).await, writer(&site));
    let raise = async |events: &[(u32, i64)]| {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for &(order, sequence) in events {
            uow.raise_for("Order", order, sequence, ArchiveWanted {})
                .unwrap();
        }
        uow.commit().await.unwrap();
    };
    raise(&[(1, 1), (1, 2), (2, 1)]).await;
    site.fixture.wait_for(RECORDS, 1).await;
    drain(&site).await;
    old.shutdown().await.unwrap();
    raise(&[(2, 2)]).await;

    let _new = worker(&site, true).await;
    site.fixture.wait_for(EXPORTS, 3).await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND aggregate_id = '2' AND sequence = 1";
    site.fixture.wait_for(dead, 1).await;
    assert_eq!(site.fixture.requeue(ParkedFilter::new().parked()).await, 1);
    site.fixture.wait_for(EXPORTS, 4).await;
}

async fn a_handler_starts_at_the_present_after_an_app_or_a_week<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let (old, of_app) = (worker(&site, false).await, writer(&site));
    drop(App::new(of_app.clone()));
    enqueue(&site, &of_app, 1).await;
    assert_eq!(site.fixture.number(RECORDS).await, 0);
    enqueue(&site, &writer(&site), 1).await;
    site.fixture.wait_for(RECORDS, 2).await;
    age(&site, "outbox_message", "occurred_at", 8).await;
    age(&site, "outbox_unannounced", "since", 8).await;

    // For this writer, the type is not new.
    enqueue(&site, &writer(&site), 1).await;
    site.fixture.wait_for(RECORDS, 4).await;
    let last = "SELECT max(id) FROM outbox_unannounced WHERE consumer <> ''";
    let last = site.fixture.number(last).await;
    let without_handler = format!("{WITHOUT_HANDLER} AND id = {last}");
    site.fixture.run_sql(&without_handler).await;
    old.shutdown().await.unwrap();
    assert_eq!(deploy(&site).await, (0, 0));
}

#[tokio::test]
async fn a_writer_that_can_not_read_the_list_loses_no_job() {
    let site = Site::new(outbox_tests::sqlite().await).await;
    let old = worker(&site, false).await;
    let (outbox, fixture) = (writer(&site), &site.fixture);
    old.shutdown().await.unwrap();
    fixture
        .run_sql("ALTER TABLE inbox_group RENAME TO hidden")
        .await;
    outbox_tests::raise(&outbox, ArchiveWanted {}).await;
    fixture.wait_for(RECORDS, 2).await;
    let restore = "ALTER TABLE hidden RENAME TO inbox_group";
    fixture.run_sql(restore).await;
    let old = worker(&site, false).await;
    drain(&site).await;
    old.shutdown().await.unwrap();
    assert_eq!(deploy(&site).await, (1, 1));
}
