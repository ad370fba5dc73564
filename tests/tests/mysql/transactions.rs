//! Transactions that end behind the runtime's back, or whose future is dropped.

use std::sync::atomic::{AtomicI64, Ordering};

use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, SCHEMA, id};
use outbox_tests::{
    MockSubscriber, RunningConsumer, TestDatabase, cancel_after, consumer_options, message, mysql,
};
use sqlx::mysql::MySqlPoolOptions;
use sqlx::{Executor, MySql};
use tokio::sync::Notify;

use crate::{begin, connect_options};

#[domain_event(version = 1)]
struct Contended;

static HAS_FIRST_LOCK: Notify = Notify::const_new();
static DEADLOCKS: AtomicI64 = AtomicI64::new(0);

#[idempotent_handler(consumer = "careless", key = "{message_id}")]
async fn careless(_: Envelope<Contended>, uow: &mut UnitOfWork<'_, MySql>) -> Result<()> {
    let connection = uow.connection().await?;
    connection
        .execute("UPDATE contended SET n = n + 1 WHERE id = 1")
        .await?;
    HAS_FIRST_LOCK.notify_one();
    let second = connection
        .execute("UPDATE contended SET n = n + 1 WHERE id = 2")
        .await;
    let is_victim = second.is_err_and(|error| error.to_string().contains("Deadlock"));
    DEADLOCKS.fetch_add(is_victim.into(), Ordering::SeqCst);
    let effect = sqlx::query("INSERT INTO effect VALUES (?)").bind(is_victim);
    connection.execute(effect).await?;
    uow.raise(Contended)
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn an_ignored_deadlock_stores_no_effect_without_its_inbox_row() {
    let fixture = mysql().await;
    let tables = "CREATE TABLE effect (after_deadlock int); CREATE TABLE contended (id int PRIMARY KEY, n int);
        INSERT INTO contended SELECT slot + 1, 0 FROM outbox_slot";
    fixture.run_sql(tables).await;
    // InnoDB rolls back the transaction that has changed fewer rows.
    let mut rival = fixture.pool.begin().await.unwrap();
    rival
        .execute("UPDATE contended SET n = 10 WHERE id >= 2")
        .await
        .unwrap();
    let subscriber = MockSubscriber::new();
    let consumer =
        Consumer::new(fixture.outbox.clone(), subscriber.clone()).with_options(consumer_options());
    let running = RunningConsumer::start(consumer.select_consumers(|name| name == "careless"));
    let _outcome = subscriber.deliver(&message(&Contended, "a", 1));
    tokio::time::timeout(outbox_test_support::PATIENCE, HAS_FIRST_LOCK.notified())
        .await
        .unwrap();
    rival
        .execute("UPDATE contended SET n = 10 WHERE id = 1")
        .await
        .unwrap();
    rival.commit().await.unwrap();

    running.wait_for_handled(1).await;
    running.stop().await.unwrap();
    assert_eq!(DEADLOCKS.load(Ordering::SeqCst), 1);
    assert_eq!(
        fixture.texts("SELECT after_deadlock FROM effect").await,
        ["0"]
    );
    assert_eq!(
        fixture.texts("SELECT n FROM contended WHERE id <= 2").await,
        ["11", "11"]
    );
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        1
    );
    assert_eq!(fixture.events().await, 1);
}

