//! Listings of the pages on testing. The service is a small copy of the tutorial's shop.

// ANCHOR: imports
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, envelope, event, given, raised};
use sqlx::{PgPool, Postgres};
// ANCHOR_END: imports

use outbox_runtime::testing::crashes;
use time::{Date, Month};

#[domain_event(version = 1)]
struct OrderPaid {
    order_id: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct InvoiceIssued {
    order_id: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct InvoiceCancelled {
    order_id: i64,
}

#[domain_event(version = 1)]
struct ReviewWanted {
    order_id: i64,
}

#[domain_event(version = 1)]
struct ReminderDue {
    order_id: i64,
}

#[domain_event(version = 1)]
struct ReminderFailed {
    order_id: i64,
}

#[aggregate(table = "invoices", events(InvoiceIssued, InvoiceCancelled))]
struct Invoice {
    #[aggregate(id)]
    order_id: i64,
    cents: i64,
    is_cancelled: bool,
    root: AggregateRoot,
}

impl Invoice {
    fn issue(order_id: i64, cents: i64) -> Self {
        let mut invoice = Self {
            order_id,
            cents,
            is_cancelled: false,
            root: AggregateRoot::new(),
        };
        invoice.raise(InvoiceIssued { order_id, cents });
        invoice
    }

    fn cancel(&mut self) {
        if !self.is_cancelled {
            self.is_cancelled = true;
            let order_id = self.order_id;
            self.raise(InvoiceCancelled { order_id });
        }
    }
}

const TABLES: &str = "CREATE TABLE invoices (
    order_id bigint PRIMARY KEY, cents bigint NOT NULL, is_cancelled boolean NOT NULL, version bigint NOT NULL
)";

#[idempotent_handler(consumer = "billing.issue", key = "{event.order_id}")]
async fn issue(event: &OrderPaid, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut invoice = Invoice::issue(event.order_id, event.cents);
    uow.add(&mut invoice).await
}

// ANCHOR: aggregate
#[test]
fn an_invoice_is_cancelled_once() {
    let mut invoice = given(Invoice::issue(7, 900));
    invoice.cancel();
    invoice.cancel();
    assert_eq!(raised(&invoice), [event(InvoiceCancelled { order_id: 7 })]);
}
// ANCHOR_END: aggregate

#[ignore = "needs PostgreSQL"]
// ANCHOR: app
#[sqlx::test]
async fn each_paid_order_gets_an_invoice(pool: PgPool) -> anyhow::Result<()> {
    let app = App::new(outbox(pool).await?).select_consumers(|name| name == "billing.issue");
    let app = TestApp::start(app).await?;

    app.deliver(&paid(1, 900)).await?;
    app.deliver(&paid(2, 1200)).await?;
    app.handle_all().await?;

    let query = sqlx::query_scalar("SELECT cents FROM invoices ORDER BY order_id");
    let cents: Vec<i64> = query.fetch_all(app.outbox().pool()).await?;
    assert_eq!(cents, [900, 1200]);
    assert_eq!(app.published::<InvoiceIssued>()?.len(), 2);
    Ok(())
}

fn paid(order_id: i64, cents: i64) -> Envelope<OrderPaid> {
    envelope(OrderPaid { order_id, cents })
}

async fn outbox(pool: PgPool) -> anyhow::Result<Outbox<Postgres>> {
    sqlx::raw_sql(TABLES).execute(&pool).await?; // not needed if you have `migrations/`
    Ok(Outbox::builder("shop", pool).schema("messaging").build()?)
}
// ANCHOR_END: app

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn duplicates_have_no_effect(pool: PgPool) -> anyhow::Result<()> {
    let app = TestApp::start(shop(pool, &FakeProvider::default()).await?).await?;
    // ANCHOR: duplicates
    let first = paid(1, 900);
    app.deliver(&first).await?;
    app.deliver(&first).await?; // a redelivery, with the same message id
    app.deliver(&paid(1, 900)).await?; // raised again, with a new message id
    app.handle_all().await?;
    assert_eq!(app.published::<InvoiceIssued>()?.len(), 1);
    // ANCHOR_END: duplicates
    Ok(())
}

// ANCHOR: provider
#[async_trait::async_trait]
pub trait MailProvider: Send + Sync {
    async fn send(&self, key: &str, text: String) -> Result<(), CallError>;
}

#[derive(Clone)]
pub struct Mailer(pub Arc<dyn MailProvider>);

#[external_call(name = "mail.invoice", on_unknown = repeat, handler)]
async fn send_invoice(
    event: &InvoiceIssued,
    call: &Call,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let text = format!("You have paid {} cents.", event.cents);
    mailer.0.send(call.key(), text).await
}
// ANCHOR_END: provider

// ANCHOR: fake
#[derive(Clone, Default)]
struct FakeProvider(Arc<Mutex<Record>>); // all clones share one record

#[derive(Default)]
struct Record {
    failures: u32, // the number of first requests that fail
    requests: u32,
    mails: BTreeMap<String, String>, // one for each key
}

#[async_trait::async_trait]
impl MailProvider for FakeProvider {
    async fn send(&self, key: &str, text: String) -> Result<(), CallError> {
        let mut record = self.0.lock().unwrap();
        record.requests += 1;
        if record.requests <= record.failures {
            return Err(CallError::not_sent("connection refused"));
        }
        record.mails.insert(key.to_owned(), text);
        Ok(())
    }
}

impl FakeProvider {
    fn failing(failures: u32) -> Self {
        let provider = Self::default();
        provider.0.lock().unwrap().failures = failures;
        provider
    }

