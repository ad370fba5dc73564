//! Listings of the chapter on dead letters.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use book_listings::{postgres, postgres_database};
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::dead_letters::{
    DeadLetterError, DeadLetters, Note, OperatorAction, ParkedFilter, ParkedId, ParkedState,
    Selection,
};
use outbox_runtime::external_calls::Settlement;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Keep, Retention};
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use sqlx::Postgres;

#[domain_event(version = 1)]
pub struct LampSwitched {
    pub on: bool,
}

/// Takes nothing, ever.
struct Wall;

#[async_trait::async_trait]
impl Publisher for Wall {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let refused = |_| Err(PublishError::permanent("no such topic: lamps"));
        messages.iter().map(refused).collect()
    }
}

type TestResult = Result<(), Box<dyn std::error::Error>>;

/// A house with three dead letters, and no relay that runs any more.
async fn house() -> Result<Outbox<Postgres>, Box<dyn std::error::Error>> {
    let pool = postgres_database().await;
    // Each app checks the tables of all aggregates of the program.
    sqlx::raw_sql(ORDERS).execute(&pool).await?;
    let outbox = Outbox::builder("house", pool).schema("messaging").build()?;
    outbox.migrate().await?;
    for on in [true, false, true] {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(LampSwitched { on })?;
        uow.commit().await?;
    }
    let dead_letters = outbox.dead_letters();
    let app = App::new(outbox.clone()).publisher(Wall).without_consumers();
    let running = app.start().await?;
    eventually!(dead_letters.count(&ParkedFilter::new()).await? >= 3);
    running.shutdown().await?;
    Ok(outbox)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn dead_letters_are_listed_and_shown() -> TestResult {
    let dead_letters = house().await?.dead_letters();
    let filter = ParkedFilter::new() // dead messages
        .event_type("LampSwitched")
        .newer_than(Duration::from_secs(24 * 3600))
        .cause("no such topic");

    let mut after = None;
    loop {
        let page = dead_letters.list(&filter, after, 2).await?;
        for message in &page.messages {
            let cause = message.last_cause.as_deref().unwrap_or_default();
            println!(
                "{} {} {cause}, {} behind",
                message.id, message.event_type, message.behind
            );
        }
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    let page = dead_letters.list(&filter, None, 10).await?;
    assert_eq!(page.messages.len(), 3);
    let id: ParkedId = "1".parse()?;
    if let Some(details) = dead_letters.show(id).await? {
        println!("{}", details.content.payload); // byte for byte
        for attempt in &details.failed_attempts {
            println!(
                "{} {}: {}",
                attempt.attempt, attempt.failed_at, attempt.cause
            );
        }
        for note in &details.notes {
            println!(
                "{} by {}: {}",
                note.action.as_str(),
                note.operator,
                note.reason
            );
        }
    }
    let details = dead_letters.show(id).await?.ok_or("no message")?;
    assert_eq!(details.content.payload, r#"{"on":true}"#);
    assert_eq!(details.failed_attempts.len(), 1);
    Ok(())
}

async fn retry_lamps(dead_letters: &DeadLetters) -> Result<u64, DeadLetterError> {
    let lamps = ParkedFilter::new().event_type("LampSwitched");
    let plan = dead_letters.dry_run(OperatorAction::Requeue, lamps.clone());
    let plan = plan.finish().await?;
    println!("dry run: {plan}"); // and why messages would be refused

    let total = dead_letters.count(&lamps).await?;
    let note = Note::new("ada", "the topic exists now, incident 4711")?;
    let mut run = dead_letters.requeue(lamps, note).chunk_size(50);
    while let Some(chunk) = run.next_chunk().await? {
        println!("{} of {total}", chunk.so_far.done + chunk.so_far.refused);
    }
    Ok(total)
}

async fn give_up(dead_letters: &DeadLetters) -> Result<u64, DeadLetterError> {
    let ids = [1, 2, 99].map(ParkedId::new);
    let note = Note::new("ada", "test data, agreed with the lamp team")?;
    let mut run = dead_letters.discard(Selection::from_iter(ids), note);
    while let Some(chunk) = run.next_chunk().await? {
        for outcome in &chunk.outcomes {
            if let Some(refusal) = &outcome.refusal {
                println!("{}: {refusal}", outcome.id); // 99: there is no parked message with this id ...
            }
        }
    }
    dead_letters
        .count(&ParkedFilter::new().states([ParkedState::Discarded]))
        .await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn dead_letters_are_requeued_and_discarded() -> TestResult {
    let dead_letters = house().await?.dead_letters();
    assert_eq!(retry_lamps(&dead_letters).await?, 3);
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await?, 0);
    assert_eq!(give_up(&dead_letters).await?, 2);
    Ok(())
}

/// Takes only the lamps that are switched on.
struct HalfWall;

#[async_trait::async_trait]
impl Publisher for HalfWall {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let result = |one: &Message| match one.payload.contains("true") {
            true => Ok(()),
            false => Err(PublishError::permanent("no such topic: lamps")),
        };
        messages.iter().map(result).collect()
    }
}

/// All three requeues fail, then two of three succeed, and the last message is discarded.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_share_of_successful_requeues_is_counted() -> TestResult {
    let outbox = house().await?;
    let dead_letters = outbox.dead_letters();
    let share = async || {
        let query = sqlx::query_as::<_, (String, f64)>(include_str!("../sql/requeue_success.sql"));
        Ok::<_, sqlx::Error>(query.fetch_optional(outbox.pool()).await?.map(|row| row.1))
    };
    assert_eq!(share().await?, None);
    let app = || App::new(outbox.clone()).without_consumers();
    for (app, dead, expected) in [
        (app().publisher(Wall), 3, 0.0),
        (app().publisher(HalfWall), 1, 2.0 / 6.0),
    ] {
        retry_lamps(&dead_letters).await?;
        let running = app.start().await?;
        eventually!(
            dead_letters.count(&ParkedFilter::new()).await? == dead
                && share().await? == Some(expected)
        );
        running.shutdown().await?;
    }
    assert_eq!(give_up(&dead_letters).await?, 1);
    assert_eq!(share().await?, Some(2.0 / 6.0));
    sqlx::raw_sql(
        "UPDATE messaging.outbox_operator_note SET noted_at = now() - interval '31 days'",
    )
    .execute(outbox.pool())
    .await?;
    assert_eq!(share().await?, None);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_removed_consumer_is_forgotten() -> TestResult {
    let outbox = house().await?;
    let note = Note::new("ada", "removed in release 1.4")?;
    let had_consumer = outbox.forget_consumer("house.count-lamps", note).await?;
    assert!(!had_consumer);
    Ok(())
}

#[test]
fn discarded_messages_are_deleted_by_age() {
    let day = Duration::from_secs(24 * 3600);
    // ANCHOR: retention
    let discarded = Keep::for_age(90 * day).at_least(1_000);
    let retention = Retention::for_age(30 * day)
        .keep_keys_without_message_id()
        .dead_letters(discarded);
    // ANCHOR_END: retention
    assert!(retention.check().is_ok());
}

#[domain_event(name = "shop.order-placed", version = 1)]
struct OrderPlaced {
    order_id: i64,
    cents: i64,
}

#[domain_event(name = "shop.order-paid", version = 1)]
struct OrderPaid {
    order_id: i64,
    receipt: i64,
}

const ORDERS: &str = "
    CREATE TABLE orders (id bigint PRIMARY KEY, version bigint NOT NULL, is_cancelled boolean NOT NULL);
    INSERT INTO orders SELECT id, 1, false FROM generate_series(1, 3) id";

#[aggregate(table = "orders")]
struct Order {
    id: i64,
    is_cancelled: bool,
    root: AggregateRoot,
}

impl Order {
    fn cancel_if_open(&mut self) {
        self.is_cancelled = true;
    }
}

/// Stands for a provider, which rejects 0 cents and does not answer for 13. It has the keys of its charges.
#[derive(Clone, Default)]
struct Bank(Arc<Mutex<Vec<String>>>);

impl Bank {
    async fn charge(&self, key: &str, cents: i64) -> Result<i64, CallError> {
        match cents {
            0 => Err(CallError::permanent("status 422")),
            13 => Err(CallError::unknown("status 500")),
            _ => {
                self.0.lock().unwrap().push(key.to_owned());
                Ok(cents)
            }
        }
    }
}

// ANCHOR: failure
#[external_call(name = "payment.charge", on_unknown = operator)]
async fn charge(event: &OrderPlaced, call: &Call, bank: State<Bank>) -> Result<i64, CallError> {
    bank.charge(call.key(), event.cents).await // returns the number of the receipt
}

// This handler runs after `charge`, and receives its answer.
#[idempotent_handler(
    consumer = "payment",
    key = "{event.order_id}",
    after = charge,
    final_failure = payment_failed
)]
async fn charged(
    event: Envelope<OrderPlaced>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(receipt): Answer<i64>,
) -> Result<()> {
    let order_id = event.order_id;
    uow.raise(OrderPaid { order_id, receipt })
}

