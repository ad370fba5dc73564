//! A unit of work inside a transaction of the user's.

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};
use sqlx::{Connection, Executor, Transaction};

on_each_database!(
    #[ci(all)]
    a_commit_after_a_failed_statement_is_never_a_silent_rollback,
    #[ci(all)]
    an_aggregate_can_be_saved_again_only_after_a_checked_commit,
    #[ci(all)]
    units_of_work_in_one_transaction_can_pass_an_aggregate_on,
    #[ci(all)]
    a_rolled_back_savepoint_of_the_user_rolls_back_its_units_of_work,
);

async fn deposit<DB: BankDb>(
    fixture: &Fixture<DB>,
    connection: &mut DB::Connection,
    account: &mut Account,
) -> Result<(), Error> {
    account.deposit(1);
    let mut uow = fixture
        .outbox
        .join(connection, MessageContext::new())
        .await?;
    uow.save(account).await?;
    uow.commit().await
}

async fn open<DB: BankDb>(fixture: &Fixture<DB>) -> Account {
    fixture.run_sql(SCHEMA).await;
    let mut account = Account::without_event("a");
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    account
}

async fn a_commit_after_a_failed_statement_is_never_a_silent_rollback<DB: BankDb>(
    fixture: Fixture<DB>,
) where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    let mut account = open(&fixture).await;
    let mut transaction = fixture.pool.begin().await.unwrap();
    deposit(&fixture, &mut transaction, &mut account)
        .await
        .unwrap();
    let ignored =
        Executor::execute(&mut *transaction, "INSERT INTO no_such_table VALUES (1)").await;
    assert!(ignored.is_err());
    let committed = fixture.outbox.commit(transaction).await;
    // SQLite and MySQL take back only the statement that failed, PostgreSQL the whole transaction.
    assert_eq!(committed.is_ok(), DB::NAME != "PostgreSQL", "{committed:?}");
    assert_eq!(fixture.events().await, i64::from(committed.is_ok()));
    assert_eq!(
        fixture.number("SELECT cents FROM account").await,
        i64::from(committed.is_ok())
    );
}

async fn an_aggregate_can_be_saved_again_only_after_a_checked_commit<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let mut account = open(&fixture).await;
    for _ in 0..2 {
        let mut transaction: Transaction<'static, DB> = fixture.pool.begin().await.unwrap();
        deposit(&fixture, &mut transaction, &mut account)
            .await
            .unwrap();
        fixture.outbox.commit(transaction).await.unwrap();
    }
    for keep in [true, false] {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        let mut account = uow.get::<Account>(&id("a")).await.unwrap();
        drop(uow);
        let mut transaction = fixture.pool.begin().await.unwrap();
        deposit(&fixture, &mut transaction, &mut account)
            .await
            .unwrap();
        match keep {
            true => transaction.commit().await.unwrap(),
            false => transaction.rollback().await.unwrap(),
        }
        // The next checked commit on the same connection does not mistake it for its own.
        let next = fixture.pool.begin().await.unwrap();
        fixture.outbox.commit(next).await.unwrap();
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        let refused = uow.save(&mut account).await;
        assert!(
            keep || matches!(refused, Err(Error::NotCommitted { .. })),
            "{refused:?}"
        );
    }
    assert_eq!(fixture.events().await, 3);
}

/// As repositories do that join the caller's transaction in each of their functions.
async fn units_of_work_in_one_transaction_can_pass_an_aggregate_on<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    open(&fixture).await;
    let mut transaction = fixture.pool.begin().await.unwrap();
    for _ in 0..3 {
        let context = MessageContext::new();
        let joined = fixture.outbox.join(&mut transaction, context).await;
        let mut account = joined.unwrap().get(&id("a")).await.unwrap();
        for _ in 0..2 {
            deposit(&fixture, &mut transaction, &mut account)
                .await
                .unwrap();
        }
    }
    fixture.outbox.commit(transaction).await.unwrap();
    assert_eq!(fixture.events().await, 6);
    assert_eq!(fixture.number("SELECT cents FROM account").await, 6);
}

async fn a_rolled_back_savepoint_of_the_user_rolls_back_its_units_of_work<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let mut account = open(&fixture).await;
    let mut transaction = fixture.pool.begin().await.unwrap();
    let mut nested = Connection::begin(&mut *transaction).await.unwrap();
    deposit(&fixture, &mut nested, &mut account).await.unwrap();
    nested.rollback().await.unwrap();
    fixture.outbox.commit(transaction).await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let error = uow.save(&mut account).await.unwrap_err();
    assert!(matches!(error, Error::NotCommitted { .. }), "{error:?}");
    assert_eq!(fixture.events().await, 0);
}

#[tokio::test]
async fn a_deferred_transaction_of_sqlite_is_named_as_the_cause() {
    let fixture = outbox_tests::sqlite().await;
    let mut account = open(&fixture).await;
    let mut transaction = fixture.pool.begin().await.unwrap();
    let read = "SELECT count(*) FROM account";
    Executor::execute(&mut *transaction, read).await.unwrap();
    fixture.run_sql("UPDATE account SET cents = 7").await;

    let error = deposit(&fixture, &mut transaction, &mut account)
        .await
        .unwrap_err();
    assert!(
        matches!(error, Error::DeferredTransaction { .. }),
        "{error:?}"
    );
    assert!(error.to_string().contains("BEGIN IMMEDIATE") && error.is_transient());
}
