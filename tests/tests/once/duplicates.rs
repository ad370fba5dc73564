//! Which requests are the same, and what a duplicate gets.

use std::collections::HashMap;
use std::time::Duration;

use futures_util::future::try_join_all;
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, OnceError, OnceRequest};
use outbox_tests::bank::{Account, AccountId, BankDb, id};
use outbox_tests::{Fixture, on_each_database};

use crate::steps::{add_cent, begin_new, create_account, deposit, key, refusal, request, stored};

on_each_database!(
    #[ci(sqlite)]
    a_key_belongs_to_its_operation_caller_and_body,
    #[ci(sqlite)]
    requests_without_a_key_are_all_executed,
    #[ci(sqlite, postgres)]
    concurrent_duplicates_get_the_first_answer,
    the_wait_for_a_running_request_has_a_limit,
);

async fn a_key_belongs_to_its_operation_caller_and_body<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let outbox = &fixture.outbox;
    // Each map has another order.
    let body = || (0..50).map(|n| (n, n)).collect::<HashMap<_, _>>();
    let requests = [
        ("deposit", "ada", "k"),
        ("deposit", "ada", "K"),
        ("deposit", "bob", "k"),
        ("refund", "ada", "k"),
        ("deposit", "ad", "ak"),
    ];
    for _ in 0..2 {
        for (balance, (operation, caller, text)) in (1..).zip(requests) {
            let request = OnceRequest::new(operation, caller, &key(text), &body()).unwrap();
            assert_eq!(deposit(outbox, &request).await.unwrap(), balance);
        }
    }
    let error = refusal(deposit(outbox, &request("k")).await);
    let operation = "deposit";
    assert_eq!(error, OnceError::KeyReused { operation });
    assert!(!Error::from(error).is_transient());
    assert_eq!(stored(&fixture).await, [5, 5, 5]);
}

async fn requests_without_a_key_are_all_executed<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let request = OnceRequest::new("deposit", "ada", None, &()).unwrap();
    for balance in 1..=2 {
        assert_eq!(deposit(&fixture.outbox, &request).await.unwrap(), balance);
    }
    assert_eq!(stored(&fixture).await, [2, 2, 0]);
}

// ANCHOR: deposit
async fn deposit_once<DB: Stores<Account>>(
    outbox: &Outbox<DB>,
    user: &str,
    key: &IdempotencyKey,
    (id, cents): (AccountId, i64),
) -> Result<i64> {
    let request = OnceRequest::new("accounts.deposit", user, key, &(&id, cents))?;
    let context = MessageContext::new();
    let command = outbox.execute_once(context, &request, &id, |account: &mut Account| {
        account.deposit(cents);
        Ok::<_, Error>(account.cents())
    });
    Ok(command.await?)
}
// ANCHOR_END: deposit

/// The three keys conflict on the account. `spawn` needs a future that is `Send`.
async fn concurrent_duplicates_get_the_first_answer<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let tasks = (0..12).map(|n| {
        let (outbox, key) = (fixture.outbox.clone(), key(&(n % 3).to_string()));
        tokio::spawn(async move { deposit_once(&outbox, "ada", &key, (id("a"), 1)).await })
    });
    let answers = try_join_all(tasks).await.unwrap();
    let answers: Vec<_> = answers.into_iter().map(Result::unwrap).collect();
    let mut first = answers[..3].to_vec();
    assert_eq!(answers, first.repeat(4));
    first.sort_unstable();
    assert_eq!(first, [1, 2, 3]);
    assert_eq!(stored(&fixture).await, [3, 3, 3]);
}

async fn the_wait_for_a_running_request_has_a_limit<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let mut first = begin_new(&fixture.outbox, &request("k")).await;
    let impatient = request("k").max_wait(Duration::ZERO);
    let error = refusal(deposit(&fixture.outbox, &impatient).await);
    assert!(matches!(error, OnceError::InProgress { .. }), "{error}");
    assert!(Error::from(error).is_transient());

    let balance = add_cent(&mut first).await.unwrap();
    first.commit(balance).await.unwrap();
    assert_eq!(deposit(&fixture.outbox, &request("k")).await.unwrap(), 1);
    assert_eq!(stored(&fixture).await, [1, 1, 1]);
}
