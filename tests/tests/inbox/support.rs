//! A small ledger whose handlers do what a test scripts.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use outbox_runtime::Message;
use outbox_runtime::broker::Subscriber;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::inbox::States;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{DeliveryOutcome, Fixture, MockSubscriber, TestDatabase};
use tokio::sync::Semaphore;

pub use outbox_tests::{RunningConsumer as Running, consumer_options as options};

typed_id! { pub struct AccountId(String); }

/// Money came in.
#[domain_event(version = 1, name = "money.paid")]
pub struct Paid {
    pub account: AccountId,
    pub cents: i64,
}

/// An account has more.
#[domain_event(version = 1)]
pub struct Credited {
    pub account: AccountId,
    pub balance: i64,
}

/// What somebody owns.
#[aggregate(table = "accounts", type_name = "LedgerAccount", events(Credited))]
pub struct Account {
    id: AccountId,
    balance: i64,
    root: AggregateRoot,
}

impl Account {
    pub fn credit(&mut self, cents: i64) {
        self.balance += cents;
        let (account, balance) = (self.id.clone(), self.balance);
        self.raise(Credited { account, balance });
    }
}

/// What a handler does at one of its attempts, after it has saved.
#[derive(Debug, Clone)]
pub enum Behaviour {
    Succeed,
    Fail(FailureKind),
    /// Fails for good, with this text.
    FailSaying(String),
    Panic,
    /// Says that it is there, and waits for the semaphore.
    WaitFor(Arc<Semaphore>),
}

#[derive(Debug, thiserror::Error)]
pub enum LedgerError {
    #[error("scripted: {0:?}")]
    Scripted(FailureKind),
    #[error("{0}")]
    Saying(String),
    #[error(transparent)]
    Store(#[from] outbox_runtime::Error),
}

impl Classify for LedgerError {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::Scripted(kind) => *kind,
            Self::Saying(_) => FailureKind::Permanent,
            Self::Store(error) => error.failure_kind(),
        }
    }
}

/// The behaviours of each consumer's coming attempts, and what the attempts saw.
#[derive(Clone, Default)]
pub struct Script {
    behaviours: Arc<Mutex<HashMap<&'static str, Vec<Behaviour>>>>,
    pub attempts: Arc<Mutex<Vec<Attempt>>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attempt {
    pub consumer: &'static str,
    pub aggregate_id: String,
    pub sequence: i64,
    pub context: MessageContext,
}

impl Script {
    pub fn set(&self, consumer: &'static str, behaviours: impl IntoIterator<Item = Behaviour>) {
        let mut behaviours: Vec<_> = behaviours.into_iter().collect();
        behaviours.reverse();
        self.behaviours.lock().unwrap().insert(consumer, behaviours);
    }

    pub fn attempts(&self) -> Vec<Attempt> {
        self.attempts.lock().unwrap().clone()
    }

    pub async fn wait_for_attempts(&self, count: usize) {
        eventually!(self.attempts.lock().unwrap().len() >= count);
    }

    pub async fn play(
        &self,
        consumer: &'static str,
        metadata: &Metadata,
        context: &MessageContext,
    ) -> Result<(), LedgerError> {
        let behaviour = self
            .behaviours
            .lock()
            .unwrap()
            .get_mut(consumer)
            .and_then(Vec::pop)
            .unwrap_or(Behaviour::Succeed);
        let aggregate = metadata.aggregate.clone().unwrap();
        self.attempts.lock().unwrap().push(Attempt {
            consumer,
            aggregate_id: aggregate.aggregate_id,
            sequence: aggregate.sequence,
            context: context.clone(),
        });
        match behaviour {
            Behaviour::Succeed => Ok(()),
            Behaviour::Fail(kind) => Err(LedgerError::Scripted(kind)),
            Behaviour::FailSaying(text) => Err(LedgerError::Saying(text)),
            Behaviour::Panic => std::panic::panic_any("scripted panic"),
            Behaviour::WaitFor(gate) => {
                gate.acquire().await.unwrap().forget();
                Ok(())
            }
        }
    }
}

pub const CREDIT: &str = "ledger.credit";
pub const BONUS: &str = "ledger.bonus";

#[idempotent_handler(consumer = "ledger.credit", key = "{message_id}")]
async fn credit<DB: Stores<Account>>(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    let mut account = uow.get::<Account>(&event.account).await?;
    account.credit(event.cents);
    uow.save(&mut account).await?;
    script.play(CREDIT, &event.metadata, uow.context()).await
}

#[idempotent_handler(consumer = "ledger.bonus", key = "{message_id}")]
async fn bonus<DB: Stores<Account>>(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    let mut account = uow.get::<Account>(&event.account).await?;
    account.credit(1);
    uow.save(&mut account).await?;
    script.play(BONUS, &event.metadata, uow.context()).await
}

/// A consumer of the named handlers.
pub fn consumer<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    subscriber: &(impl Subscriber + Clone + 'static),
    script: &Script,
    wanted: &'static [&'static str],
) -> Consumer<DB> {
    let mut states = States::default();
    states.insert(script.clone());
    Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(options())
        .select_consumers(move |name| wanted.contains(&name))
}

/// Creates the accounts' table and the accounts, each with nothing in it.
pub async fn open_accounts<DB: TestDatabase>(fixture: &Fixture<DB>, ids: &[&str]) {
    fixture
        .run_sql("CREATE TABLE accounts (id text PRIMARY KEY, balance bigint NOT NULL, version bigint NOT NULL)")
        .await;
    for id in ids {
        fixture
            .run_sql(&format!("INSERT INTO accounts VALUES ('{id}', 0, 1)"))
            .await;
    }
}

pub async fn balance<DB: TestDatabase>(fixture: &Fixture<DB>, id: &str) -> i64 {
    fixture
        .number(&format!("SELECT balance FROM accounts WHERE id = '{id}'"))
        .await
}

pub async fn inbox<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    fixture.number("SELECT count(*) FROM inbox_message").await
}

pub async fn parked<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    fixture
        .number("SELECT count(*) FROM outbox_parked WHERE state <> 'discarded'")
        .await
}

pub fn paid(id: &str, cents: i64) -> Paid {
    Paid {
        account: AccountId::from(id.to_owned()),
        cents,
    }
}

/// Delivers a message, and waits for its acknowledgement.
pub async fn acknowledged(subscriber: &MockSubscriber, message: &Message) {
    let outcome = subscriber.deliver(message).await.unwrap();
    assert_eq!(outcome, DeliveryOutcome::Acknowledged);
}

/// The effect of a handler in tests without an aggregate.
#[domain_event(version = 1)]
pub struct Noted {
    pub number: i64,
}

/// The numbers of all [`Noted`] events, in the order of their commits.
pub async fn noted<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<i64> {
    let sql =
        "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Noted' ORDER BY id";
    let payloads = fixture.texts(sql).await;
    let number = |payload: &String| Noted::decode(1, payload).unwrap().number;
    payloads.iter().map(number).collect()
}
