//! A handler that runs the steps in its event.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::{Generates, Message, MessageId, entity};
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options,
    message, without_periodic_statements,
};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;

use crate::course::{self, Course};

#[aggregate(table = "cart", events(Seen))]
pub struct Cart {
    id: String,
    total: i64,
    note: Option<String>,
    #[aggregate(json)]
    history: Vec<i64>,
    #[aggregate(children = "line", unordered)]
    lines: Vec<Line>,
    root: AggregateRoot,
}

#[entity]
pub struct Line {
    #[entity(id)]
    number: i64,
}

#[aggregate(table = "receipt")]
pub struct Receipt {
    #[aggregate(generated)]
    id: i64,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
pub struct Seen {
    total: Option<i64>,
}

#[domain_event(version = 1)]
struct Asked {
    key: String,
    steps: Vec<(Step, String)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Step {
    /// Changes a column of the cart, or creates it. The result depends on the order.
    Count(i64),
    CountLocked,
    /// Adds 1, so the order does not matter.
    Add,
    LockReceipt,
    Note,
    AddLine,
    /// Edits a course with this seed.
    Edit(u64),
    Remove,
    Read,
    Schedule,
    Receipt,
    Connection,
    /// Blocks the task while it waits for the connection, or for the cart.
    BlockingConnection,
    BlockingRead,
    /// Locks a mutex until the handler ends.
    Mutex,
    /// Waits for the test.
    Gate,
    Fail,
    Panic,
}

pub trait ShopDb:
    TestDatabase + Stores<Cart> + Stores<Course> + Stores<Receipt> + Generates<Receipt>
{
}
impl<DB: TestDatabase + Stores<Cart> + Stores<Course> + Stores<Receipt> + Generates<Receipt>> ShopDb
    for DB
{
}

pub struct Calls {
    pub started: Mutex<usize>,
    pub ended: Mutex<Vec<MessageId>>,
    mutex: tokio::sync::Mutex<()>,
    /// Has a permit for each handler that has reached the gate.
    pub at_gate: Semaphore,
    pub gate: Semaphore,
}

#[idempotent_handler(key = "{message_id}", grouped)]
#[idempotent_handler(consumer = "shared", key = "{event.key}")]
async fn play<DB: ShopDb>(
    event: Envelope<Asked>,
    uow: &mut UnitOfWork<'_, DB>,
    State(calls): State<Arc<Calls>>,
) -> Result<()> {
    *calls.started.lock().unwrap() += 1;
    uow.set_header("asked", event.metadata.message_id.to_string())?;
    let mut guards = Vec::new();
    for (step, id) in &event.steps {
        match step {
            Step::Schedule => uow.raise_after(Seen { total: None }, Duration::from_secs(3_600))?,
            Step::Receipt => {
                let id = uow.next_id::<Receipt>().await?;
                uow.add(&mut Receipt {
                    id,
                    root: AggregateRoot::new(),
                })
                .await?;
            }
            Step::Connection => drop(uow.connection().await),
            Step::BlockingConnection => drop(blocking(uow.connection())),
            Step::BlockingRead => blocking(change(uow, Step::Read, id))?,
            Step::Mutex => guards.push(calls.mutex.lock().await),
            Step::Gate => {
                calls.at_gate.add_permits(1);
                calls.gate.acquire().await.unwrap().forget();
            }
            Step::Fail => drop(uow.get::<Receipt>(&-1).await?),
            Step::LockReceipt => drop(uow.find_for_update::<Receipt>(&1).await?),
            Step::Edit(seed) => course::edit_stored(uow, id, *seed).await?,
            Step::Panic => panic!("a bug"),
            step => change(uow, *step, id).await?,
        }
    }
    calls.ended.lock().unwrap().push(event.metadata.message_id);
    Ok(())
}

/// A second consumer, which takes a part of the permits from the first.
#[idempotent_handler(consumer = "idle", key = "{message_id}")]
async fn idle<DB: ShopDb>(_: Envelope<Seen>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// As a library without async does it when it calls back. It needs a runtime with several threads.
fn blocking<T>(future: impl Future<Output = T>) -> T {
    tokio::task::block_in_place(|| tokio::runtime::Handle::current().block_on(future))
}

async fn change<DB: ShopDb>(uow: &mut UnitOfWork<'_, DB>, step: Step, id: &String) -> Result<()> {
    let found = match step {
        Step::CountLocked => uow.find_for_update::<Cart>(id).await?,
        _ => uow.find::<Cart>(id).await?,
    };
    let total = found.as_ref().map(|cart| cart.total);
    if step == Step::Read {
        return uow.raise(Seen { total });
    }
    let mut cart = found.unwrap_or_else(|| Cart {
        id: id.clone(),
        total: 0,
        note: None,
        history: Vec::new(),
        lines: Vec::new(),
        root: AggregateRoot::new(),
    });
    cart.raise(Seen { total });
    match step {
        Step::Count(number) => cart.total = (cart.total * 3 + number) % 1_000_003,
        Step::Note => {
            cart.note = cart.note.is_none().then(|| format!("it's $1, {id}"));
            cart.history.push(cart.total);
        }
        Step::AddLine => cart.lines.push(Line {
            number: cart.root.version(),
        }),
        _ => cart.total += 1,
    }
    match (total, step) {
        (None, _) => uow.add(&mut cart).await,
        (_, Step::Remove) => uow.remove(&mut cart).await,
        _ => uow.save(&mut cart).await,
    }
}

/// A message in its own lane.
pub fn asked(steps: impl IntoIterator<Item = (Step, impl ToString)>) -> Message {
    let steps = Vec::from_iter(steps.into_iter().map(|(step, id)| (step, id.to_string())));
    let lane = uuid::Uuid::new_v4().simple().to_string();
    let mut message = message(
        &Asked {
            key: lane.clone(),
            steps,
        },
        &lane,
        1,
    );
    message.metadata.traceparent = Some(format!("00-{lane}-b7ad6b7169203331-01"));
    message
}

/// A message with these steps for each of the first carts.
pub fn for_carts(carts: usize, steps: &[Step]) -> Vec<Message> {
    Vec::from_iter((0..carts).map(|id| asked(steps.iter().map(|step| (*step, id)))))
}

pub async fn create_tables<DB: ShopDb>(fixture: &Fixture<DB>) {
    fixture.run_sql(&fixture.outbox.table_sql::<Cart>()).await;
    fixture
        .run_sql(&fixture.outbox.table_sql::<Receipt>())
        .await;
}

pub struct Shop<DB: ShopDb> {
    pub calls: Arc<Calls>,
    pub running: RunningConsumer<DB>,
    pub subscriber: MockSubscriber,
}

impl<DB: ShopDb> Shop<DB> {
    pub fn start(outbox: &Outbox<DB>) -> Self {
        let options = consumer_options()
            .concurrency(1)
            .batch_size(1_000)
            .prefetch(1_000);
        let is_grouped = |name: &str| {
            name == "play" || DB::NAME == "PostgreSQL" && !["shared", "idle"].contains(&name)
        };
        Self::start_with(outbox, without_periodic_statements(options), is_grouped)
    }

    pub fn start_with(
        outbox: &Outbox<DB>,
        options: ConsumerOptions,
        consumers: fn(&str) -> bool,
    ) -> Self {
        let calls = Arc::new(Calls {
            started: Mutex::default(),
            ended: Mutex::default(),
            mutex: tokio::sync::Mutex::default(),
            at_gate: Semaphore::new(0),
            gate: Semaphore::new(0),
        });
        let mut states = States::default();
        let subscriber = MockSubscriber::new();
        states.insert(Arc::clone(&calls));
        let consumer = Consumer::new(outbox.clone(), subscriber.clone())
            .with_states(states)
            .select_consumers(consumers)
            .with_options(options.retry(RetryPolicy::new().max_attempts(1)));
        Self {
            calls,
            running: RunningConsumer::start(consumer),
            subscriber,
        }
    }

    pub async fn alone(&self, message: &Message) {
        assert_eq!(
            self.subscriber.deliver(message).await.unwrap(),
            DeliveryOutcome::Acknowledged
        );
    }

    /// Handles the messages as one batch, and returns the number of calls.
    pub async fn together(&self, messages: &[Message]) -> usize {
        self.together_with(messages, async || {}).await
    }

    /// `during` starts when the batch is complete, before its first statement.
    pub async fn together_with(&self, messages: &[Message], during: impl AsyncFnOnce()) -> usize {
        let mut answers = vec![self.subscriber.deliver(&asked([(Step::Gate, "")]))];
        self.wait_at_gate().await;
        answers.extend(messages.iter().map(|one| self.subscriber.deliver(one)));
        self.subscriber.wait_until_received().await;
        *self.calls.started.lock().unwrap() = 0;
        tokio::join!(during(), async { self.calls.gate.add_permits(1) });
        for answer in answers {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        *self.calls.started.lock().unwrap()
    }

    pub async fn wait_at_gate(&self) {
        eventually!(self.calls.at_gate.forget_permits(1) == 1);
    }

    /// Returns the numbers of batches that were rolled back, and of failed attempts.
    pub async fn stop(self) -> (u64, u64) {
        let counts = self.running.consumer.counts();
        self.running.stop().await.unwrap();
        (counts.batches_rolled_back, counts.failed_attempts)
    }
}
