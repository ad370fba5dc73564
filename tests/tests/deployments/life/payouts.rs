//! Payouts that are discarded or cancelled, and then meet a deployment and a move.
//!
//! A long handler and an open transaction hold the positions back, so the deployment redelivers all of them. SQLite has one
//! writer, so it has neither.

use std::future::pending;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::jobs::{CancelOutcome, JobHandle};
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{RunningConsumer, consumer_options};

use super::steps::Life;
use crate::program::SHOP;
use crate::site::{Site, SiteDb, note};

const PAYOUTS: i64 = 8;
const DEAD: &str =
    "SELECT count(*) FROM outbox_parked WHERE consumer = 'payout' AND state = 'dead'";
const PARKED: &str =
    "SELECT count(*) FROM outbox_parked WHERE consumer = 'payout' AND state <> 'discarded'";

#[domain_event(version = 1)]
struct PayoutDue {
    member: i64,
}

#[domain_event(version = 1)]
struct Paid {
    member: i64,
}

#[domain_event(version = 1)]
struct StatementWanted {}

#[derive(Default)]
struct Release {
    has_bug: bool,
    is_reporting: AtomicBool,
}

#[idempotent_handler(key = "{message_id}")]
async fn payout<DB: Backend>(
    event: &PayoutDue,
    uow: &mut UnitOfWork<'_, DB>,
    release: State<Arc<Release>>,
) -> Result<(), HandlerError> {
    if release.has_bug {
        return Err(HandlerError::permanent("the bank refuses this format"));
    }
    let member = event.member;
    uow.raise(Paid { member }).map_err(HandlerError::transient)
}

#[idempotent_handler(consumer = "payout.report", key = "{message_id}", timeout = "1h")]
async fn report<DB: Backend>(
    _: &StatementWanted,
    _: &mut UnitOfWork<'_, DB>,
    release: State<Arc<Release>>,
) -> Result<()> {
    release.is_reporting.store(true, Ordering::SeqCst);
    if release.has_bug {
        pending::<()>().await;
    }
    Ok(())
}

fn is_selected(name: &str) -> bool {
    name.starts_with("payout")
}

fn worker<DB: SiteDb>(
    site: &Site<DB>,
    outbox: &Outbox<DB>,
    release: &Arc<Release>,
) -> RunningConsumer<DB> {
    let mut states = States::default();
    states.insert(Arc::clone(release));
    let options = consumer_options()
        .lease(Duration::from_secs(1))
        .timers(Timers::STOPPED)
        .shutdown_deadline(Duration::from_millis(100));
    let broker = match outbox.service() {
        "bank" => Arc::new(DatabaseBroker::new(outbox).reading(&site.operator[SHOP])),
        _ => site.on_database(2).broker,
    };
    let consumer = Consumer::new(outbox.clone(), broker).select_consumers(is_selected);
    RunningConsumer::start(consumer.with_states(states).with_options(options))
}

async fn raise<DB: Backend>(shop: &Outbox<DB>, member: i64, sequence: i64) -> JobHandle {
    let mut uow = shop.begin(MessageContext::new()).await.unwrap();
    (uow.raise_for("Member", member, sequence, PayoutDue { member })).unwrap();
    let job = uow.job_for("payout").unwrap();
    uow.commit().await.map(|()| job).unwrap()
}

async fn cancel<DB: Backend>(shop: &Outbox<DB>, job: &JobHandle) -> Result<CancelOutcome> {
    let mut uow = shop.begin(MessageContext::new()).await?;
    let outcome = uow.cancel_job(job).await?;
    uow.commit().await.map(|()| outcome)
}

/// The members that a service has paid, in ascending order.
async fn paid<DB: SiteDb>(site: &Site<DB>, prefix: &str) -> Vec<i64> {
    let sql = format!(
        "SELECT CAST(payload AS text) FROM {prefix}outbox_message WHERE event_type = 'Paid'"
    );
    let payloads = site.fixture.texts(&sql).await;
    let mut members = Vec::from_iter(
        payloads
            .iter()
            .map(|one| Paid::decode(1, one).unwrap().member),
    );
    members.sort_unstable();
    members
}

