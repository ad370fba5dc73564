//! A call waits for the short handlers of its event that stand before it in the source.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, TestDatabase, consumer_options, on_database_servers, on_each_database, quick,
};
use tokio::sync::RwLock;

use super::shop::HOUR;

on_each_database!(
    #[ci(sqlite, postgres)]
    calls_follow_the_earlier_handlers_of_their_event,
    a_call_of_another_program_follows_them_too,
    the_handler_of_a_call_gets_the_permit_of_the_other_handlers,
);

mod limits {
    use super::*;

    on_database_servers!(
        a_call_stops_waiting_for_a_handler_that_hangs,
        a_call_waits_neither_for_a_job_nor_for_a_later_handler,
    );
}

#[domain_event(version = 1)]
struct SignedUp {}

#[derive(Default)]
struct Steps {
    /// The handlers and calls in the order in which they have ended.
    ended: Mutex<Vec<&'static str>>,
    /// The handlers wait while it is locked for writing.
    gate: RwLock<()>,
}

impl Steps {
    async fn handle(&self, name: &'static str) -> Result<()> {
        // Time for a call to overtake it.
        tokio::time::sleep(Duration::from_millis(500)).await;
        drop(self.gate.read().await);
        self.ended.lock().unwrap().push(name);
        Ok(())
    }

    async fn wait_for(&self, count: usize) -> Vec<&'static str> {
        eventually!(self.ended.lock().unwrap().len() >= count);
        self.ended.lock().unwrap().clone()
    }
}

macro_rules! handler {
    ($function:ident($($argument:tt)*)) => {
        #[idempotent_handler($($argument)*, key = "{message_id}")]
        async fn $function<DB: Backend>(
            _: &SignedUp,
            _: &mut UnitOfWork<'_, DB>,
            steps: State<Arc<Steps>>,
        ) -> Result<()> {
            steps.handle(stringify!($function)).await
        }
    };
}

handler!(account(consumer = "order.account"));
handler!(job(consumer = "order.job", timeout = "1h"));

#[external_call(name = "order.mail", on_unknown = repeat, handler)]
async fn mail(_: &SignedUp, steps: State<Arc<Steps>>) -> Result<(), CallError> {
    steps.ended.lock().unwrap().push("call");
    Ok(())
}

/// With a rate limit, the message is parked on each database.
#[external_call(name = "order.sms", on_unknown = repeat, rate_limit = "100/s", handler)]
async fn sms(_: &SignedUp, steps: State<Arc<Steps>>) -> Result<(), CallError> {
    steps.ended.lock().unwrap().push("call");
    Ok(())
}

#[external_call(name = "order.card", on_unknown = repeat)]
async fn card(_: &SignedUp) -> Result<u8, CallError> {
    Ok(1)
}

#[idempotent_handler(consumer = "order.card", key = "{message_id}", after = card)]
async fn card_issued<DB: Backend>(
    _: &SignedUp,
    _: &mut UnitOfWork<'_, DB>,
    _: Answer<u8>,
    steps: State<Arc<Steps>>,
) -> Result<()> {
    steps.ended.lock().unwrap().push("card");
    Ok(())
}

handler!(later(consumer = "order.later"));

fn waiting_for(limit: Duration) -> ConsumerOptions {
    let mut timers = Timers::STOPPED;
    timers.call_hold = limit;
    consumer_options().timers(timers)
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    steps: &Arc<Steps>,
    options: ConsumerOptions,
) -> RunningApp {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| {
            let own = name.strip_prefix("order.");
            own.is_some_and(|name| consumers.contains(&name))
        })
        .database_broker()
        .relay_options(quick())
        .consumer_options(options)
        .state(Arc::clone(steps));
    let running = app.start().await.unwrap();
    running.started().await;
    running
}

async fn sign_up<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(SignedUp {}).unwrap();
    uow.commit().await.unwrap();
}

async fn calls_follow_the_earlier_handlers_of_their_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let steps = Arc::default();
    let _app = start(
        &fixture,
        &["account", "mail", "sms"],
        &steps,
        waiting_for(HOUR),
    )
    .await;
    sign_up(&fixture).await;
    assert_eq!(steps.wait_for(3).await, ["account", "call", "call"]);
}

async fn a_call_of_another_program_follows_them_too<DB: TestDatabase>(fixture: Fixture<DB>) {
    let steps = Arc::<Steps>::default();
    let mailer = start(&fixture, &["mail"], &steps, waiting_for(HOUR)).await;
    mailer.shutdown().await.unwrap();
    let _app = start(&fixture, &["account"], &steps, waiting_for(HOUR)).await;
    sign_up(&fixture).await;
    let parked = "SELECT count(*) FROM outbox_parked_message";
    fixture.wait_for(parked, 1).await;
    assert_eq!(*steps.ended.lock().unwrap(), ["account"]);
}

async fn a_call_stops_waiting_for_a_handler_that_hangs<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (steps, all) = (
        Arc::<Steps>::default(),
        &["account", "mail", "sms", "later"],
    );
    let gate = steps.gate.write().await;
    let _app = start(&fixture, all, &steps, waiting_for(Duration::from_secs(1))).await;
    sign_up(&fixture).await;
    assert_eq!(steps.wait_for(2).await, ["call", "call"]);
    drop(gate);
    assert_eq!(steps.wait_for(4).await[2..], ["account", "later"]);
}

async fn a_call_waits_neither_for_a_job_nor_for_a_later_handler<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let steps = Arc::<Steps>::default();
    let gate = steps.gate.write().await;
    let _app = start(
        &fixture,
        &["job", "mail", "sms", "later"],
        &steps,
        waiting_for(HOUR),
    )
    .await;
    sign_up(&fixture).await;
    assert_eq!(steps.wait_for(2).await, ["call", "call"]);
    drop(gate);
    assert_eq!(steps.wait_for(4).await[2..], ["later", "job"]);
}

async fn the_handler_of_a_call_gets_the_permit_of_the_other_handlers<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (steps, options) = (Arc::<Steps>::default(), waiting_for(HOUR).concurrency(1));
    let _app = start(&fixture, &["account", "card", "later"], &steps, options).await;
    sign_up(&fixture).await;
    let mut ended = steps.wait_for(3).await;
    ended[1..].sort_unstable();
    assert_eq!(ended, ["account", "card", "later"]);
}
