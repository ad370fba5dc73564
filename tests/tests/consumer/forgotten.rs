//! Handlers that forget `add`, and handlers that lose a race of "find or create".

use std::sync::Arc;

use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, Log, MockSubscriber, message};
use tokio::sync::Semaphore;

use crate::metrics::in_one_thread;
use crate::support::{Behaviour, LedgerError, Running, Script, acknowledged, consumer};

in_one_thread!(
    only_a_handler_that_succeeds_without_add_is_reported,
    a_lost_race_is_repeated_three_times_before_it_is_parked,
);

const FORGET: &str = "forgotten.forget";
const CREATE: &str = "forgotten.create";
const NO_ADD: &str = "dropped without `add`";

#[domain_event(version = 1)]
struct DraftRequested {
    /// What the handler does after it has created an account.
    then: String,
    on_sqlite: bool,
}

// A type is logged once in a process, so each database has its own.
#[domain_event(version = 1)]
struct DraftedOnSqlite {
    number: i64,
}

#[domain_event(version = 1)]
struct DraftedOnPostgres {
    number: i64,
}

#[domain_event(version = 1)]
struct CentReceived {
    account: String,
    /// The number of attempts in which the id is taken between `find` and `add`.
    collisions: u32,
}

#[idempotent_handler(consumer = "forgotten.forget", key = "{message_id}")]
async fn draft_account<DB: Stores<Account>>(
    event: Envelope<DraftRequested>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), LedgerError> {
    let savepoint = uow.savepoint().await?;
    let mut account = Account::without_event("a");
    match event.on_sqlite {
        true => account.root_mut().record(DraftedOnSqlite { number: 1 }),
        false => account.root_mut().record(DraftedOnPostgres { number: 1 }),
    }
    match event.then.as_str() {
        "fail" => return Err(LedgerError::Scripted(FailureKind::Permanent)),
        "discard" => account.root_mut().discard_pending(),
        "roll back" => uow.rollback_to(savepoint).await?,
        _ => {}
    }
    Ok(())
}

#[idempotent_handler(consumer = "forgotten.create", key = "{message_id}")]
async fn find_or_create<DB: Stores<Account>>(
    event: Envelope<CentReceived>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    let found = uow.find::<Account>(&id(&event.account)).await?;
    script.play(CREATE, &event.metadata, uow.context()).await?;
    if let Some(mut account) = found {
        account.deposit(1);
        return Ok(uow.save(&mut account).await?);
    }
    if script.attempts().len() <= event.collisions as usize {
        // SQLite has no other writer while a handler runs.
        uow.add(&mut Account::without_event(&event.account)).await?;
        uow.connection().await?;
    }
    let mut account = Account::without_event(&event.account);
    account.deposit(1);
    Ok(uow.add(&mut account).await?)
}

fn requested<DB: BankDb>(then: &str) -> DraftRequested {
    DraftRequested {
        then: then.to_owned(),
        on_sqlite: DB::NAME == "SQLite",
    }
}

async fn only_a_handler_that_succeeds_without_add_is_reported<DB: BankDb>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[FORGET]));
    for (then, reports) in [
        ("fail", 0),
        ("discard", 0),
        ("roll back", 0),
        ("forget", 1),
        ("forget again", 1),
    ] {
        acknowledged(&subscriber, &message(&requested::<DB>(then), then, 1)).await;
        assert_eq!(log.text().matches(NO_ADD).count(), reports, "{then}");
    }
    running.wait_for_handled(4).await;
    running.stop().await.unwrap();
}

async fn a_lost_race_is_repeated_three_times_before_it_is_parked<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREATE]));
    for (name, collisions, parked) in [("a", 3, 0), ("b", 4, 1)] {
        script.attempts.lock().unwrap().clear();
        let event = CentReceived {
            account: name.to_owned(),
            collisions,
        };
        acknowledged(&subscriber, &message(&event, name, 1)).await;
        let stored = format!("SELECT count(*) FROM account WHERE id = '{name}'");
        fixture.wait_for(&stored, 1).await;
        assert_eq!(script.attempts().len(), collisions as usize + 1);
        eventually!(running.consumer.counts().parked == parked);
    }
    running.stop().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn find_or_create_succeeds_in_each_race_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(SCHEMA).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREATE]));
    for race in 0..10 {
        let gate = Arc::new(Semaphore::new(0));
        script.set(CREATE, [Behaviour::WaitFor(Arc::clone(&gate))]);
        let event = CentReceived {
            account: race.to_string(),
            collisions: 0,
        };
        let received = message(&event, &event.account, 1);
        let rival = async {
            script.wait_for_attempts(2 * race + 1).await;
            let insert = format!("INSERT INTO account VALUES ('{race}', 1, 1)");
            fixture.run_sql(&insert).await;
            gate.add_permits(1);
        };
        tokio::join!(acknowledged(&subscriber, &received), rival);
    }
    assert_eq!(script.attempts().len(), 20);
    assert_eq!(running.consumer.counts().parked, 0);
    let complete = "SELECT count(*) FROM account WHERE cents = 2";
    assert_eq!(fixture.number(complete).await, 10);
    running.stop().await.unwrap();
}
