//! Handlers and sagas that forget `add`, and handlers that lose a race of "find or create".

use std::sync::Arc;

use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{DeliveryOutcome, Fixture, Log, MockSubscriber, message};
use tokio::sync::Semaphore;

use crate::metrics::in_one_thread;
use crate::support::{
    Behaviour, LedgerError, Running, Script, acknowledged, consumer, options, parked,
};

in_one_thread!(
    // They have event types for two databases, and the warning involves no SQL.
    not_on_mysql:
    only_a_handler_that_succeeds_without_add_is_reported,
    a_handler_in_a_batch_is_reported,
    a_handler_with_the_answer_of_an_external_call_is_reported,
    only_a_step_of_a_saga_that_succeeds_is_reported,
    a_lost_race_is_repeated_three_times_before_it_is_parked,
);

const FORGET: &str = "forgotten.forget";
const BATCH: &str = "forgotten.batch";
const ANSWER: &str = "forgotten.answer";
const SAGA: &str = "forgotten.saga";
const CREATE: &str = "forgotten.create";
const NO_ADD: &str = "dropped without `add`";

#[domain_event(version = 1)]
struct DraftRequested {
    /// What the handler does after it has created an account.
    then: String,
    on_sqlite: bool,
}

macro_rules! events {
    ($($name:ident)*) => {$(
        #[domain_event(version = 1)]
        #[derive(Default)]
        struct $name { number: i64 }
    )*};
}

// A type is logged once in a process, so each test has its own for each database.
events!(DraftedOnSqlite DraftedOnPostgres BatchedOnSqlite BatchedOnPostgres);
events!(AnsweredOnSqlite AnsweredOnPostgres SteppedOnSqlite SteppedOnPostgres NeverReported);
events!(ReviewOpened);

#[domain_event(version = 1)]
struct ReviewEnded {
    number: i64,
    fails: bool,
    on_sqlite: bool,
}

#[domain_event(version = 1)]
struct CentReceived {
    account: String,
    /// The number of attempts in which the id is taken between `find` and `add`.
    collisions: u32,
}

/// A new account that has raised the event of its database.
fn new_account<OnSqlite, OnPostgres>(on_sqlite: bool) -> Account
where
    OnSqlite: DomainEvent + Default,
    OnPostgres: DomainEvent + Default,
{
    let mut account = Account::without_event("a");
    match on_sqlite {
        true => account.root_mut().record(OnSqlite::default()),
        false => account.root_mut().record(OnPostgres::default()),
    }
    account
}

/// Creates an account, and never adds it.
async fn draft<DB: Backend>(
    event: &DraftRequested,
    uow: &mut UnitOfWork<'_, DB>,
    create: fn(bool) -> Account,
) -> Result<(), LedgerError> {
    let savepoint = uow.savepoint().await?;
    let mut account = create(event.on_sqlite);
    match event.then.as_str() {
        "fail" => return Err(LedgerError::Scripted(FailureKind::Permanent)),
        "discard" => account.root_mut().discard_pending(),
        "roll back" => uow.rollback_to(savepoint).await?,
        _ => {}
    }
    Ok(())
}

#[idempotent_handler(consumer = "forgotten.forget", key = "{message_id}")]
async fn draft_account<DB: Backend>(
    event: Envelope<DraftRequested>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), LedgerError> {
    let create = new_account::<DraftedOnSqlite, DraftedOnPostgres>;
    draft(&event, uow, create).await
}

#[idempotent_handler(consumer = "forgotten.batch", key = "{message_id}")]
async fn draft_in_batch<DB: Backend>(
    event: Envelope<DraftRequested>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    script.play(BATCH, &event.metadata, uow.context()).await?;
    let create = new_account::<BatchedOnSqlite, BatchedOnPostgres>;
    draft(&event, uow, create).await
}

#[external_call(name = "rating", on_unknown = repeat)]
async fn fetch_rating(_: &DraftRequested, _: &Call) -> Result<i64, CallError> {
    Ok(1)
}