    fn requests(&self) -> u32 {
        self.0.lock().unwrap().requests
    }

    fn mails(&self) -> Vec<String> {
        self.0.lock().unwrap().mails.values().cloned().collect()
    }
}
// ANCHOR_END: fake

#[ignore = "needs PostgreSQL"]
// ANCHOR: call
#[sqlx::test]
async fn the_invoice_is_mailed(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::default();
    let app = TestApp::start(shop(pool, &provider).await?).await?;
    app.deliver(&paid(1, 900)).await?;
    app.handle_all().await?;
    assert_eq!(provider.mails(), ["You have paid 900 cents."]);
    assert_eq!(provider.requests(), 1);
    Ok(())
}

async fn shop(pool: PgPool, provider: &FakeProvider) -> anyhow::Result<App<Postgres>> {
    let mailer = Mailer(Arc::new(provider.clone()));
    Ok(App::new(outbox(pool).await?).state(mailer))
}
// ANCHOR_END: call

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn each_customer_gets_one_mail(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::default();
    let app = TestApp::start(shop(pool, &provider).await?).await?;
    app.deliver(&paid(1, 900)).await?;
    app.deliver(&paid(2, 900)).await?;
    app.handle_all().await?;
    // ANCHOR: own_duplicate
    app.deliver(&app.published::<InvoiceIssued>()?[0]).await?;
    // ANCHOR_END: own_duplicate
    app.handle_all().await?;
    assert_eq!((provider.mails().len(), provider.requests()), (2, 2));
    Ok(())
}

#[ignore = "needs PostgreSQL"]
// ANCHOR: retry
#[sqlx::test]
async fn a_failed_mail_is_retried(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::failing(2);
    let app = TestApp::start(shop(pool, &provider).await?).await?;
    app.deliver(&paid(1, 900)).await?;
    app.handle_all().await?;
    assert_eq!((provider.requests(), provider.mails().len()), (3, 1));
    Ok(())
}
// ANCHOR_END: retry

#[ignore = "needs PostgreSQL"]
// ANCHOR: dead
#[sqlx::test]
async fn a_mail_is_given_up_after_a_day(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::failing(u32::MAX);
    let app = TestApp::start(shop(pool, &provider).await?).await?;
    let dead_letters = app.outbox().dead_letters();
    let dead = ParkedFilter::new().consumer("mail.invoice");

    app.deliver(&paid(1, 900)).await?;
    let error = app.handle_all().await.unwrap_err();
    assert!(error.to_string().contains("connection refused"));
    assert_eq!(dead_letters.count(&dead).await?, 0); // it is still being retried

    app.advance(Duration::from_secs(25 * 3600)).await?;
    assert!(app.handle_all().await.is_err());
    assert_eq!(dead_letters.count(&dead).await?, 1);
    Ok(())
}
// ANCHOR_END: dead

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn a_mail_is_given_up_after_five_attempts(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::failing(u32::MAX);
    let five = RetryPolicy::new().max_attempts(5);
    let options = ConsumerOptions::default().retry_of("mail.invoice", five);
    let app = TestApp::start(shop(pool, &provider).await?.consumer_options(options)).await?;

    app.deliver(&paid(1, 900)).await?;
    assert!(app.handle_all().await.is_err()); // at least three attempts
    assert!(app.handle_all().await.is_err()); // the rest

    assert_eq!(provider.requests(), 5);
    let dead_letters = app.outbox().dead_letters();
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await?, 1);
    Ok(())
}

