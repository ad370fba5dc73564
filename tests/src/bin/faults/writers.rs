use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::{Error, is_version_conflict};
use outbox_test_support::next_rng;
use outbox_tests::bank::{Account, AccountId};
use outbox_tests::faults::{Plan, Sabotage, account, may_write};

use crate::handlers::WorkerDb;

/// Number of units of work between two checks of the backlog.
const UNITS_PER_CHECK: u32 = 8;

/// Writes until the writers must stop. Failed units of work are not retried.
pub(crate) async fn write<DB: WorkerDb>(outbox: Outbox<DB>, plan: Plan, number: usize) {
    // Each start of a worker has its own seed, so all writers differ.
    let mut rng = next_rng();
    let max_pause = u64::try_from(plan.max_pause.as_micros()).unwrap_or(u64::MAX);
    for unit in 0_u32.. {
        if unit % UNITS_PER_CHECK == 0 && !wait_for_backlog(&outbox).await {
            return;
        }
        if let Err(error) = deposit(&outbox, &plan, &mut rng).await {
            // Conflicts between writers are expected.
            if !is_version_conflict(&error) {
                let source = std::error::Error::source(&error).map(ToString::to_string);
                tracing::warn!(%error, source, number, "a unit of work failed");
            }
        }
        tokio::time::sleep(Duration::from_micros(rng.u64(0..=max_pause))).await;
    }
}

/// Waits while the backlog is too large; returns `false` once the writers must stop.
async fn wait_for_backlog<DB: WorkerDb>(outbox: &Outbox<DB>) -> bool {
    loop {
        match may_write(outbox.pool()).await {
            Ok(Some(true)) => return true,
            Ok(None) => return false,
            Ok(Some(false)) | Err(_) => tokio::time::sleep(Duration::from_millis(50)).await,
        }
    }
}

/// Makes one or two deposits, and commits most of them.
async fn deposit<DB: WorkerDb>(
    outbox: &Outbox<DB>,
    plan: &Plan,
    rng: &mut fastrand::Rng,
) -> Result<(), Error> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    if rng.u32(0..3) == 0 {
        uow.connection().await?;
    }
    let first = rng.usize(0..plan.accounts);
    deposit_to(&mut uow, first, 1).await?;
    if rng.u32(0..4) == 0 && plan.accounts > 1 {
        let second = (first + rng.usize(1..plan.accounts)) % plan.accounts;
        deposit_to(&mut uow, second, rng.u32(1..3)).await?;
    }
    if plan.sabotage == Some(Sabotage::HalfCommits) && rng.u32(0..20) == 0 {
        let id = AccountId::from(account((first + 1) % plan.accounts));
        let mut account = uow.get::<Account>(&id).await?;
        account.deposit_without_event(1);
        uow.save(&mut account).await?;
    }
    match rng.u32(0..10) {
        0 => uow.rollback().await,
        1 => {
            drop(uow);
            Ok(())
        }
        _ => uow.commit().await,
    }
}

async fn deposit_to<DB: WorkerDb>(
    uow: &mut UnitOfWork<'_, DB>,
    number: usize,
    times: u32,
) -> Result<(), Error> {
    let mut account = uow
        .get::<Account>(&AccountId::from(account(number)))
        .await?;
    for _ in 0..times {
        account.deposit(1);
    }
    uow.save(&mut account).await
}