#[domain_event(name = "shop.payment-failed", version = 1)]
struct PaymentFailed {
    order_id: i64,
}

fn payment_failed(event: &OrderPlaced) -> PaymentFailed {
    let order_id = event.order_id;
    PaymentFailed { order_id }
}

#[idempotent_handler(consumer = "cancellation", key = "{event.order_id}")]
async fn cancel(event: Envelope<PaymentFailed>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut order = uow.get::<Order>(&event.order_id).await?;
    order.cancel_if_open();
    uow.save(&mut order).await
}
// ANCHOR_END: failure

// ANCHOR: requeue
async fn requeue_payments(outbox: &Outbox<Postgres>) -> Result<u64, DeadLetterError> {
    let payments = ParkedFilter::new().consumer("payment"); // only dead letters
    let note = Note::new("ada", "fixed in 1.4")?;
    let run = outbox.dead_letters().requeue(payments, note);
    Ok(run.finish().await?.done)
}
// ANCHOR_END: requeue

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_a_payment_without_an_effect_cancels_its_order() -> TestResult {
    let (pool, bank) = (postgres("dead_letters", ORDERS).await, Bank::default());
    let app =
        TestApp::start(App::new(Outbox::new("shop", pool.clone())).state(bank.clone())).await?;
    let cancelled = async || {
        let ids = sqlx::query_scalar::<_, i64>("SELECT id FROM orders WHERE is_cancelled");
        ids.fetch_all(&pool).await
    };
    let place = |order_id, cents| envelope(OrderPlaced { order_id, cents });

    // The key of the failed message counts as handled, so its duplicate raises no second event.
    for (order_id, cents) in [(1, 0), (2, 500), (2, 500), (1, 0)] {
        app.deliver(&place(order_id, cents)).await?;
        app.handle_all().await?;
    }
    assert_eq!(cancelled().await?, [1]);
    assert_eq!(bank.0.lock().unwrap().len(), 1);

    // After an unknown result, an operator decides, and a requeue does not help.
    app.deliver(&place(3, 13)).await?;
    assert!(app.handle_all().await.is_err());
    assert_eq!(requeue_payments(app.outbox()).await?, 1);
    assert!(app.handle_all().await.is_err());
    let calls = app.outbox().external_calls();
    let unknown = calls.list(None, 10).await?;
    assert_eq!(unknown.len(), 1);
    let note = Note::new("ada", "found at the bank")?;
    calls
        .settle(unknown[0].id, &Settlement::happened(&4711)?, note)
        .await?;
    app.handle_all().await?;

    let paid = app.published::<OrderPaid>()?;
    let paid = Vec::from_iter(paid.iter().map(|one| (one.order_id, one.receipt)));
    assert_eq!(paid, [(2, 500), (3, 4711)]);
    assert_eq!(app.published::<PaymentFailed>()?.len(), 1);
    assert_eq!(cancelled().await?, [1]);
    Ok(())
}