// ANCHOR: final_failure
#[external_call(
    name = "mail.reminder",
    on_unknown = repeat,
    handler(key = "{event.order_id}", final_failure = reminder_failed)
)]
async fn send_reminder(
    event: &ReminderDue,
    call: &Call,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let text = format!("Please pay order {}.", event.order_id);
    mailer.0.send(call.key(), text).await
}

fn reminder_failed(event: Envelope<ReminderDue>) -> ReminderFailed {
    let order_id = event.order_id;
    ReminderFailed { order_id }
}

#[ignore = "needs PostgreSQL"] // outside of the ANCHOR
#[sqlx::test]
async fn a_reminder_fails_after_three_attempts(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::failing(u32::MAX);
    let three = RetryPolicy::new().max_attempts(3);
    let options = ConsumerOptions::default().retry_of("mail.reminder", three);
    let app = TestApp::start(shop(pool, &provider).await?.consumer_options(options)).await?;

    app.deliver(&envelope(ReminderDue { order_id: 1 })).await?;
    app.handle_all().await?; // three attempts, and the failure event

    assert_eq!(provider.requests(), 3);
    assert_eq!(app.published::<ReminderFailed>()?.len(), 1);
    let dead_letters = app.outbox().dead_letters();
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await?, 0);
    Ok(())
}
// ANCHOR_END: final_failure

// ANCHOR: review
const DAY: Duration = Duration::from_secs(24 * 3600);

#[idempotent_handler(consumer = "reviews.plan", key = "{event.order_id}")]
async fn plan_review(event: &OrderPaid, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let order_id = event.order_id;
    uow.raise_after(ReviewWanted { order_id }, 7 * DAY)
}
// ANCHOR_END: review

#[ignore = "needs PostgreSQL"]
// ANCHOR: time
#[sqlx::test]
async fn a_review_is_requested_after_a_week(pool: PgPool) -> anyhow::Result<()> {
    let app = TestApp::start(shop(pool, &FakeProvider::default()).await?).await?;
    app.deliver(&paid(1, 900)).await?;
    app.handle_all().await?;

    app.advance(6 * DAY).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<ReviewWanted>()?.len(), 0);

    app.advance(DAY).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<ReviewWanted>()?.len(), 1);
    Ok(())
}
// ANCHOR_END: time

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn a_clock_moves_with_the_test(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::default();
    // ANCHOR: clock
    let noon = Date::from_calendar_date(2027, Month::March, 28)?.with_hms(12, 0, 0)?;
    let app = TestApp::start_at(shop(pool, &provider).await?, noon.assume_utc()).await?;
    app.advance(7 * DAY).await?;
    assert_eq!(app.outbox().now().date().to_string(), "2027-04-04");
    // ANCHOR_END: clock
    Ok(())
}

#[ignore = "needs PostgreSQL"]
// ANCHOR: crash
#[sqlx::test]
async fn a_crash_repeats_no_mail(pool: PgPool) -> anyhow::Result<()> {
    let provider = FakeProvider::default();
    let app = TestApp::start(shop(pool, &provider).await?).await?;
    for crash in crashes() {
        let (order_id, cents) = (crash.step().into(), 900); // a new order for each crash
        let issued = envelope(InvoiceIssued { order_id, cents });
        app.deliver_with_crash(&issued, &crash).await?;
        assert_eq!(provider.mails().len(), crash.step() as usize);
    }
    Ok(())
}
// ANCHOR_END: crash

mod slow {
    use super::*;

    #[ignore = "needs PostgreSQL"]
    // ANCHOR: two_steps
    #[sqlx::test]
    async fn an_invoice_is_mailed_and_cancelled(pool: PgPool) -> anyhow::Result<()> {
        TestApp::explore(async || {
            let reset = "DROP SCHEMA IF EXISTS public, messaging CASCADE; CREATE SCHEMA public";
            sqlx::raw_sql(reset).execute(&pool).await?;
            let provider = FakeProvider::default(); // a new one for each run
            let app = TestApp::start(shop(pool.clone(), &provider).await?).await?;

            app.deliver(&paid(1, 900)).await?;
            app.advance(Duration::ZERO).await?; // the next step needs the invoice

            let mut uow = app.outbox().begin(MessageContext::new()).await?;
            uow.update(&1, Invoice::cancel).await?;
            uow.commit().await?;
            app.handle_all().await?;

            app.observe("mails", provider.mails());
            Ok(app)
        })
        .await?;
        Ok(())
    }
    // ANCHOR_END: two_steps
}
