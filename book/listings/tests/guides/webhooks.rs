//! Listings of the guide on webhooks.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::http::{HeaderMap, StatusCode, Uri};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use reqwest::redirect::Policy;
use serde_json::json;
use sqlx::{PgPool, Postgres};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::net::TcpListener;

use crate::{TestResult, outbox};

pub const TABLES: &str = "CREATE TABLE endpoints (
    id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, url TEXT NOT NULL, secret BYTEA NOT NULL,
    customer_id BIGINT NOT NULL DEFAULT 1, is_active BOOLEAN NOT NULL DEFAULT true,
    sequence BIGINT NOT NULL DEFAULT 0, paused_until BIGINT NOT NULL DEFAULT 0)";

// ANCHOR: fan_out
#[domain_event(version = 1)]
pub struct InvoicePaid {
    pub invoice_id: i64,
    pub customer_id: i64,
}

#[domain_event(version = 1)]
pub struct WebhookDue {
    id: String, // the same in each attempt
    endpoint_id: i64,
    body: String,
    failures: usize,
}

#[idempotent_handler(consumer = "webhooks.fan-out", key = "{message_id}")]
async fn fan_out(
    event: Envelope<InvoicePaid>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> anyhow::Result<()> {
    let body = json!({
        "type": "invoice.paid",
        "timestamp": event.metadata.occurred_at.format(&Rfc3339)?,
        "data": { "id": event.invoice_id },
    });
    let sql = "SELECT id FROM endpoints WHERE customer_id = $1 AND is_active ORDER BY id";
    let active = sqlx::query_scalar(sql).bind(event.customer_id);
    for endpoint_id in active.fetch_all(uow.connection().await?).await? {
        let webhook = WebhookDue {
            id: event.metadata.message_id.to_string(),
            endpoint_id,
            body: body.to_string(),
            failures: 0,
        };
        enqueue(uow, webhook).await?;
    }
    Ok(())
}

/// The events of one endpoint are handled one after another.
async fn enqueue(uow: &mut UnitOfWork<'_, Postgres>, webhook: WebhookDue) -> Result<()> {
    let sql = "UPDATE endpoints SET sequence = sequence + 1 WHERE id = $1 RETURNING sequence";
    let next = sqlx::query_scalar(sql).bind(webhook.endpoint_id);
    match next.fetch_optional(uow.connection().await?).await? {
        Some(sequence) => uow.raise_for("Endpoint", webhook.endpoint_id, sequence, webhook),
        None => Ok(()), // the endpoint was deleted
    }
}
// ANCHOR_END: fan_out

// ANCHOR: sign
use base64::prelude::{BASE64_STANDARD, Engine};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

fn sign(secret: &[u8], id: &str, timestamp: i64, body: &str) -> String {
    let mut mac = Hmac::<Sha256>::new_from_slice(secret).expect("HMAC takes any key length");
    mac.update(format!("{id}.{timestamp}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()))
}
// ANCHOR_END: sign

#[derive(Clone)]
struct Sender {
    pool: PgPool,
    http: reqwest::Client,
}

// ANCHOR: send
#[derive(serde::Serialize, serde::Deserialize)]
enum Outcome {
    Delivered,
    Disabled,
    Gone,
    Failed,
    TimedOut,
}

#[external_call(name = "webhooks.send", on_unknown = repeat, timeout = "20s", concurrency = 200)]
async fn send(event: &WebhookDue, sender: State<Sender>) -> Result<Outcome, CallError> {
    let sql = "SELECT url, secret, paused_until FROM endpoints WHERE id = $1 AND is_active";
    let query = sqlx::query_as::<_, (String, Vec<u8>, i64)>(sql).bind(event.endpoint_id);
    let endpoint = query.fetch_optional(&sender.pool).await;
    let Some((url, secret, paused_until)) = endpoint.map_err(CallError::not_sent)? else {
        return Ok(Outcome::Disabled);
    };
    let now = OffsetDateTime::now_utc().unix_timestamp();
    if now < paused_until {
        return Ok(Outcome::Failed);
    }
    let signature = sign(&secret, &event.id, now, &event.body);
    let request = sender.http.post(url);
    let request = request
        .timeout(Duration::from_secs(15)) // less than the call's timeout
        .header("content-type", "application/json")
        .header("webhook-id", &event.id)
        .header("webhook-timestamp", now)
        .header("webhook-signature", signature)
        .body(event.body.clone());
    let status = request.send().await.map(|answer| answer.status().as_u16());
    Ok(match status {
        Ok(200..=299) => Outcome::Delivered,
        Ok(410) => Outcome::Gone,
        Err(error) if error.is_timeout() => Outcome::TimedOut,
        _ => Outcome::Failed,
    })
}
// ANCHOR_END: send

// ANCHOR: retry
const BACKOFF_MINUTES: [u64; 4] = [5, 60, 360, 1440];

#[idempotent_handler(consumer = "webhooks.send", key = "{message_id}", after = send)]
async fn sent(
    event: Envelope<WebhookDue>,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(outcome): Answer<Outcome>,
) -> Result<()> {
    let mut webhook = event.event;
    if matches!(outcome, Outcome::TimedOut) {
        let query = sqlx::query("UPDATE endpoints SET paused_until = $1 + 60 WHERE id = $2");
        let query = query
            .bind(uow.now().unix_timestamp())
            .bind(webhook.endpoint_id);
        query.execute(uow.connection().await?).await?;
    }
    match (outcome, BACKOFF_MINUTES.get(webhook.failures)) {
        (Outcome::Delivered | Outcome::Disabled, _) => {}
        (Outcome::Failed | Outcome::TimedOut, Some(minutes)) => {
            webhook.failures += 1;
            uow.raise_after(RetryDue { webhook }, Duration::from_secs(60 * minutes))?;
        }
        (Outcome::Gone, _) | (_, None) => {
            let sql = "UPDATE endpoints SET is_active = false WHERE id = $1";
            let query = sqlx::query(sql).bind(webhook.endpoint_id);
            query.execute(uow.connection().await?).await?;
        }
    }
    Ok(())
}

#[domain_event(version = 1)]
pub struct RetryDue {
    webhook: WebhookDue,
}

#[idempotent_handler(consumer = "webhooks.retry", key = "{message_id}")]
async fn send_again(event: Envelope<RetryDue>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    enqueue(uow, event.event.webhook).await
}
// ANCHOR_END: retry

/// The example of the Standard Webhooks libraries.
#[test]
fn the_signature_follows_the_standard() -> TestResult {
    let secret = BASE64_STANDARD.decode("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")?;
    let (id, body) = ("msg_p5jXN8AQM9LWM0D4loKWxJek", r#"{"test": 2432232314}"#);
    let expected = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
    assert_eq!(sign(&secret, id, 1_614_265_330, body), expected);
    Ok(())
}

/// The path, the headers and the body of each request.
type Requests = Arc<Mutex<Vec<(String, HeaderMap, String)>>>;

/// Starts a receiver on localhost. Each path has its own behaviour.
async fn start_receiver(requests: Requests) -> TestResult<String> {
    let receive = move |uri: Uri, headers: HeaderMap, body: String| async move {
        let is_retry = requests
            .lock()
            .unwrap()
            .iter()
            .any(|(path, ..)| path == uri.path());
        requests
            .lock()
            .unwrap()
            .push((uri.path().to_owned(), headers, body));
        match uri.path() {
            "/healthy" => StatusCode::NO_CONTENT,
            "/flaky" if is_retry => StatusCode::OK,
            "/hanging" => std::future::pending().await,
            "/gone" => StatusCode::GONE,
            _ => StatusCode::INTERNAL_SERVER_ERROR,
        }
    };
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(receive)).into_future());
    Ok(url)
}

fn paid(customer_id: i64, invoice_id: i64) -> Envelope<InvoicePaid> {
    envelope(InvoicePaid {
        invoice_id,
        customer_id,
    })
}

async fn start(paths: &[&str]) -> TestResult<(TestApp<Postgres>, PgPool, Requests)> {
    let (outbox, requests) = (outbox().await?, Requests::default());
    let (pool, receiver) = (outbox.pool(), start_receiver(requests.clone()).await?);
    for path in paths {
        let insert = sqlx::query("INSERT INTO endpoints (url, secret) VALUES ($1, $2)");
        let insert = insert.bind(format!("{receiver}{path}"));
        insert.bind(path.as_bytes()).execute(pool).await?;
    }
    let http = reqwest::Client::builder().redirect(Policy::none());
    let app = App::new(outbox.clone()).state(Sender {
        pool: pool.clone(),
        http: http.no_proxy().build()?,
    });
    let app = TestApp::start(app.select_consumers(|name| name.starts_with("webhooks."))).await?;
    Ok((app, pool.clone(), requests))
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_hanging_endpoint_gets_one_request_and_blocks_no_other() -> TestResult {
    let (app, pool, requests) = start(&["/hanging", "/healthy"]).await?;
    for invoice_id in 0..20 {
        app.deliver(&paid(1, invoice_id)).await?;
    }
    let retries = || sqlx::query_scalar::<_, i64>("SELECT count(*) FROM outbox_scheduled");
    let count = |path| {
        requests
            .lock()
            .unwrap()
            .iter()
            .filter(|(to, ..)| to == path)
            .count()
    };
    outbox_test_support::eventually!(
        count("/healthy") == 20 && retries().fetch_one(&pool).await? == 20
    );
    assert_eq!(count("/hanging"), 1);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_endpoint_gets_signed_requests_until_it_answers() -> TestResult {
    let paths = ["/healthy", "/flaky", "/gone", "/broken"];
    let (app, pool, requests) = start(&paths).await?;
    let attempts = || {
        let requests = requests.lock().unwrap();
        paths.map(|path| requests.iter().filter(|(to, ..)| to == path).count())
    };

    let paid = paid(1, 7);
    app.deliver(&paid).await?;
    app.deliver(&paid).await?;
    app.handle_all().await?;
    assert_eq!(attempts(), [1, 1, 1, 1]);
    for minutes in BACKOFF_MINUTES {
        app.advance(Duration::from_secs(60 * minutes)).await?;
        app.handle_all().await?;
    }
    assert_eq!(attempts(), [1, 2, 1, 5]);
    let active =
        sqlx::query_scalar::<_, i64>("SELECT id FROM endpoints WHERE is_active ORDER BY 1");
    assert_eq!(active.fetch_all(&pool).await?, [1, 2]);

    let id = paid.metadata.message_id.to_string();
    for (path, headers, body) in requests.lock().unwrap().iter() {
        let timestamp = headers["webhook-timestamp"].to_str()?.parse()?;
        let signature = sign(path.as_bytes(), &id, timestamp, body);
        assert_eq!(headers["webhook-id"], id);
        assert_eq!(headers["webhook-signature"], signature);
        let body: serde_json::Value = serde_json::from_str(body)?;
        assert_eq!(body["data"]["id"], 7);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_customer_gets_only_their_own_invoices() -> TestResult {
    let (app, pool, requests) = start(&["/healthy", "/flaky"]).await?;
    sqlx::query("UPDATE endpoints SET customer_id = id")
        .execute(&pool)
        .await?;
    for (customer, invoice) in [(1, 7), (2, 8)] {
        app.deliver(&paid(customer, invoice)).await?;
        app.handle_all().await?;
    }
    let mut sent = Vec::new();
    for (path, _, body) in requests.lock().unwrap().iter() {
        let body: serde_json::Value = serde_json::from_str(body)?;
        sent.push(format!("{path} {}", body["data"]["id"]));
    }
    assert_eq!(sent, ["/healthy 7", "/flaky 8"]);
    Ok(())
}
