//! Limits, and answers that can't be stored or read.

use std::collections::BTreeMap;

use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, OnceError, OnceRequest};
use outbox_tests::bank::BankDb;
use outbox_tests::{Fixture, on_each_database};
use serde::{Deserialize, Serialize};

use crate::steps::{add_cent, begin_new, create_account, deposit, key, refusal, request, stored};

on_each_database!(
    #[ci(sqlite)]
    an_answer_that_could_not_be_read_back_is_refused,
    #[ci(sqlite)]
    an_answer_of_another_type_is_an_error_and_no_second_execution,
);

#[derive(Debug, Serialize, Deserialize)]
struct Receipt {
    #[serde(skip_serializing)]
    number: i64,
}

async fn an_answer_that_could_not_be_read_back_is_refused<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let (outbox, request) = (&fixture.outbox, request("k"));
    let mut uow = begin_new(outbox, &request).await;
    let number = add_cent(&mut uow).await.unwrap();
    let receipt = Receipt { number };
    assert_eq!(receipt.number, 1);
    let error = uow.commit(receipt).await.unwrap_err();
    assert!(matches!(error, Error::Unstorable(_)), "{error:?}");

    let uow = begin_new(outbox, &request).await;
    let error = uow.commit(Some(f64::NAN)).await.unwrap_err();
    assert!(matches!(error, Error::Unstorable(_)), "{error:?}");

    let uow = begin_new(outbox, &request).await;
    let error = refusal(uow.commit(BTreeMap::from([((1, 2), 3)])).await);
    assert!(matches!(error, OnceError::Encode { .. }), "{error}");

    // The quotes and the escaped NUL take 8 bytes.
    let largest = format!("\0{}", "x".repeat(256 * 1_024 - 8));
    let uow = begin_new(outbox, &request).await;
    let error = refusal(uow.commit(format!("{largest}x")).await);
    assert!(matches!(error, OnceError::AnswerTooLarge { .. }), "{error}");
    assert_eq!(stored(&fixture).await, [0, 0, 0]);

    let uow = begin_new(outbox, &request).await;
    uow.commit(largest.clone()).await.unwrap();
    let again = outbox.begin_once::<String>(MessageContext::new(), &request);
    assert!(matches!(again.await, Ok(outbox_runtime::Once::Done(answer)) if answer == largest));
}

async fn an_answer_of_another_type_is_an_error_and_no_second_execution<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    create_account(&fixture).await;
    let (outbox, key) = (&fixture.outbox, key("secret key"));
    let request = OnceRequest::new("deposit", "secret caller", &key, "secret body").unwrap();
    let uow = begin_new(outbox, &request).await;
    let mut printed = format!("{key:?} {request:?} {uow:?}");
    uow.commit("secret answer".to_owned()).await.unwrap();

    let error = refusal(deposit(outbox, &request).await);
    assert!(error.to_string().contains("expected i64"), "{error}");
    assert!(matches!(error, OnceError::UnreadableAnswer { .. }));
    assert_eq!(stored(&fixture).await, [0, 0, 1]);

    let done = outbox.begin_once::<String>(MessageContext::new(), &request);
    printed += &format!("{error} {error:?} {:?}", done.await.unwrap());
    assert!(!printed.contains("secret"), "{printed}");

    // Another hash would execute all stored requests again.
    let hashes = match DB::NAME {
        "SQLite" => "SELECT lower(hex(id) || hex(fingerprint)) FROM outbox_request",
        _ => "SELECT replace(id::text || fingerprint::text, '-', '') FROM outbox_request",
    };
    let expected = "dae86d9f8c70525d33de22359e651900278742c4babc8780ad9ed8f019739326";
    assert_eq!(fixture.texts(hashes).await, [expected]);
}

#[test]
fn keys_callers_and_operations_have_limits() {
    let text = |bytes| "x".repeat(bytes);
    let new = |operation, caller: String| OnceRequest::new(operation, caller, &key("k"), &());
    assert!(IdempotencyKey::new(text(255)).is_ok() && new("o", text(1_024)).is_ok());
    let errors = [
        refusal(IdempotencyKey::new("")),
        refusal(IdempotencyKey::new(text(256))),
        refusal(new("o", text(0))),
        refusal(new("o", text(1_025))),
        refusal(new("", text(1))),
    ];
    assert_eq!(
        errors.map(|error| error.to_string()),
        [
            "the idempotency key of a request must have 1 to 255 bytes, got 0",
            "the idempotency key of a request must have 1 to 255 bytes, got 256",
            "the caller of a request must have 1 to 1024 bytes, got 0",
            "the caller of a request must have 1 to 1024 bytes, got 1025",
            "the operation of a request must have 1 to 255 bytes, got 0",
        ]
    );
}
