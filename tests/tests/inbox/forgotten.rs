//! Handlers and sagas that forget `add` or write in a second transaction, and lost races of "find or create".

use std::any::Any;
use std::sync::Arc;

use outbox_runtime::inbox::States;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BankDb, BellRang, SCHEMA, id};
use outbox_tests::{DeliveryOutcome, Fixture, MockSubscriber, message, on_each_database};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;

use self::Then::*;
use crate::support::{
    Behaviour, LedgerError, Running, Script, acknowledged, consumer, inbox, options, parked,
};

on_each_database!(
    #[ci(sqlite, postgres)]
    a_mistake_of_a_handler_stores_nothing_and_leaves_a_dead_letter,
    a_mistake_in_a_batch_fails_only_its_message,
    a_mistake_in_a_group_fails_only_its_message,
    a_mistake_in_a_slice_fails_only_its_message,
    a_mistake_after_an_external_call_leaves_a_dead_letter,
    a_step_of_a_saga_that_drops_an_aggregate_leaves_a_dead_letter,
    a_lost_race_is_repeated_three_times_before_it_is_parked,
);

const DRAFT: &str = "forgotten.draft";
const SAGA: &str = "forgotten.saga";
const CREATE: &str = "forgotten.create";

/// What a handler does after it has added an account.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
enum Then {
    Nothing,
    ForgetAdd,
    Discard,
    RollBackToSavepoint,
    ForgetCommit,
    CommitSecond,
    IgnoreRefusal,
    RaiseInSecond,
    ReadInSecond,
}

#[domain_event(version = 1)]
struct DraftRequested {
    then: Then,
}

#[domain_event(version = 1)]
struct DraftFailed {}

#[domain_event(version = 1)]
struct ReviewOpened {
    number: i64,
}

#[domain_event(version = 1)]
struct ReviewEnded {
    number: i64,
    forgets: bool,
}

#[domain_event(version = 1)]
struct CentReceived {
    account: String,
    /// The number of attempts in which the id is taken between `find` and `add`.
    collisions: u32,
}

/// A state can't be generic over the database, so it has the outbox without its type.
#[derive(Clone)]
struct Drafts(Script, Arc<dyn Any + Send + Sync>);

async fn ring<DB: Backend>(outbox: &Outbox<DB>) -> Result<UnitOfWork<'static, DB>> {
    let mut second = outbox.begin(MessageContext::new()).await?;
    second.raise(BellRang { times: 1 })?;
    Ok(second)
}

async fn draft<DB: Stores<Account>>(
    event: &Envelope<DraftRequested>,
    uow: &mut UnitOfWork<'_, DB>,
    Drafts(script, outbox): &Drafts,
) -> Result<(), LedgerError> {
    script.play(DRAFT, &event.metadata, uow.context()).await?;
    let outbox: &Outbox<DB> = outbox.downcast_ref().unwrap();
    let name = event.metadata.message_id.to_string();
    uow.add(&mut Account::without_event(&name)).await?;
    match event.then {
        Nothing => {}
        ForgetAdd => drop(Account::open("lost")),
        Discard => Account::open("lost").root_mut().discard_pending(),
        RollBackToSavepoint => {
            let savepoint = uow.savepoint().await?;
            let _account = Account::open("lost");
            uow.rollback_to(savepoint).await?;
        }
        ForgetCommit => drop(ring(outbox).await?),
        CommitSecond => ring(outbox).await?.commit().await?,
        IgnoreRefusal => drop(ring(outbox).await?.commit().await),
        RaiseInSecond => {
            let mut transaction = outbox.pool().begin().await.map_err(Error::from)?;
            let context = MessageContext::new();
            let event = BellRang { times: 1 };
            outbox.raise_in(&mut transaction, context, event).await?;
            transaction.commit().await.map_err(Error::from)?;
        }
        ReadInSecond => {
            let mut second = outbox.begin(MessageContext::new()).await?;
            second.find::<Account>(&id("lost")).await?;
            second.commit().await?;
        }
    }
    Ok(())
}

fn draft_failed(_: Envelope<DraftRequested>) -> DraftFailed {
    DraftFailed {}
}

#[external_call(name = "rating", on_unknown = repeat)]
async fn fetch_rating(_: &DraftRequested, _: &Call) -> Result<(), CallError> {
    Ok(())
}

macro_rules! handlers {
    ($($name:ident($($argument:tt)*);)*) => {$(
        #[idempotent_handler(key = "{message_id}", $($argument)*)]
        async fn $name<DB: Stores<Account>>(
            event: Envelope<DraftRequested>,
            uow: &mut UnitOfWork<'_, DB>,
            State(drafts): State<Drafts>,
        ) -> Result<(), LedgerError> {
            draft(&event, uow, &drafts).await
        }
    )*};
}

