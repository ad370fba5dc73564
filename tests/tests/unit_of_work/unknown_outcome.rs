//! The connection is lost while PostgreSQL commits.

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::Fixture;
use outbox_tests::bank::BellRang;
use sqlx::Postgres;

/// Waits until a commit is under way, and ends its connection.
async fn cut(fixture: &Fixture<Postgres>) {
    let sql = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity \
               WHERE wait_event = 'PgSleep' AND datname = current_database()";
    eventually!(fixture.number(sql).await != 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_connection_that_is_lost_during_a_commit_leaves_the_outcome_unknown() {
    let fixture = outbox_tests::postgres().await;
    // The trigger runs in the commit, also in that of a single statement.
    fixture
        .run_sql(
            "CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql AS
                 $$ BEGIN PERFORM pg_sleep(600); RETURN NULL; END $$;
             CREATE CONSTRAINT TRIGGER slowly AFTER INSERT ON outbox_message
                 DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slowly()",
        )
        .await;
    for in_transaction in [false, true] {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        if in_transaction {
            uow.connection().await.unwrap();
        }
        uow.raise(BellRang { times: 1 }).unwrap();
        let (committed, ()) = tokio::join!(uow.commit(), cut(&fixture));
        let error = committed.unwrap_err();
        assert!(
            matches!(error, Error::CommitOutcomeUnknown { .. }),
            "{error:?}"
        );
        assert!(!error.is_transient());
    }

    let mut transaction = fixture.pool.begin().await.unwrap();
    let joined = fixture.outbox.join(&mut transaction, MessageContext::new());
    let mut uow = joined.await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
    let (committed, ()) = tokio::join!(fixture.outbox.commit(transaction), cut(&fixture));
    let error = committed.unwrap_err();
    assert!(
        matches!(error, Error::CommitOutcomeUnknown { .. }),
        "{error:?}"
    );
}

/// A write that fails before the commit is known to be rolled back.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_connection_that_is_lost_before_the_commit_is_a_transient_failure() {
    let fixture = outbox_tests::postgres().await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let connection = uow.connection().await.unwrap();
    let sleep = sqlx::query("SELECT pg_sleep(600)").execute(connection);
    let (slept, ()) = tokio::join!(sleep, cut(&fixture));
    slept.unwrap_err();
    let error = uow.savepoint().await.unwrap_err();
    assert!(
        matches!(error, Error::Database { .. }) && error.is_transient(),
        "{error:?}"
    );
}
