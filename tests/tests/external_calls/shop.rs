//! A provider that follows a script, and a consumer for each `on_unknown`.

use std::collections::VecDeque;
use std::future::pending;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase};

pub const HOUR: Duration = Duration::from_secs(3_600);
pub const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

#[domain_event(version = 1)]
pub struct ChargeWanted {
    pub order: i64,
}

#[domain_event(version = 1)]
pub struct Charged {
    pub receipt: f64,
}

/// What the provider does with a request.
#[derive(Debug, Clone, Copy)]
pub enum Behaviour {
    Answer,
    Refuse,
    Reject,
    Throttle,
    LoseRequest,
    LoseAnswer,
    StoreFailure,
    ChargeAndHang,
    AnswerWithoutJson,
}

#[derive(Default)]
pub struct Book {
    pub script: VecDeque<Behaviour>,
    /// The key of each request.
    pub requests: Vec<String>,
    /// The key of each charge. Its receipt is its index.
    pub charges: Vec<String>,
    pub failed: Vec<String>,
    pub lookups: usize,
}

#[derive(Clone, Default)]
pub struct Provider {
    book: Arc<Mutex<Book>>,
    /// Answers wait while a test holds the write lock.
    pub gate: Arc<tokio::sync::RwLock<()>>,
}

impl Provider {
    pub fn with(script: impl IntoIterator<Item = Behaviour>) -> Self {
        let provider = Self::default();
        provider.book().script.extend(script);
        provider
    }

    pub fn book(&self) -> MutexGuard<'_, Book> {
        self.book.lock().unwrap()
    }

    /// The numbers of requests and charges.
    pub fn counts(&self) -> (usize, usize) {
        let book = self.book();
        (book.requests.len(), book.charges.len())
    }

    pub async fn charge(&self, key: &str, knows_keys: bool) -> Result<f64, CallError> {
        let (behaviour, receipt) = {
            let mut book = self.book();
            book.requests.push(key.to_owned());
            let behaviour = book.script.pop_front().unwrap_or(Behaviour::Answer);
            match behaviour {
                Behaviour::Refuse => return Err(CallError::not_sent("connection refused")),
                Behaviour::Reject => return Err(CallError::permanent("status 422")),
                Behaviour::Throttle => {
                    return Err(CallError::not_sent("status 429").retry_after(HOUR));
                }
                Behaviour::LoseRequest => return Err(CallError::unknown("connection reset")),
                Behaviour::StoreFailure => book.failed.push(key.to_owned()),
                _ => {}
            }
            match book.find(key) {
                Lookup::Failed => return Err(CallError::unknown("status 500")),
                Lookup::Found(receipt) if knows_keys => (behaviour, receipt),
                _ => {
                    book.charges.push(key.to_owned());
                    (behaviour, (book.charges.len() - 1) as f64)
                }
            }
        };
        drop(self.gate.read().await);
        match behaviour {
            Behaviour::LoseAnswer => Err(CallError::unknown("connection reset")),
            Behaviour::ChargeAndHang => pending().await,
            Behaviour::AnswerWithoutJson => Ok(f64::NAN),
            _ => Ok(receipt),
        }
    }
}

impl Book {
    fn find(&self, key: &str) -> Lookup<f64> {
        match self.charges.iter().position(|other| other == key) {
            Some(receipt) => Lookup::Found(receipt as f64),
            None if self.failed.iter().any(|other| other == key) => Lookup::Failed,
            None => Lookup::NotFound,
        }
    }
}

pub async fn find(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<Lookup<f64>, CallError> {
    provider.book().lookups += 1;
    Ok(provider.book().find(call.key()))
}

#[external_call(name = "retry", on_unknown = retry(within = "2h"), timeout = "10m", concurrency = 20)]
async fn retried(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<f64, CallError> {
    provider.charge(call.key(), true).await
}

#[external_call(name = "ask", on_unknown = ask(find), timeout = "10m")]
async fn asked(_: &ChargeWanted, call: &Call, provider: State<Provider>) -> Result<f64, CallError> {
    provider.charge(call.key(), false).await
}

#[external_call(name = "repeat", on_unknown = repeat, concurrency = 1)]
async fn repeated(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<f64, CallError> {
    provider.charge(call.key(), false).await
}

#[external_call(name = "operator", on_unknown = operator, timeout = "10m")]
async fn manual(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<f64, CallError> {
    provider.charge(call.key(), false).await
}

#[external_call(name = "timeout", on_unknown = retry(within = "2h"), timeout = "1s")]
async fn hasty(_: &ChargeWanted, call: &Call, provider: State<Provider>) -> Result<f64, CallError> {
    provider.charge(call.key(), true).await
}

#[external_call(name = "retry", on_unknown = repeat)]
async fn copied(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<f64, CallError> {
    provider.charge(call.key(), false).await
}

macro_rules! handler {
    ($($arguments:tt)*) => {
        const _: () = {
            #[idempotent_handler($($arguments)*)]
            async fn paid<DB: Backend>(
                _: Envelope<ChargeWanted>,
                uow: &mut UnitOfWork<'_, DB>,
                Answer(receipt): Answer<f64>,
            ) -> Result<()> {
                uow.raise(Charged { receipt })
            }
        };
    };
}

handler!(consumer = "retry", key = "{event.order}", after = retried);
handler!(
    consumer = "renamed",
    key = "{event.order}:v2",
    after = retried
);
handler!(consumer = "ask", key = "{event.order}", after = asked);
handler!(consumer = "repeat", key = "{event.order}", after = repeated);
handler!(consumer = "operator", key = "{event.order}", after = manual);
handler!(consumer = "timeout", key = "{event.order}", after = hasty);
handler!(consumer = "copy", key = "{event.order}", after = copied);

#[idempotent_handler(consumer = "without-call", key = "{event.order}")]
async fn without_call<DB: Backend>(
    _: Envelope<ChargeWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

pub fn app<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    provider: &Provider,
) -> App<DB> {
    App::new(fixture.outbox.clone())
        .state(provider.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| consumers.contains(&name))
}

/// Starts the consumers, and delivers the event of order 1.
pub async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    provider: &Provider,
) -> TestApp<DB> {
    let app = TestApp::start(app(fixture, consumers, provider))
        .await
        .unwrap();
    app.deliver(&wanted(1)).await.unwrap();
    app
}

/// Like [`start`], with a prefetch that leaves no room for a direct request.
pub async fn start_parking<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    provider: &Provider,
) -> TestApp<DB> {
    let app =
        app(fixture, consumers, provider).consumer_options(ConsumerOptions::new().prefetch(1));
    let app = TestApp::start(app).await.unwrap();
    app.deliver(&wanted(1)).await.unwrap();
    app
}

pub fn wanted(order: i64) -> Envelope<ChargeWanted> {
    envelope(ChargeWanted { order })
}

/// Waits until everything is handled, and returns the answers that the handlers have received.
pub async fn receipts<DB: Backend>(app: &TestApp<DB>) -> Vec<f64> {
    app.handle_all().await.unwrap();
    let paid = app.published::<Charged>().unwrap();
    paid.iter().map(|paid| paid.receipt).collect()
}
