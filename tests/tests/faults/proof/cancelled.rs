use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::Fixture;
use sqlx::Pool;
use sqlx::pool::PoolOptions;
use tokio::task::JoinSet;

use crate::proof::assertions::{
    assert_events_match_state, assert_exact_delivery, wait_for_all_messages,
};
use crate::proof::recorder::{Faults, Recorder};
use crate::proof::relays::RunningRelay;
use crate::proof::writers::{ProofDb, SLOW_ACCOUNT, change, deposit, name, open_accounts};

const ACCOUNTS: usize = 30;
const TASKS: usize = 24;
const UNITS: usize = 80;
const CONNECTIONS: u32 = 6;

outbox_tests::on_each_database!(
    #[slow]
    units_that_are_cancelled_under_load_leave_nothing
);

/// Units of work are cancelled, aborted, dropped and unwound at any point. Others commit, and the
/// pool is too small for all.
async fn units_that_are_cancelled_under_load_leave_nothing<DB: ProofDb>(fixture: Fixture<DB>) {
    let mut rng = outbox_test_support::rng();
    open_accounts(&fixture.outbox, ACCOUNTS).await;
    let pool: Pool<DB> = PoolOptions::new()
        .max_connections(CONNECTIONS)
        .acquire_timeout(Duration::from_secs(60))
        .connect_with((*fixture.pool.connect_options()).clone())
        .await
        .unwrap();
    let outbox = Outbox::new("test", pool.clone());
    let recorder = Recorder::new(rng.fork(), Faults::default());
    let relay = RunningRelay::start(&fixture.outbox, recorder.clone());
    let mut tasks = JoinSet::new();
    for _ in 0..TASKS {
        tasks.spawn(cancel_units(outbox.clone(), rng.fork()));
    }
    let mut cancelled = 0;
    while let Some(count) = tasks.join_next().await {
        cancelled += count.unwrap();
    }
    assert!(cancelled > TASKS * UNITS / 4, "{cancelled}");
    assert_nothing_open(&fixture, &pool, &outbox).await;
    assert_events_match_state(&fixture).await;
    wait_for_all_messages(&fixture, &recorder).await;
    relay.stop().await;
    assert_exact_delivery(&fixture, &recorder).await;
    println!(
        "{} events, {cancelled} cancelled units of work",
        recorder.distinct()
    );
}

/// Returns the number of cancelled units of work.
async fn cancel_units<DB: ProofDb>(outbox: Outbox<DB>, mut rng: Rng) -> usize {
    let mut cancelled = 0;
    for _ in 0..UNITS {
        let way = rng.u32(0..4);
        // In its own task, because it may unwind.
        let work = unit(outbox.clone(), rng.fork(), way > 0);
        let soon = Duration::from_micros(rng.u64(0..20_000));
        let done = match way {
            0 => tokio::time::timeout(soon, work).await.ok(),
            1 => {
                let task = tokio::spawn(work);
                tokio::time::sleep(soon).await;
                task.abort();
                task.await.ok()
            }
            _ => tokio::spawn(work).await.ok(),
        };
        match done {
            Some(Ok(true)) => {}
            Some(Err(error)) if error.is_version_conflict() => {}
            Some(Err(error)) => panic!("{error}: {error:?}"),
            Some(Ok(false)) | None => cancelled += 1,
        }
    }
    cancelled
}

/// Runs a unit of work that may stop after any step; returns whether it committed.
async fn unit<DB: ProofDb>(
    outbox: Outbox<DB>,
    mut rng: Rng,
    may_unwind: bool,
) -> Result<bool, Error> {
    let stops_at = rng.u32(0..12);
    let unwinds = may_unwind && rng.bool();
    let mut step = 0;
    let mut stop = || {
        step += 1;
        if step == stops_at && unwinds {
            // Unlike a panic, this prints no message.
            std::panic::resume_unwind(Box::new("on purpose"));
        }
        step == stops_at
    };
    let mut uow = outbox.begin(MessageContext::new()).await?;
    change(&mut uow, &mut rng, ACCOUNTS).await?;
    if stop() {
        return Ok(false);
    }
    if rng.bool() {
        uow.connection().await?;
        if stop() {
            return Ok(false);
        }
        let savepoint = uow.savepoint().await?;
        if stop() {
            return Ok(false);
        }
        uow.release(savepoint).await?;
        if stop() {
            return Ok(false);
        }
    }
    uow.commit().await?;
    Ok(true)
}

async fn assert_nothing_open<DB: ProofDb>(
    fixture: &Fixture<DB>,
    pool: &Pool<DB>,
    outbox: &Outbox<DB>,
) {
    eventually!(
        fixture.number(DB::LEFT_OPEN).await == 0,
        "a session has an open transaction"
    );
    // All connections are in the pool, and none has an open transaction.
    let mut connections = Vec::new();
    for _ in 0..CONNECTIONS {
        connections.push(pool.begin().await.unwrap());
    }
    for connection in connections {
        connection.rollback().await.unwrap();
    }
    // No row is locked.
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for account in 0..ACCOUNTS {
        deposit(&mut uow, &name(account), 1).await.unwrap();
    }
    deposit(&mut uow, SLOW_ACCOUNT, 1).await.unwrap();
    let committing = tokio::time::timeout(Duration::from_secs(30), uow.commit());
    committing.await.expect("a row is locked").unwrap();
}
