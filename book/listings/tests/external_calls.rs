//! The listings of the pages on external calls, mails and retries.

#[path = "external_calls/mails.rs"]
mod mails;
#[path = "external_calls/retries.rs"]
mod retries;

use std::sync::{Arc, Mutex};

use book_listings::postgres;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::external_calls::Settlement;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, crashes, envelope};
use sqlx::{PgPool, Postgres};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

#[domain_event(version = 1)]
struct Ordered {
    order_id: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct Paid {
    order_id: i64,
    receipt: i64,
}

/// Stands for a provider. It has the keys of its charges.
#[derive(Clone, Default)]
struct Bank(Arc<Mutex<Vec<String>>>);

impl Bank {
    async fn charge(&self, key: &str, cents: i64) -> Result<i64, CallError> {
        if cents == 0 {
            return Err(CallError::permanent("status 422"));
        }
        if cents == 13 {
            return Err(CallError::unknown("status 500"));
        }
        if let Some(receipt) = self.find(key).await? {
            return Ok(receipt);
        }
        self.0.lock().unwrap().push(key.to_owned());
        Ok(self.charges() - 1)
    }

    async fn find(&self, key: &str) -> Result<Option<i64>, CallError> {
        let position = self.0.lock().unwrap().iter().position(|other| other == key);
        Ok(position.map(|receipt| receipt as i64))
    }

    fn charges(&self) -> i64 {
        self.0.lock().unwrap().len() as i64
    }
}

// ANCHOR: payment
#[external_call(name = "payment.charge", on_unknown = retry(within = "24h"))]
async fn charge(event: &Ordered, call: &Call, bank: State<Bank>) -> Result<i64, CallError> {
    bank.charge(call.key(), event.cents).await
}

#[idempotent_handler(consumer = "payment", key = "{event.order_id}:charge", after = charge)]
async fn charged(
    event: Envelope<Ordered>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(receipt): Answer<i64>,
) -> Result<()> {
    let order_id = event.order_id;
    uow.raise(Paid { order_id, receipt })
}
// ANCHOR_END: payment

// ANCHOR: ask
#[external_call(name = "payment.debit", on_unknown = ask(find_debit), timeout = "10s")]
async fn debit(event: &Ordered, call: &Call, bank: State<Bank>) -> Result<i64, CallError> {
    bank.charge(call.key(), event.cents).await // the key is the payment's reference
}

async fn find_debit(_: &Ordered, call: &Call, bank: State<Bank>) -> Result<Lookup<i64>, CallError> {
    let receipt = bank.find(call.key()).await?;
    Ok(receipt.map_or(Lookup::NotFound, Lookup::Found))
}
// ANCHOR_END: ask

#[idempotent_handler(consumer = "debit", key = "{event.order_id}", after = debit)]
async fn debited(_: Envelope<Ordered>, _: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    Ok(())
}

#[domain_event(version = 1)]
struct Declined {
    order_id: i64,
}

impl Bank {
    async fn charge_card(&self, key: &str, cents: i64) -> Result<Outcome, CallError> {
        match cents {
            1_000.. => Ok(Outcome::Declined),
            _ => self.charge(key, cents).await.map(Outcome::Charged),
        }
    }
}

// ANCHOR: declined
#[derive(serde::Serialize, serde::Deserialize)]
enum Outcome {
    Charged(i64),
    Declined,
}

#[external_call(name = "payment.card", on_unknown = retry(within = "24h"))]
async fn pay(event: &Ordered, call: &Call, bank: State<Bank>) -> Result<Outcome, CallError> {
    bank.charge_card(call.key(), event.cents).await
}

#[idempotent_handler(consumer = "cards", key = "{event.order_id}:charge", after = pay)]
async fn record_outcome(
    event: Envelope<Ordered>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(outcome): Answer<Outcome>,
) -> Result<()> {
    let order_id = event.order_id;
    match outcome {
        Outcome::Charged(receipt) => uow.raise(Paid { order_id, receipt }),
        Outcome::Declined => uow.raise(Declined { order_id }),
    }
}
// ANCHOR_END: declined

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_declined_card_is_an_answer() -> TestResult {
    let bank = Bank::default();
    let app = App::new(Outbox::new("shop", postgres("external_calls", "").await));
    let app = app.state(bank.clone());
    let app = TestApp::start(app.select_consumers(|name| name == "cards")).await?;
    for (order_id, cents) in [(1, 5), (2, 5_000), (1, 5), (2, 5_000)] {
        app.deliver(&envelope(Ordered { order_id, cents })).await?;
    }
    app.handle_all().await?;
    let paid = app.published::<Paid>()?;
    let declined = app.published::<Declined>()?;
    assert_eq!((bank.charges(), paid.len(), declined.len()), (1, 1, 1));
    assert_eq!((paid[0].order_id, declined[0].order_id), (1, 2));
    Ok(())
}

async fn start(pool: PgPool, bank: &Bank) -> TestResult<TestApp<Postgres>> {
    let app = App::new(Outbox::new("shop", pool)).state(bank.clone());
    Ok(TestApp::start(app.select_consumers(|name| name == "payment")).await?)
}

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn a_crash_charges_no_order_twice(pool: PgPool) -> TestResult {
    let bank = Bank::default();
    let app = start(pool, &bank).await?;
    for crash in crashes() {
        let order_id = crash.step().into();
        let ordered = envelope(Ordered { order_id, cents: 5 });
        app.deliver_with_crash(&ordered, &crash).await?;
        assert_eq!(bank.charges(), order_id);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_crash_repeats_no_debit() -> TestResult {
    let bank = Bank::default();
    let app = App::new(Outbox::new("shop", postgres("external_calls", "").await));
    let app = app.state(bank.clone());
    let app = TestApp::start(app.select_consumers(|name| name == "debit")).await?;
    for crash in crashes() {
        let order_id = crash.step().into();
        app.deliver_with_crash(&envelope(Ordered { order_id, cents: 5 }), &crash)
            .await?;
        assert_eq!(bank.charges(), order_id);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_operator_settles_a_call() -> TestResult {
    let app = start(postgres("external_calls", "").await, &Bank::default()).await?;
    app.deliver(&envelope(Ordered {
        order_id: 1,
        cents: 13,
    }))
    .await?;
    assert!(app.handle_all().await.is_err());
    app.advance(std::time::Duration::from_secs(24 * 3600))
        .await?;
    assert!(app.handle_all().await.is_err());
    let (outbox, id) = (app.outbox(), 1);
    let calls = outbox.external_calls();
    for call in calls.list(None, 100).await? {
        println!("{} {}: key {}", call.id, call.idempotency_key, call.key);
    }
    let settlement = Settlement::happened(&4711)?; // or Settlement::did_not_happen(&call)
    println!("{:?}", calls.dry_run(id, &settlement).await?);
    let note = Note::new("ada", "the bank's dashboard shows receipt 4711")?;
    calls.settle(id, &settlement, note).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<Paid>()?[0].receipt, 4711);
    Ok(())
}
