//! An aggregate from a transaction that did not commit can't be saved until it is loaded again.

use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(
    a_save_after_a_version_conflict_never_overwrites_the_other_change,
    a_save_after_any_other_end_without_a_commit_is_refused,
    an_aggregate_from_a_rolled_back_savepoint_is_refused,
    an_aggregate_that_was_loaded_with_uncommitted_changes_is_refused,
    a_committed_aggregate_can_be_saved_again,
);

async fn begin<DB: BankDb>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

async fn open<DB: BankDb>(fixture: &Fixture<DB>) -> Account {
    fixture.run_sql(SCHEMA).await;
    let mut account = Account::without_event("a");
    let mut uow = begin(fixture).await;
    uow.add(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    account
}

async fn load<DB: BankDb>(fixture: &Fixture<DB>) -> Account {
    begin(fixture).await.get(&id("a")).await.unwrap()
}

/// Saves in a new unit of work, as a retry loop would.
async fn save<DB: BankDb>(fixture: &Fixture<DB>, account: &mut Account) -> Result<(), Error> {
    let mut uow = begin(fixture).await;
    uow.save(account).await?;
    uow.commit().await
}

async fn assert_refused<DB: BankDb>(fixture: &Fixture<DB>, account: &mut Account, after: &str) {
    let error = save(fixture, account).await.unwrap_err();
    assert!(
        matches!(error, Error::NotCommitted { .. }),
        "{after}: {error:?}"
    );
    assert!(!error.is_transient(), "{after}");
    let mut uow = begin(fixture).await;
    let error = uow.add(account).await.unwrap_err();
    assert!(
        matches!(error, Error::NotCommitted { .. }),
        "{after}: {error:?}"
    );
    let error = uow.remove(account).await.unwrap_err();
    assert!(
        matches!(error, Error::NotCommitted { .. }),
        "{after}: {error:?}"
    );
}

async fn a_save_after_a_version_conflict_never_overwrites_the_other_change<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    open(&fixture).await;
    let mut slow = load(&fixture).await;
    let mut fast = load(&fixture).await;
    fast.deposit(100);
    save(&fixture, &mut fast).await.unwrap();

    slow.deposit(1);
    let error = save(&fixture, &mut slow).await.unwrap_err();
    assert!(error.is_version_conflict(), "{error:?}");
    assert_refused(&fixture, &mut slow, "a conflict").await;
    slow.deposit(1);
    assert_refused(&fixture, &mut slow, "another change").await;
    assert_eq!(fixture.number("SELECT cents FROM account").await, 100);
    assert_eq!(fixture.events().await, 1);

    let mut slow = load(&fixture).await;
    slow.deposit(1);
    save(&fixture, &mut slow).await.unwrap();
    assert_eq!(fixture.number("SELECT cents FROM account").await, 101);
    assert_eq!(fixture.events().await, 2);
}

async fn a_save_after_any_other_end_without_a_commit_is_refused<DB: BankDb>(fixture: Fixture<DB>) {
    open(&fixture).await;
    for end in [
        "drop",
        "rollback",
        "failed commit",
        "failed write",
        // The last one, since the server may still commit, at any time.
        "cancelled commit",
    ] {
        let mut account = load(&fixture).await;
        account.deposit(1);
        let mut uow = begin(&fixture).await;
        uow.save(&mut account).await.unwrap();
        match end {
            "drop" => drop(uow),
            "rollback" => uow.rollback().await.unwrap(),
            "cancelled commit" => {
                let cancelled = tokio::time::timeout(Duration::ZERO, uow.commit()).await;
                if cancelled.is_ok() {
                    continue; // It was faster than the timeout.
                }
            }
            "failed commit" => {
                account.deposit(1);
                let error = uow.commit().await.unwrap_err();
                assert!(matches!(error, Error::UnsavedEvents { .. }), "{error:?}");
            }
            _ => {
                uow.add(&mut Account::without_event("a")).await.unwrap();
                uow.commit().await.unwrap_err();
            }
        }
        assert_refused(&fixture, &mut account, end).await;
    }
    let mut new = Account::open("b");
    let mut uow = begin(&fixture).await;
    uow.add(&mut new).await.unwrap();
    drop(uow);
    assert_refused(&fixture, &mut new, "a new aggregate").await;
    assert_eq!(fixture.number("SELECT count(*) FROM account").await, 1);
}

async fn an_aggregate_from_a_rolled_back_savepoint_is_refused<DB: BankDb>(fixture: Fixture<DB>) {
    let mut before = open(&fixture).await;
    let mut uow = begin(&fixture).await;
    before.deposit(1);
    uow.save(&mut before).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    let mut after = uow.get::<Account>(&id("a")).await.unwrap();
    after.deposit(10);
    uow.save(&mut after).await.unwrap();
    uow.rollback_to(savepoint).await.unwrap();

    let error = uow.save(&mut after).await.unwrap_err();
    assert!(matches!(error, Error::NotCommitted { .. }), "{error:?}");
    before.deposit(2);
    uow.save(&mut before).await.unwrap();
    uow.commit().await.unwrap();
    assert_refused(&fixture, &mut after, "a savepoint").await;
    assert_eq!(fixture.number("SELECT cents FROM account").await, 3);
    assert_eq!(fixture.events().await, 2);
}

/// Another writer's change can reach the same version.
async fn an_aggregate_that_was_loaded_with_uncommitted_changes_is_refused<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let mut account = open(&fixture).await;
    account.deposit(1);
    let mut uow = begin(&fixture).await;
    uow.save(&mut account).await.unwrap();
    let mut same = uow.get::<Account>(&id("a")).await.unwrap();
    drop(uow);
    let mut other = load(&fixture).await;
    other.deposit(100);
    save(&fixture, &mut other).await.unwrap();
    assert_eq!(same.root().version(), other.root().version());

    same.deposit(1);
    assert_refused(&fixture, &mut same, "a load").await;
    assert_eq!(fixture.number("SELECT cents FROM account").await, 100);
}

async fn a_committed_aggregate_can_be_saved_again<DB: BankDb>(fixture: Fixture<DB>) {
    let mut account = open(&fixture).await;
    for _ in 0..3 {
        account.deposit(1);
        save(&fixture, &mut account).await.unwrap();
    }
    let mut uow = begin(&fixture).await;
    let savepoint = uow.savepoint().await.unwrap();
    for _ in 0..2 {
        account.deposit(1);
        uow.save(&mut account).await.unwrap();
    }
    uow.release(savepoint).await.unwrap();
    uow.commit().await.unwrap();
    account.deposit(1);
    save(&fixture, &mut account).await.unwrap();
    assert_eq!(fixture.number("SELECT cents FROM account").await, 6);
    assert_eq!(fixture.events().await, 6);
}
