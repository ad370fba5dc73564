//! What the tests share.

use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceError, OnceRequest, OnceUnitOfWork};
use outbox_test_support::PATIENCE;
use outbox_tests::Fixture;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) fn key(text: &str) -> IdempotencyKey {
    IdempotencyKey::new(text).unwrap()
}

pub(crate) fn request(text: &str) -> OnceRequest {
    let request = OnceRequest::new("deposit", "ada", &key(text), &());
    request.unwrap().max_wait(PATIENCE)
}

/// Creates the account `a`, without an event.
pub(crate) async fn create_account<DB: BankDb>(fixture: &Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let insert = "INSERT INTO account VALUES ('a', 0, 1)";
    fixture.run_sql(insert).await;
}

/// Begins a request that must be new.
pub(crate) async fn begin_new<DB: Backend, A: Serialize + DeserializeOwned>(
    outbox: &Outbox<DB>,
    request: &OnceRequest,
) -> OnceUnitOfWork<DB, A> {
    match outbox.begin_once(MessageContext::new(), request).await {
        Ok(Once::New(uow)) => uow,
        other => panic!("{other:?}"),
    }
}

/// Adds a cent to the account, and returns its balance.
pub(crate) async fn add_cent<DB: BankDb>(uow: &mut UnitOfWork<'_, DB>) -> Result<i64> {
    let mut account = uow.get::<Account>(&id("a")).await?;
    account.deposit(1);
    uow.save(&mut account).await?;
    Ok(account.cents())
}

pub(crate) async fn deposit<DB: BankDb>(outbox: &Outbox<DB>, request: &OnceRequest) -> Result<i64> {
    match outbox.begin_once(MessageContext::new(), request).await? {
        Once::Done(balance) => Ok(balance),
        Once::New(mut uow) => {
            let balance = add_cent(&mut uow).await?;
            uow.commit(balance).await
        }
    }
}

/// The cents of the account, and the numbers of events and keys.
pub(crate) async fn stored<DB: BankDb>(fixture: &Fixture<DB>) -> [i64; 3] {
    [
        fixture.number("SELECT cents FROM account").await,
        fixture.events().await,
        fixture.number("SELECT count(*) FROM outbox_request").await,
    ]
}

pub(crate) fn refusal<T: std::fmt::Debug>(result: Result<T>) -> OnceError {
    match result {
        Err(Error::Once(error)) => error,
        other => panic!("{other:?}"),
    }
}