handlers! {
    draft_alone(consumer = "forgotten.alone", final_failure = draft_failed);
    draft_in_batch(consumer = "forgotten.batch");
    draft_in_group(consumer = "forgotten.group", grouped);
    draft_after_call(consumer = "forgotten.answer", after = fetch_rating);
}

#[idempotent_handler(consumer = "forgotten.slice", key = "{message_id}")]
async fn draft_slice<DB: Stores<Account>>(
    events: &[Envelope<DraftRequested>],
    uow: &mut UnitOfWork<'_, DB>,
    State(drafts): State<Drafts>,
) -> Result<(), LedgerError> {
    for event in events {
        draft(event, uow, &drafts).await?;
    }
    Ok(())
}

#[saga(id = i64)]
struct Review;

#[saga(consumer = "forgotten.saga", correlate = number)]
impl Review {
    fn opened(_: &ReviewOpened, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    fn ended(&mut self, event: &ReviewEnded, _: &mut SagaContext<Self>) -> Next {
        if event.forgets {
            drop(Account::open("lost"));
        }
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

/// The number of dead letters whose error has this text.
fn dead(text: &str) -> String {
    format!(
        "SELECT count(*) FROM outbox_parked WHERE state = 'dead' AND last_cause LIKE '%{text}%'"
    )
}

/// Delivers each mistake and each correct case to a consumer, all at once. Returns the number of rolled back batches.
async fn play_all<DB: BankDb>(
    fixture: &Fixture<DB>,
    name: &'static [&'static str],
    batch: usize,
) -> u64 {
    fixture.run_sql(SCHEMA).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let mut states = States::default();
    states.insert(Drafts(script.clone(), Arc::new(fixture.outbox.clone())));
    let consumer = consumer(fixture, &subscriber, &script, name).with_states(states);
    let running = Running::start(consumer.with_options(options().concurrency(1).batch_all(batch)));
    let deliver =
        |then| subscriber.deliver(&message(&DraftRequested { then }, &format!("{then:?}"), 1));
    // The first message blocks the consumer until it has received the others, so they can be one batch.
    let gate = Arc::new(Semaphore::new(0));
    script.set(DRAFT, [Behaviour::WaitFor(Arc::clone(&gate))]);
    let mut outcomes = vec![deliver(Nothing)];
    script.wait_for_attempts(1).await;
    outcomes.extend(
        [
            ForgetAdd,
            ForgetCommit,
            CommitSecond,
            IgnoreRefusal,
            RaiseInSecond,
        ]
        .map(deliver),
    );
    outcomes.extend([Discard, RollBackToSavepoint, ReadInSecond].map(deliver));
    subscriber.wait_until_received().await;
    gate.add_permits(1);
    for outcome in outcomes {
        assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    fixture.wait_for(&dead("dropped without"), 2).await;
    fixture.wait_for(&dead("second transaction"), 3).await;
    fixture.wait_for("SELECT count(*) FROM account", 4).await;
    assert_eq!((inbox(fixture).await, fixture.events().await), (4, 0));
    let counts = running.consumer.counts();
    running.stop().await.unwrap();
    counts.batches_rolled_back
}

/// It raises no failure event, which would finish the message.
async fn a_mistake_of_a_handler_stores_nothing_and_leaves_a_dead_letter<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    assert_eq!(play_all(&fixture, &["forgotten.alone"], 1).await, 0);
}

async fn a_mistake_in_a_batch_fails_only_its_message<DB: BankDb>(fixture: Fixture<DB>) {
    assert_ne!(play_all(&fixture, &["forgotten.batch"], 10).await, 0);
}

async fn a_mistake_in_a_group_fails_only_its_message<DB: BankDb>(fixture: Fixture<DB>) {
    assert_ne!(play_all(&fixture, &["forgotten.group"], 10).await, 0);
}

async fn a_mistake_in_a_slice_fails_only_its_message<DB: BankDb>(fixture: Fixture<DB>) {
    assert_ne!(play_all(&fixture, &["forgotten.slice"], 10).await, 0);
}

async fn a_mistake_after_an_external_call_leaves_a_dead_letter<DB: BankDb>(fixture: Fixture<DB>) {
    assert_eq!(play_all(&fixture, &["forgotten.answer"], 1).await, 0);
}

async fn a_step_of_a_saga_that_drops_an_aggregate_leaves_a_dead_letter<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[SAGA]));
    for (number, forgets) in [(1, false), (2, true)] {
        let lane = number.to_string();
        let ended = ReviewEnded { number, forgets };
        acknowledged(&subscriber, &message(&ReviewOpened { number }, &lane, 1)).await;
        acknowledged(&subscriber, &message(&ended, &lane, 2)).await;
        assert_eq!(parked(&fixture).await, i64::from(forgets));
    }
    fixture.wait_for(&dead("dropped without"), 1).await;
    running.stop().await.unwrap();
}

async fn a_lost_race_is_repeated_three_times_before_it_is_parked<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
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
    let subscriber = MockSubscriber::new();
    let script = Script::default();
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
