//! The listings of the page on mails.

use std::sync::{Arc, Mutex};

use book_listings::postgres;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::{PgPool, Postgres};

use crate::TestResult;

// ANCHOR: mail
#[domain_event(version = 1, name = "shop.order-paid")]
pub struct OrderPaid {
    pub order_id: i64,
    pub customer_id: i64,
}

#[external_call(name = "mail.receipt", on_unknown = repeat, handler)]
async fn send_receipt(
    event: &OrderPaid,
    State(pool): State<PgPool>,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let to = address(&pool, event.customer_id).await?;
    let text = format!("Order {} is paid.", event.order_id);
    mailer.send(&to, &text).await.map_err(call_error)
}

// ANCHOR: address
async fn address(pool: &PgPool, customer_id: i64) -> Result<String, CallError> {
    let query = sqlx::query_scalar("SELECT email FROM customers WHERE id = $1");
    let found = query.bind(customer_id).fetch_optional(pool).await;
    let found = found.map_err(CallError::not_sent)?;
    found.ok_or_else(|| CallError::permanent("the customer does not exist"))
}
// ANCHOR_END: address
// ANCHOR_END: mail

// ANCHOR: errors
fn call_error(error: MailError) -> CallError {
    match error {
        MailError::ConnectionRefused | MailError::WrongPassword => CallError::not_sent(error),
        MailError::AddressRejected => CallError::permanent(error),
        _ => CallError::unknown(error),
    }
}
// ANCHOR_END: errors

#[domain_event(version = 1)]
struct ReminderDue {
    customer_id: i64,
}

// ANCHOR: concurrency
#[external_call(name = "mail.reminder", on_unknown = repeat, concurrency = 4, handler)]
async fn send_reminder(
    event: &ReminderDue,
    State(pool): State<PgPool>,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let to = address(&pool, event.customer_id).await?;
    mailer.send(&to, "Please pay.").await.map_err(call_error)
}
// ANCHOR_END: concurrency

#[domain_event(version = 1)]
struct NewsletterDue {
    issue: i64,
    customer_id: i64,
}

// ANCHOR: rate
#[external_call(
    name = "mail.newsletter",
    on_unknown = repeat,
    rate_limit = "10/s",
    handler(key = "{event.issue}:{event.customer_id}")
)]
async fn send_newsletter(
    event: &NewsletterDue,
    State(pool): State<PgPool>,
    State(mailer): State<Mailer>,
) -> Result<(), CallError> {
    let to = address(&pool, event.customer_id).await?;
    let text = format!("Issue {} is out.", event.issue);
    mailer.send(&to, &text).await.map_err(call_error)
}
// ANCHOR_END: rate

#[derive(Debug, thiserror::Error)]
enum MailError {
    #[error("the connection was refused")]
    ConnectionRefused,
    #[error("the password is wrong")]
    WrongPassword,
    #[error("the address was rejected")]
    AddressRejected,
    #[error("the server did not reply")]
    NoReply,
}

/// Stands for a mail server. The address decides how it fails.
#[derive(Clone, Default)]
pub struct Mailer(Arc<Mutex<Vec<String>>>);

impl Mailer {
    async fn send(&self, to: &str, text: &str) -> Result<(), MailError> {
        match to {
            "down@example.com" => return Err(MailError::ConnectionRefused),
            "locked@example.com" => return Err(MailError::WrongPassword),
            "invalid" => return Err(MailError::AddressRejected),
            _ => self.0.lock().unwrap().push(format!("{to}: {text}")),
        }
        match to {
            "silent@example.com" => Err(MailError::NoReply),
            _ => Ok(()),
        }
    }

    /// The mails that have arrived, sorted.
    pub fn mails(&self) -> Vec<String> {
        let mut mails = self.0.lock().unwrap().clone();
        mails.sort();
        mails
    }
}

pub async fn customers() -> PgPool {
    let table = "CREATE TABLE customers (id BIGINT PRIMARY KEY, email TEXT NOT NULL);
        INSERT INTO customers VALUES (1, 'ada@example.com'), (2, 'bob@example.com'),
            (3, 'silent@example.com'), (4, 'invalid')";
    postgres("mails", table).await
}

pub fn paid(order_id: i64, customer_id: i64) -> Envelope<OrderPaid> {
    envelope(OrderPaid {
        order_id,
        customer_id,
    })
}

async fn start(mailer: &Mailer) -> TestResult<TestApp<Postgres>> {
    let pool = customers().await;
    let app = App::new(Outbox::new("shop", pool.clone()));
    let app = app.state(pool).state(mailer.clone());
    Ok(TestApp::start(app.select_consumers(|name| name.starts_with("mail."))).await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_event_sends_one_mail() -> TestResult {
    let mailer = Mailer::default();
    let app = start(&mailer).await?;
    let first = paid(7, 1);
    for event in [&first, &first, &paid(8, 2)] {
        app.deliver(event).await?;
    }
    for customer_id in [1, 1, 2] {
        app.deliver(&envelope(ReminderDue { customer_id })).await?;
    }
    app.handle_all().await?;
    let expected = [
        "ada@example.com: Order 7 is paid.",
        "ada@example.com: Please pay.",
        "ada@example.com: Please pay.",
        "bob@example.com: Order 8 is paid.",
        "bob@example.com: Please pay.",
    ];
    assert_eq!(mailer.mails(), expected);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_customer_gets_each_issue_once() -> TestResult {
    let mailer = Mailer::default();
    let app = start(&mailer).await?;
    for (issue, customer_id) in [(1, 1), (1, 2), (1, 1), (2, 1)] {
        let due = envelope(NewsletterDue { issue, customer_id });
        app.deliver(&due).await?;
    }
    app.handle_all().await?;
    let expected = [
        "ada@example.com: Issue 1 is out.",
        "ada@example.com: Issue 2 is out.",
        "bob@example.com: Issue 1 is out.",
    ];
    assert_eq!(mailer.mails(), expected);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_bad_address_makes_a_dead_letter() -> TestResult {
    for (customer_id, reason) in [(4, "address was rejected"), (9, "does not exist")] {
        let mailer = Mailer::default();
        let app = start(&mailer).await?;
        app.deliver(&paid(7, customer_id)).await?;
        let error = app.handle_all().await.unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
        assert_eq!(crate::retries::dead(app.outbox()).await?, [1]);
        assert!(mailer.mails().is_empty());
    }
    Ok(())
}

#[tokio::test]
async fn a_failure_before_the_mail_is_not_sent() {
    for to in ["down@example.com", "locked@example.com"] {
        let sent = Mailer::default().send(to, "").await.map_err(call_error);
        assert!(matches!(sent, Err(CallError::NotSent(_))), "{sent:?}");
    }
}
