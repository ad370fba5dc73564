//! Updates of an aggregate that may have been removed.

use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(update_if_exists_skips_only_a_missing_aggregate);

async fn update_if_exists_skips_only_a_missing_aggregate<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    fixture
        .run_sql("INSERT INTO account VALUES ('a', 0, 1), ('removed', 0, 1)")
        .await;
    let (present, removed) = (id("a"), id("removed"));
    let deposit = |account: &mut Account| account.deposit(1);
    let accept = |account: &mut Account| {
        account.deposit(10);
        Ok::<_, &str>(account.cents())
    };
    let refuse = |account: &mut Account| {
        account.deposit(100);
        Err::<(), _>("closed")
    };

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let mut account = uow.get::<Account>(&removed).await.unwrap();
    uow.remove(&mut account).await.unwrap();
    assert!(!uow.update_if_exists(&removed, deposit).await.unwrap());
    assert!(uow.update_if_exists(&present, deposit).await.unwrap());
    let results = (
        uow.update_if_exists(&removed, accept).await.unwrap(),
        uow.update_if_exists(&present, accept).await.unwrap(),
        uow.update_if_exists(&present, refuse).await.unwrap(),
    );
    assert_eq!(results, (Ok(None), Ok(Some(11)), Err("closed")));
    let error = uow.update(&removed, deposit).await.unwrap_err();
    assert_eq!(
        error.to_string(),
        "Account removed does not exist; use `find` or `update_if_exists` if it may be missing"
    );
    uow.commit().await.unwrap();

    assert_eq!(fixture.texts("SELECT id FROM account").await, ["a"]);
    assert_eq!(fixture.number("SELECT cents FROM account").await, 11);
    assert_eq!(fixture.events().await, 2);
}
