//! Key, answer and change commit together.

use std::mem;

use outbox_runtime::OnceError;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb};
use outbox_tests::{Fixture, cancel_after, on_each_database};

use crate::steps::{add_cent, begin_new, create_account, deposit, refusal, request, stored};

on_each_database!(
    #[ci(sqlite, postgres)]
    a_request_that_does_not_commit_frees_its_key,
    #[ci(sqlite)]
    savepoints_keep_the_key,
    #[ci(sqlite)]
    the_inner_unit_of_work_does_not_commit_without_the_answer,
    #[ci(sqlite, postgres)]
    a_transaction_that_sql_has_ended_is_never_executed_twice,
    #[ci(sqlite, postgres)]
    a_request_that_is_cancelled_at_any_await_has_one_effect,
);

async fn a_request_that_does_not_commit_frees_its_key<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let (outbox, request) = (&fixture.outbox, request("k"));
    let mut uow = begin_new::<_, i64>(outbox, &request).await;
    add_cent(&mut uow).await.unwrap();
    uow.rollback().await.unwrap();

    let mut uow = begin_new::<_, i64>(outbox, &request).await;
    add_cent(&mut uow).await.unwrap();
    uow.connection().await.unwrap();
    drop(uow);

    // On PostgreSQL, the statement with the answer succeeds, and its result shows the conflict.
    let mut uow = begin_new(outbox, &request).await;
    uow.add(&mut Account::without_event("a")).await.unwrap();
    let error = uow.commit(7).await.unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");

    let mut uow = begin_new(outbox, &request).await;
    uow.add(&mut Account::without_event("a")).await.unwrap();
    assert!(uow.connection().await.is_err());
    assert!(matches!(uow.commit(7).await, Err(Error::MustRollBack)));

    assert_eq!(stored(&fixture).await, [0, 0, 0]);
    assert_eq!(deposit(outbox, &request).await.unwrap(), 1);
}

async fn savepoints_keep_the_key<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let mut uow = begin_new(&fixture.outbox, &request("k")).await;
    let savepoint = uow.savepoint().await.unwrap();
    add_cent(&mut uow).await.unwrap();
    uow.connection().await.unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    let _open = uow.savepoint().await.unwrap();
    uow.commit(7).await.unwrap();
    assert_eq!(deposit(&fixture.outbox, &request("k")).await.unwrap(), 7);
    assert_eq!(stored(&fixture).await, [0, 0, 1]);
}

async fn the_inner_unit_of_work_does_not_commit_without_the_answer<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    create_account(&fixture).await;
    let mut uow = begin_new(&fixture.outbox, &request("k")).await;
    add_cent(&mut uow).await.unwrap();
    let plain = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let inner = mem::replace(&mut *uow, plain);
    assert!(matches!(inner.commit().await, Err(Error::MustRollBack)));
    assert!(matches!(uow.commit(7).await, Err(Error::MustRollBack)));
    assert_eq!(stored(&fixture).await, [0, 0, 0]);
}

async fn a_transaction_that_sql_has_ended_is_never_executed_twice<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    create_account(&fixture).await;
    let outbox = &fixture.outbox;
    for end in ["ROLLBACK", "COMMIT"] {
        let mut uow = begin_new(outbox, &request("k")).await;
        let connection = uow.connection().await.unwrap();
        DB::run(connection, end.to_owned()).await.unwrap();
        let balance = add_cent(&mut uow).await.unwrap();
        uow.commit(balance).await.unwrap_err();
    }
    let error = refusal(deposit(outbox, &request("k")).await);
    assert!(matches!(error, OnceError::MissingAnswer { .. }), "{error}");
    assert_eq!(stored(&fixture).await, [0, 0, 1]);
}

async fn a_request_that_is_cancelled_at_any_await_has_one_effect<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    for polls in 1.. {
        let request = request(&polls.to_string());
        let was_cancelled = cancel_after(polls, deposit(&fixture.outbox, &request)).await;
        assert_eq!(deposit(&fixture.outbox, &request).await.unwrap(), polls);
        assert_eq!(stored(&fixture).await, [polls; 3]);
        if !was_cancelled && polls > 3 {
            break;
        }
    }
}
