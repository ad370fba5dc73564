//! `execute` and `transact` commit in one call, and repeat after a conflict.

use std::sync::atomic::{AtomicUsize, Ordering};

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, IfMatch, OnceRequest, UsageError};
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(
    #[ci(all)]
    fifty_commands_on_one_aggregate_each_take_effect_once,
    fifty_transactions_on_two_aggregates_each_take_effect_once,
    an_error_stores_nothing,
    one_of_several_commands_with_one_version_succeeds,
    #[slow]
    repeated_requests_get_the_first_value,
    a_conflict_is_repeated_whatever_the_error_type,
    a_second_copy_is_no_conflict,
    find_or_create_has_no_loser,
    a_forgotten_add_commits_nothing,
);

const OVERTAKE: &str = "UPDATE account SET version = version + 1";

fn context() -> MessageContext {
    MessageContext::new()
}

/// Has the accounts `a` and `b`, with no money, no event and version 1.
async fn open<DB: BankDb>(fixture: &Fixture<DB>) -> &Outbox<DB> {
    fixture.run_sql(SCHEMA).await;
    let rows = "INSERT INTO account VALUES ('a', 0, 1), ('b', 0, 1)";
    fixture.run_sql(rows).await;
    &fixture.outbox
}

/// The cents of `a`, and the number of events.
async fn stored<DB: BankDb>(fixture: &Fixture<DB>) -> (i64, i64) {
    let cents = fixture.number("SELECT cents FROM account WHERE id = 'a'");
    (cents.await, fixture.events().await)
}

fn add_cent(account: &mut Account) -> Result<i64> {
    account.deposit(1);
    Ok(account.cents())
}

/// Runs fifty tasks, and returns their values in ascending order.
async fn fifty<F>(task: impl FnMut(usize) -> F) -> Vec<i64>
where
    F: Future<Output = Result<i64>> + Send + 'static,
{
    let results = join_all((0..50).map(task).map(tokio::spawn)).await;
    let mut values = Vec::from_iter(results.into_iter().map(|one| one.unwrap().unwrap()));
    values.sort_unstable();
    values
}

async fn fifty_commands_on_one_aggregate_each_take_effect_once<DB: BankDb>(fixture: Fixture<DB>) {
    let outbox = open(&fixture).await;
    let balances = fifty(|_| {
        let outbox = outbox.clone();
        async move {
            let calls = AtomicUsize::new(0);
            let change = |account: &mut Account| {
                calls.fetch_add(1, Ordering::Relaxed);
                add_cent(account)
            };
            let balance = outbox.execute(context(), &id("a"), change).await?;
            assert!(calls.into_inner() <= 2, "the second attempt has the lock");
            Ok(balance)
        }
    });
    assert_eq!(balances.await, Vec::from_iter(1..=50));
    assert_eq!(stored(&fixture).await, (50, 50));
}

async fn fifty_transactions_on_two_aggregates_each_take_effect_once<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let outbox = open(&fixture).await;
    let balances = fifty(|number| {
        let outbox = outbox.clone();
        let [first, second] = [["a", "b"], ["b", "a"]][number % 2].map(id);
        async move {
            let transaction = outbox.transact(context(), async |uow| {
                uow.update(&first, add_cent).await??;
                uow.update(&second, add_cent).await?
            });
            transaction.await
        }
    });
    assert_eq!(balances.await, Vec::from_iter(1..=50));
    assert_eq!(stored(&fixture).await, (50, 100));
}

async fn an_error_stores_nothing<DB: BankDb>(fixture: Fixture<DB>) {
    let outbox = open(&fixture).await;
    let refuse = |account: &mut Account| {
        account.deposit(1);
        Err::<(), _>("closed")
    };
    let refused = outbox.execute(context(), &id("a"), refuse).await;
    assert!(matches!(refused, Err(CommandError::Rejected("closed"))));
    let missing = outbox.execute(context(), &id("c"), refuse).await;
    assert!(matches!(
        missing,
        Err(CommandError::Store(Error::NotFound { .. }))
    ));
    let failed = outbox.transact(context(), async |uow| {
        uow.update(&id("a"), add_cent).await??;
        uow.connection().await?;
        uow.update(&id("c"), Account::close).await
    });
    assert!(matches!(failed.await, Err(Error::NotFound { .. })));
    assert_eq!(stored(&fixture).await, (0, 0));

    let closed = outbox.execute(context(), &id("a"), Account::close).await;
    closed.unwrap();
    assert_eq!(stored(&fixture).await, (0, 1));
}

