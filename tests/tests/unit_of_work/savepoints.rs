use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, BellRang, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(
    a_rollback_to_a_savepoint_undoes_only_later_changes,
    savepoints_nest_and_close,
    a_savepoint_recovers_from_a_refused_write,
    unsaved_events_of_a_rolled_back_step_do_not_stop_the_commit,
    a_savepoint_of_another_unit_of_work_is_refused,
);

async fn a_rollback_to_a_savepoint_undoes_only_later_changes<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut Account::open("outer")).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    uow.add(&mut Account::open("inner")).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    uow.raise(BellRang { times: 2 }).unwrap();
    uow.commit().await.unwrap();

    assert_eq!(fixture.texts("SELECT id FROM account").await, ["outer"]);
    let payloads = fixture
        .texts("SELECT CAST(payload AS TEXT) FROM outbox_message ORDER BY id")
        .await;
    assert_eq!(payloads, [r#"{"account_id":"outer"}"#, r#"{"times":2}"#]);
}

async fn savepoints_nest_and_close<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let outer = uow.savepoint().await.unwrap();
    uow.add(&mut Account::open("a")).await.unwrap();
    let inner = uow.savepoint().await.unwrap();
    uow.add(&mut Account::open("b")).await.unwrap();
    let closed = uow.savepoint().await.unwrap();
    uow.release(inner).await.unwrap();
    let error = uow.rollback_to(closed).await.unwrap_err();
    assert!(matches!(error, Error::SavepointClosed), "{error:?}");
    uow.rollback_to(outer).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.number("SELECT count(*) FROM account").await, 0);
    assert_eq!(fixture.events().await, 1);
}

async fn a_savepoint_recovers_from_a_refused_write<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut Account::open("a")).await.unwrap();
    uow.commit().await.unwrap();

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    uow.add(&mut Account::open("a")).await.unwrap();
    uow.add(&mut Account::open("b")).await.unwrap();
    let error = uow.connection().await.map(drop).unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");
    uow.rollback_to(savepoint).await.unwrap();
    let mut known = uow.get::<Account>(&id("a")).await.unwrap();
    known.deposit(1);
    uow.save(&mut known).await.unwrap();
    uow.commit().await.unwrap();
    let types = fixture
        .texts("SELECT event_type FROM outbox_message ORDER BY id")
        .await;
    assert_eq!(types, ["account.opened", "bell.rang", "account.deposited"]);
}

async fn unsaved_events_of_a_rolled_back_step_do_not_stop_the_commit<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut Account::without_event("a")).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    let mut dropped = uow.get::<Account>(&id("a")).await.unwrap();
    dropped.deposit(5);
    drop(dropped);
    uow.rollback_to(savepoint).await.unwrap();
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    account.deposit(1);
    uow.save(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.number("SELECT cents FROM account").await, 1);
    assert_eq!(fixture.events().await, 1);

    // An aggregate from before the savepoint still holds its event.
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    account.deposit(1);
    uow.rollback_to(savepoint).await.unwrap();
    let error = uow.commit().await.unwrap_err();
    assert!(matches!(error, Error::UnsavedEvents { .. }), "{error:?}");
}

async fn a_savepoint_of_another_unit_of_work_is_refused<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let mut other = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let foreign = other.savepoint().await.unwrap();
    other.rollback().await.unwrap();

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let own = uow.savepoint().await.unwrap();
    uow.add(&mut Account::open("a")).await.unwrap();
    let error = uow.rollback_to(foreign).await.unwrap_err();
    assert!(matches!(error, Error::SavepointClosed), "{error:?}");
    uow.release(own).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.events().await, 1);
}