#[idempotent_handler(consumer = "forgotten.answer", key = "{event.then}", after = fetch_rating)]
async fn draft_with_answer<DB: Backend>(
    event: Envelope<DraftRequested>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(_rating): Answer<i64>,
) -> Result<(), LedgerError> {
    let create = new_account::<AnsweredOnSqlite, AnsweredOnPostgres>;
    draft(&event, uow, create).await
}

#[saga(id = i64)]
struct Review;

#[saga(consumer = "forgotten.saga", correlate = number)]
impl Review {
    fn opened(_: &ReviewOpened, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    fn ended(&mut self, event: &ReviewEnded, _: &mut SagaContext<Self>) -> Next {
        if event.fails {
            drop(new_account::<NeverReported, NeverReported>(event.on_sqlite));
            panic!("a scripted panic");
        }
        let _account = new_account::<SteppedOnSqlite, SteppedOnPostgres>(event.on_sqlite);
        Next::Complete
    }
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

async fn a_handler_in_a_batch_is_reported<DB: BankDb>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let consumer = consumer(&fixture, &subscriber, &script, &[BATCH]);
    let running = Running::start(consumer.with_options(options().concurrency(1).batch(10)));
    // The rollback of the next message in the batch does not hide the mistake.
    for (round, then, reports) in [(1, "discard", 0), (2, "forget", 1)] {
        let deliver = |then: &str, lane: &str| {
            subscriber.deliver(&message(&requested::<DB>(then), lane, round))
        };
        // The first message blocks the consumer until it has received the others, so they are one batch.
        let gate = Arc::new(Semaphore::new(0));
        script.set(BATCH, [Behaviour::WaitFor(Arc::clone(&gate))]);
        script.attempts.lock().unwrap().clear();
        let first = deliver("discard", "a");
        script.wait_for_attempts(1).await;
        let outcomes = [first, deliver(then, "b"), deliver("roll back", "c")];
        subscriber.wait_until_received().await;
        gate.add_permits(1);
        for outcome in outcomes {
            assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        assert_eq!(log.text().matches(NO_ADD).count(), reports, "{then}");
    }
    let counts = running.consumer.counts();
    assert_eq!((counts.batches, counts.batches_rolled_back), (2, 0));
    running.stop().await.unwrap();
}

async fn a_handler_with_the_answer_of_an_external_call_is_reported<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let (log, _guard) = Log::record();
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[ANSWER]));
    for (handled, then, reports) in [(1, "discard", 0), (2, "forget", 1)] {
        acknowledged(&subscriber, &message(&requested::<DB>(then), then, 1)).await;
        running.wait_for_handled(handled).await;
        assert_eq!(log.text().matches(NO_ADD).count(), reports, "{then}");
    }
    running.stop().await.unwrap();
}

async fn only_a_step_of_a_saga_that_succeeds_is_reported<DB: BankDb>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[SAGA]));
    // After a failed step, the saga's handler parks the message and returns `Ok`.
    for (number, fails) in [(1, false), (2, true)] {
        let ended = ReviewEnded {
            number,
            fails,
            on_sqlite: DB::NAME == "SQLite",
        };
        let lane = number.to_string();
        acknowledged(&subscriber, &message(&ReviewOpened { number }, &lane, 1)).await;
        acknowledged(&subscriber, &message(&ended, &lane, 2)).await;
        assert_eq!(parked(&fixture).await, i64::from(fails));
        assert_eq!(log.text().matches(NO_ADD).count(), 1, "{}", log.text());
    }
    running.stop().await.unwrap();
}

async fn a_lost_race_is_repeated_three_times_before_it_is_parked<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREATE]));
    for (name, collisions, expected) in [("a", 3, 0), ("b", 4, 1)] {
        script.attempts.lock().unwrap().clear();
        let event = CentReceived {
            account: name.to_owned(),
            collisions,
        };
        acknowledged(&subscriber, &message(&event, name, 1)).await;
        let stored = format!("SELECT count(*) FROM account WHERE id = '{name}'");
        fixture.wait_for(&stored, 1).await;
        assert_eq!(script.attempts().len(), collisions as usize + 1);
        eventually!(running.consumer.counts().parked == expected);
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