#[domain_event(name = "shop.refund-requested", version = 1)]
struct RefundRequested {
    order_id: i64,
    cents: i64,
}

#[domain_event(name = "shop.refund-accepted", version = 1)]
struct RefundAccepted {
    order_id: i64,
}

// ANCHOR: permanent
#[idempotent_handler(consumer = "refunds", key = "{event.order_id}")]
async fn accept_refund(
    event: &RefundRequested,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), HandlerError> {
    if event.cents <= 0 {
        return Err(HandlerError::permanent("the amount must be positive")); // not retried
    }
    let order_id = event.order_id;
    uow.raise(RefundAccepted { order_id })?;
    Ok(())
}
// ANCHOR_END: permanent

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_permanent_error_is_not_retried() -> TestResult {
    let outbox = Outbox::new("shop", postgres("permanent_error", ORDERS).await);
    let app = TestApp::start(App::new(outbox).select_consumers(|name| name == "refunds")).await?;
    let request = |order_id, cents| envelope(RefundRequested { order_id, cents });

    app.deliver(&request(1, 500)).await?;
    app.handle_all().await?;
    app.deliver(&request(2, 0)).await?;
    let error = app.handle_all().await.unwrap_err();
    assert!(error.to_string().contains("the amount must be positive"));

    let (dead_letters, filter) = (app.outbox().dead_letters(), ParkedFilter::new());
    let dead = dead_letters.list(&filter, None, 10).await?.messages;
    assert_eq!(Vec::from_iter(dead.iter().map(|one| one.attempts)), [1]);
    assert_eq!(app.published::<RefundAccepted>()?.len(), 1);
    Ok(())
}