/// Each payout becomes a dead letter. Returns the members whose payouts are left for a requeue.
async fn give_up<DB: SiteDb>(site: &Site<DB>, rng: &mut Rng) -> Vec<i64> {
    let (shop, mut jobs, mut left) = (&site.operator[SHOP], Vec::new(), Vec::new());
    for member in 0..PAYOUTS {
        jobs.push((member, raise(shop, member, 1).await));
    }
    site.fixture.wait_for(DEAD, PAYOUTS).await;
    rng.shuffle(&mut jobs);
    for (place, (member, job)) in jobs.into_iter().enumerate() {
        match if place < 2 { place } else { rng.usize(0..3) } {
            0 => {
                println!("payout {member} is discarded");
                let own = ParkedFilter::new()
                    .consumer("payout")
                    .aggregate_id(member.to_string());
                let run = shop.dead_letters().discard(own, note());
                assert_eq!(run.finish().await.unwrap().done, 1);
            }
            1 => {
                println!("payout {member} is cancelled");
                assert_eq!(cancel(shop, &job).await.unwrap(), CancelOutcome::Cancelled);
            }
            _ => left.push(member),
        }
    }
    left
}

/// Only the payouts that are requeued or raised again are made, each once. It ends with the deployment of the last release.
pub async fn play<DB: SiteDb>(life: &mut Life<DB>, seed: u64) {
    let (site, mut rng) = (&life.site, Rng::with_seed(seed));
    let shop = site.operator[SHOP].clone();
    shop.announce_handlers(is_selected).await.unwrap();
    let faulty = Arc::new(Release {
        has_bug: true,
        ..Release::default()
    });
    let old = worker(site, &site.process(2).outboxes[SHOP], &faulty);
    let mut open = None;
    if DB::NAME != "SQLite" {
        println!("a transaction stays open, and a long report starts");
        let transaction = open.insert(site.fixture.pool.begin().await.unwrap());
        (shop
            .raise_in(transaction, MessageContext::new(), Paid { member: -1 })
            .await)
            .unwrap();
        let mut uow = shop.begin(MessageContext::new()).await.unwrap();
        uow.raise(StatementWanted {}).unwrap();
        uow.commit().await.unwrap();
        eventually!(faulty.is_reporting.load(Ordering::SeqCst));
    }
    let mut expected = give_up(site, &mut rng).await;
    // The report does not end in time.
    drop(old.stop().await);
    life.stop_all().await;

    println!("a release with the fix starts");
    let site = &life.site;
    let new = worker(site, &site.process(2).outboxes[SHOP], &Arc::default());
    site.fixture
        .requeue(ParkedFilter::new().consumer("payout"))
        .await;
    // Each of these follows the redelivery of its member's first payout.
    for member in 0..PAYOUTS {
        raise(&shop, member, 2).await;
    }
    expected.extend(0..PAYOUTS);
    expected.sort_unstable();
    eventually!(
        paid(site, "").await == expected,
        "{:?} instead of {expected:?}",
        paid(site, "").await
    );
    if let Some(transaction) = open {
        transaction.rollback().await.unwrap();
    }
    wait_for_reader(&shop, "shop").await;
    site.fixture.wait_for(PARKED, 0).await;
    let reports = "SELECT count(*) FROM inbox_message WHERE consumer = 'payout.report'";
    site.fixture
        .wait_for(reports, i64::from(DB::NAME != "SQLite"))
        .await;
    drop(new.stop().await);
    move_to_bank(site).await;
    assert_eq!(paid(site, "").await, expected);
    life.deploy(2).await;
}

async fn wait_for_reader<DB: Backend>(shop: &Outbox<DB>, group: &str) {
    eventually!({
        let readers = shop.status().await.unwrap().readers;
        readers
            .iter()
            .any(|one| one.group == group && one.behind == 0)
    });
}

/// The new service reads all events from the beginning, and pays nothing.
async fn move_to_bank<DB: SiteDb>(site: &Site<DB>) {
    println!("the payouts move to another service");
    let shop = &site.operator[SHOP];
    let bank = Outbox::builder("bank", site.fixture.pool.clone()).prefix("bank_");
    let bank = bank.build().unwrap();
    bank.migrate().await.unwrap();
    for consumer in ["payout", "payout.report"] {
        (shop
            .move_consumer(consumer, &bank, Mode::Apply(note()))
            .await)
            .unwrap();
        assert!(shop.forget_consumer(consumer, note()).await.unwrap());
    }
    let moved = worker(site, &bank, &Arc::default());
    wait_for_reader(shop, "bank").await;
    drop(moved.stop().await);
    let parked = "SELECT count(*) FROM bank_outbox_parked WHERE state <> 'discarded'";
    assert_eq!(
        (paid(site, "bank_").await, site.fixture.number(parked).await),
        (vec![], 0)
    );
    assert!(shop.forget_consumer("bank", note()).await.unwrap());
}