async fn one_of_several_commands_with_one_version_succeeds<DB: BankDb>(fixture: Fixture<DB>) {
    let (outbox, a) = (open(&fixture).await, id("a"));
    let edits = (0..8).map(|_| outbox.execute(context(), (&a, 1), add_cent));
    let mut errors = join_all(edits).await;
    errors.retain(Result::is_err);
    assert_eq!(errors.len(), 7);
    for error in errors {
        let error = Error::from(error.unwrap_err());
        assert!(matches!(error, Error::VersionMismatch { version: 2, .. }));
    }
    for seen in [IfMatch::parse(r#""2""#), None] {
        let edit = outbox.execute(context(), (&a, seen), add_cent);
        edit.await.unwrap();
    }
    assert_eq!(stored(&fixture).await, (3, 3));
}

async fn repeated_requests_get_the_first_value<DB: BankDb>(fixture: Fixture<DB>) {
    let outbox = open(&fixture).await;
    let request = |key: usize| {
        let key = IdempotencyKey::new(key.to_string()).unwrap();
        OnceRequest::new("deposit", "ada", &key, &()).unwrap()
    };
    let balances = fifty(|number| {
        let (outbox, request) = (outbox.clone(), request(number / 2));
        async move {
            let a = id("a");
            let command = outbox.execute_once(context(), &request, &a, add_cent);
            Ok(command.await?)
        }
    });
    let each_twice = Vec::from_iter((1..=25).flat_map(|cents| [cents, cents]));
    assert_eq!(balances.await, each_twice);

    // A rejection leaves the key free. A repetition gets its value, although its version is outdated.
    let (a, request) = (id("a"), request(25));
    let refuse = |_: &mut Account| Err::<i64, _>("closed");
    let refused = outbox.execute_once(context(), &request, &a, refuse).await;
    assert!(matches!(refused, Err(CommandError::Rejected("closed"))));
    for _ in 0..2 {
        let command = outbox.execute_once(context(), &request, (&a, 26), add_cent);
        assert_eq!(command.await.unwrap(), 26);
    }
    assert_eq!(stored(&fixture).await, (26, 26));
}

/// It hides its cause.
#[derive(Debug)]
struct Failed;

impl From<Error> for Failed {
    fn from(_: Error) -> Self {
        Self
    }
}

async fn a_conflict_is_repeated_whatever_the_error_type<DB: BankDb>(fixture: Fixture<DB>) {
    let (outbox, calls) = (open(&fixture).await, AtomicUsize::new(0));
    let transaction = outbox.transact(context(), async |uow| {
        let call = calls.fetch_add(1, Ordering::Relaxed);
        let balance = uow.update(&id("a"), add_cent).await??;
        if call < 2 {
            fixture.run_sql(OVERTAKE).await;
        }
        // The second call has its conflict here, and the first one in the commit.
        if call > 0 {
            uow.connection().await?;
        }
        Ok::<_, Failed>(balance)
    });
    assert_eq!(transaction.await.unwrap(), 1);
    assert_eq!(calls.into_inner(), 3);
    assert_eq!(stored(&fixture).await, (1, 1));
}

async fn a_second_copy_is_no_conflict<DB: BankDb>(fixture: Fixture<DB>) {
    let (outbox, calls) = (open(&fixture).await, AtomicUsize::new(0));
    let transaction = outbox.transact(context(), async |uow| {
        calls.fetch_add(1, Ordering::Relaxed);
        let mut copy = uow.get::<Account>(&id("a")).await?;
        uow.update(&id("a"), add_cent).await??;
        copy.deposit(1);
        uow.save(&mut copy).await?;
        uow.connection().await.map(drop)
    });
    assert!(matches!(transaction.await, Err(Error::LoadedTwice { .. })));
    assert_eq!(calls.into_inner(), 1);
}

async fn find_or_create_has_no_loser<DB: BankDb>(fixture: Fixture<DB>) {
    let outbox = open(&fixture).await;
    let create = || {
        outbox.transact(context(), async |uow| -> Result<bool> {
            let is_new = uow.find::<Account>(&id("c")).await?.is_none();
            if is_new {
                uow.add(&mut Account::without_event("c")).await?;
            }
            Ok(is_new)
        })
    };
    let results = join_all((0..8).map(|_| create())).await;
    let created = results.into_iter().map(|one| u8::from(one.unwrap()));
    assert_eq!(created.sum::<u8>(), 1);
}

async fn a_forgotten_add_commits_nothing<DB: BankDb>(fixture: Fixture<DB>) {
    let outbox = open(&fixture).await;
    let transaction = outbox.transact(context(), async |uow| {
        let _forgotten = Account::open("c");
        uow.update(&id("a"), add_cent).await?
    });
    assert!(matches!(
        transaction.await,
        Err(Error::Usage(UsageError::DroppedChanges { .. }))
    ));
    assert_eq!(stored(&fixture).await, (0, 0));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn retry_repeats_a_transaction_whose_own_sql_has_a_serialization_failure() {
    let fixture = outbox_tests::postgres().await;
    let (outbox, calls) = (open(&fixture).await, AtomicUsize::new(0));
    let fail = "DO 'BEGIN RAISE serialization_failure; END'";
    let work = async |uow: &mut UnitOfWork<'_, sqlx::Postgres>| {
        let balance = uow.update(&id("a"), add_cent).await??;
        if calls.fetch_add(1, Ordering::Relaxed) == 0 {
            sqlx::query(fail).execute(uow.connection().await?).await?;
        }
        Ok::<_, Error>(balance)
    };
    let balance = outbox.retry(|| outbox.transact(context(), work)).await;
    assert_eq!(balance.unwrap(), 1);
    assert_eq!(calls.into_inner(), 2);
    assert_eq!(stored(&fixture).await, (1, 1));
}
