//! Listings of the guide on webhooks.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::http::{HeaderMap, StatusCode, Uri};
use base64::prelude::{BASE64_STANDARD, Engine};
use hmac::{Hmac, KeyInit, Mac};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use reqwest::redirect::Policy;
use serde_json::json;
use sha2::Sha256;
use sqlx::{Sqlite, SqlitePool};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::net::TcpListener;

use crate::{BoxError, TestResult, outbox};

pub const TABLES: &str = "CREATE TABLE endpoints (
    id INTEGER PRIMARY KEY, url TEXT NOT NULL, secret BLOB NOT NULL, is_active BOOLEAN NOT NULL DEFAULT true)";

#[domain_event(version = 1)]
pub struct InvoicePaid {
    pub invoice_id: i64,
}

// ANCHOR: fan_out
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
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), BoxError> {
    let body = json!({
        "type": "invoice.paid",
        "timestamp": event.metadata.occurred_at.format(&Rfc3339)?,
        "data": { "id": event.invoice_id },
    });
    let active = sqlx::query_scalar("SELECT id FROM endpoints WHERE is_active");
    for endpoint_id in active.fetch_all(uow.connection().await?).await? {
        uow.raise(WebhookDue {
            id: event.metadata.message_id.to_string(),
            endpoint_id,
            body: body.to_string(),
            failures: 0,
        })?;
    }
    Ok(())
}
// ANCHOR_END: fan_out

// ANCHOR: sign
fn sign(secret: &[u8], id: &str, timestamp: i64, body: &str) -> String {
    let mut mac = Hmac::<Sha256>::new_from_slice(secret).expect("HMAC takes any key length");
    mac.update(format!("{id}.{timestamp}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()))
}
// ANCHOR_END: sign

#[derive(Clone)]
struct Sender {
    pool: SqlitePool,
    http: reqwest::Client,
}

// ANCHOR: send
#[derive(serde::Serialize, serde::Deserialize)]
enum Outcome {
    Delivered,
    Disabled,
    Gone,
    Failed,
}

#[external_call(name = "webhooks.send", on_unknown = repeat, timeout = "20s")]
async fn send(event: &WebhookDue, _: &Call, sender: State<Sender>) -> Result<Outcome, CallError> {
    let sql = "SELECT url, secret FROM endpoints WHERE id = $1 AND is_active";
    let query = sqlx::query_as::<_, (String, Vec<u8>)>(sql).bind(event.endpoint_id);
    let endpoint = query.fetch_optional(&sender.pool).await;
    let Some((url, secret)) = endpoint.map_err(CallError::not_sent)? else {
        return Ok(Outcome::Disabled);
    };
    let now = OffsetDateTime::now_utc().unix_timestamp();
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
        _ => Outcome::Failed,
    })
}
// ANCHOR_END: send

// ANCHOR: retry
const BACKOFF_MINUTES: [u64; 4] = [5, 60, 360, 1440];

#[idempotent_handler(consumer = "webhooks.send", key = "{message_id}", after = send)]
async fn sent(
    event: Envelope<WebhookDue>,
    uow: &mut UnitOfWork<'_, Sqlite>,
    Answer(outcome): Answer<Outcome>,
) -> Result<(), BoxError> {
    let mut webhook = event.event;
    match (outcome, BACKOFF_MINUTES.get(webhook.failures)) {
        (Outcome::Delivered | Outcome::Disabled, _) => {}
        (Outcome::Failed, Some(minutes)) => {
            webhook.failures += 1;
            uow.raise_after(webhook, Duration::from_secs(60 * minutes))?;
        }
        (Outcome::Gone, _) | (Outcome::Failed, None) => {
            let sql = "UPDATE endpoints SET is_active = false WHERE id = $1";
            let query = sqlx::query(sql).bind(webhook.endpoint_id);
            query.execute(uow.connection().await?).await?;
        }
    }
    Ok(())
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
        let mut requests = requests.lock().unwrap();
        let is_retry = requests.iter().any(|(path, ..)| path == uri.path());
        requests.push((uri.path().to_owned(), headers, body));
        match uri.path() {
            "/healthy" => StatusCode::NO_CONTENT,
            "/flaky" if is_retry => StatusCode::OK,
            "/gone" => StatusCode::GONE,
            _ => StatusCode::INTERNAL_SERVER_ERROR,
        }
    };
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(receive)).into_future());
    Ok(url)
}

#[tokio::test]
async fn each_endpoint_gets_signed_requests_until_it_answers() -> TestResult {
    let (outbox, requests) = (outbox().await?, Requests::default());
    let (pool, receiver) = (outbox.pool(), start_receiver(requests.clone()).await?);
    let paths = ["/healthy", "/flaky", "/gone", "/broken"];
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
    let attempts = || {
        let requests = requests.lock().unwrap();
        paths.map(|path| requests.iter().filter(|(to, ..)| to == path).count())
    };

    let paid = envelope(InvoicePaid { invoice_id: 7 });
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
    assert_eq!(active.fetch_all(pool).await?, [1, 2]);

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