#[idempotent_handler(consumer = "equal", key = "{message_id}")]
async fn equal(_: Envelope<Contended>, uow: &mut UnitOfWork<'_, MySql>) -> Result<()> {
    uow.raise(Contended)
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_deadlock_of_equal_claims_is_not_a_failed_attempt() {
    let (fixture, message) = (mysql().await, message(&Contended, "a", 1));
    let mut first = fixture.pool.begin().await.unwrap();
    let claim = "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type) VALUES ('equal', ?, '', '')";
    first
        .execute(sqlx::query(claim).bind(message.metadata.message_id.to_string()))
        .await
        .unwrap();
    let others = [(); 2].map(|()| {
        let subscriber = MockSubscriber::new();
        let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
            .with_options(consumer_options());
        (
            RunningConsumer::start(consumer.select_consumers(|name| name == "equal")),
            subscriber.deliver(&message),
        )
    });
    let waiting = "SELECT count(*) FROM information_schema.processlist WHERE db = database() AND info LIKE 'INSERT INTO inbox_message%'";
    fixture.wait_for(waiting, 2).await;
    first.rollback().await.unwrap();
    for (running, outcome) in others {
        outcome.await.unwrap();
        assert_eq!(running.consumer.counts().failed_attempts, 0);
        running.stop().await.unwrap();
    }
    assert_eq!(fixture.events().await, 1);
}

#[derive(Debug, Clone, Copy)]
enum Operation {
    Commit,
    LockAndCommit,
    LockAndRollBack,
    ReadStatus,
}

async fn run(outbox: &Outbox<MySql>, operation: Operation) {
    let mut uow = begin(outbox).await;
    let found = match operation {
        Operation::ReadStatus => return drop(outbox.status().await.unwrap()),
        Operation::Commit => uow.find::<Account>(&id("a")).await,
        _ => uow.find_for_update::<Account>(&id("a")).await,
    };
    let mut account = found.unwrap().unwrap();
    account.deposit(1);
    uow.save(&mut account).await.unwrap();
    match operation {
        Operation::LockAndRollBack => uow.rollback().await.unwrap(),
        _ => uow.commit().await.unwrap(),
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_cancelled_operation_leaves_no_transaction_and_no_setting_in_the_pool() {
    let fixture = mysql().await;
    fixture
        .run_sql(&format!("{SCHEMA}; INSERT INTO account VALUES ('a', 0, 1)"))
        .await;
    let pool = MySqlPoolOptions::new()
        .max_connections(1)
        .connect_lazy_with(connect_options(&fixture));
    let outbox = Outbox::new("test", pool.clone());
    let settings = "SELECT concat_ws(' ', @@autocommit, @@wait_timeout, @@innodb_lock_wait_timeout, @@lock_wait_timeout)";
    let original = MySql::texts(&pool, settings).await;
    for operation in [
        Operation::Commit,
        Operation::LockAndCommit,
        Operation::LockAndRollBack,
        Operation::ReadStatus,
    ] {
        for polls in 1.. {
            let was_cancelled = cancel_after(polls, Box::pin(run(&outbox, operation))).await;
            let case = format!("{operation:?} after {polls} polls");
            assert_eq!(MySql::texts(&pool, settings).await, original, "{case}");
            // The server refuses this inside a transaction.
            pool.execute("SET TRANSACTION READ WRITE")
                .await
                .expect(&case);
            let cents = fixture.number("SELECT cents FROM account FOR UPDATE").await;
            assert_eq!(fixture.events().await, cents, "{case}");
            if !was_cancelled && polls > 3 {
                break;
            }
        }
    }
    assert!(fixture.events().await >= 2);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_trigger_of_the_book_turns_other_updates_into_conflicts() {
    let fixture = mysql().await;
    let listings = include_str!("../../../book/listings/sql/mysql.sql");
    let trigger = listings
        .split("\n\n")
        .find(|sql| sql.contains("TRIGGER"))
        .unwrap();
    fixture
        .run_sql(&format!("{SCHEMA}; INSERT INTO account VALUES ('a', 0, 1)"))
        .await;
    fixture.pool.execute(trigger).await.unwrap();
    run(&fixture.outbox, Operation::Commit).await;
    let mut transaction = fixture
        .pool
        .begin_with("SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN")
        .await
        .unwrap();
    let mut uow = fixture
        .outbox
        .join(&mut transaction, MessageContext::new())
        .await
        .unwrap();
    let mut account = uow.get::<Account>(&id("a")).await.unwrap();
    fixture.run_sql("UPDATE account SET cents = 50").await;
    account.deposit(1);
    uow.save(&mut account).await.unwrap();
    assert!(uow.commit().await.unwrap_err().is_version_conflict());
    assert_eq!(fixture.number("SELECT version FROM account").await, 3);
}
