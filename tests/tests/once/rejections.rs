//! Answers that are stored without the changes of their request.

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_runtime::{Once, OnceRequest, UsageError};
use outbox_tests::bank::BankDb;
use outbox_tests::{Fixture, on_each_database};

use crate::steps::{add_cent, begin_new, create_account, request, stored};

on_each_database!(
    #[mysql]
    a_rejection_stores_only_its_answer,
    #[ci(all)]
    a_request_can_be_rejected_after_a_failure,
    #[ci(all)]
    duplicates_get_the_same_rejection,
    an_error_commits_changes_only_on_request,
);

type Answer = Result<(), usize>;

/// Writes a change, stages another one, and then finds that it must not.
async fn transfer<DB: BankDb>(uow: &mut UnitOfWork<'_, DB>, reason: usize) -> Result<Answer> {
    add_cent(uow).await?;
    uow.connection().await?;
    add_cent(uow).await?;
    Ok(Err(reason))
}

async fn execute<DB: BankDb>(
    outbox: &Outbox<DB>,
    request: OnceRequest,
    input: usize,
) -> Result<Answer> {
    // ANCHOR: reject
    match outbox.begin_once(MessageContext::new(), &request).await? {
        Once::Done(answer) => Ok(answer),
        Once::New(mut uow) => match transfer(&mut uow, input).await? {
            Ok(()) => uow.commit(Ok(())).await,
            Err(reason) => uow.reject(Err(reason)).await,
        },
    }
    // ANCHOR_END: reject
}

async fn a_rejection_stores_only_its_answer<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let without_key = OnceRequest::new("deposit", "ada", None, &()).unwrap();
    for (request, reason, expected) in [
        (request("k"), 1, 1),
        (request("k"), 2, 1),
        (without_key, 3, 3),
    ] {
        let answer = execute(&fixture.outbox, request, reason).await;
        assert_eq!(answer.unwrap(), Err(expected));
        assert_eq!(stored(&fixture).await, [0, 0, 1]);
    }
}

async fn a_request_can_be_rejected_after_a_failure<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql("DROP TABLE IF EXISTS account").await;
    let mut uow = begin_new::<_, Answer>(&fixture.outbox, &request("k")).await;
    add_cent(&mut uow).await.unwrap_err();
    assert_eq!(uow.reject(Err(1)).await.unwrap(), Err(1));
    let repeated = execute(&fixture.outbox, request("k"), 2).await;
    assert_eq!(repeated.unwrap(), Err(1));
}

async fn duplicates_get_the_same_rejection<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let duplicates = (0..8).map(|reason| execute(&fixture.outbox, request("k"), reason));
    let answers = join_all(duplicates).await.into_iter();
    let answers: Vec<_> = answers.map(Result::unwrap).collect();
    assert_eq!(answers, [answers[0]; 8]);
    assert_eq!(stored(&fixture).await, [0, 0, 1]);
}

async fn an_error_commits_changes_only_on_request<DB: BankDb>(fixture: Fixture<DB>) {
    create_account(&fixture).await;
    let without_key = OnceRequest::new("deposit", "ada", None, &()).unwrap();
    for request in [request("k"), without_key] {
        let mut uow = begin_new(&fixture.outbox, &request).await;
        let answer = transfer(&mut uow, 1).await.unwrap();
        let refused = uow.commit(answer).await;
        assert!(matches!(
            refused,
            Err(Error::Usage(UsageError::ChangesWithError))
        ));
        assert_eq!(stored(&fixture).await, [0, 0, 0]);
    }

    let mut uow = begin_new(&fixture.outbox, &request("j")).await;
    let savepoint = uow.savepoint().await.unwrap();
    let answer = transfer(&mut uow, 1).await.unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    assert_eq!(uow.commit(answer).await.unwrap(), Err(1));
    assert_eq!(stored(&fixture).await, [0, 0, 1]);

    let mut uow = begin_new(&fixture.outbox, &request("k")).await;
    let answer = transfer(&mut uow, 1).await.unwrap();
    assert_eq!(uow.commit_with_error(answer).await.unwrap(), Err(1));
    assert_eq!(stored(&fixture).await, [2, 2, 2]);
}
