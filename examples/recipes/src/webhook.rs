//! Receives the webhooks of a provider that signs them as Standard Webhooks specifies.

use axum::Router;
use axum::body::Bytes;
use axum::extract::State as WebState;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::post;
use base64::prelude::{BASE64_STANDARD, Engine};
use hmac::{Hmac, KeyInit, Mac};
use outbox_runtime::prelude::*;
use sha2::Sha256;
use sqlx::Postgres;

/// An older request may be a recording. Its key must outlive this time, as it does with the default retention.
const MAX_AGE_SECONDS: u64 = 5 * 60;

/// A webhook with a valid signature. Its handler parses the body, so one that it can't parse waits as a dead letter.
#[domain_event(version = 1, name = "billing.webhook-received", key = "{id}")]
pub struct WebhookReceived {
    /// The same in each of the provider's attempts. Give each provider its own event, because ids can be equal.
    pub id: String,
    /// As it was signed.
    pub body: String,
}

#[derive(Clone)]
struct Endpoint {
    outbox: Outbox<Postgres>,
    mac: Hmac<Sha256>,
}

/// The route `/webhooks/billing`, for bodies of up to 2 MB. `None` if the secret is not `whsec_` and its base64.
pub fn router(outbox: Outbox<Postgres>, secret: &str) -> Option<Router> {
    let key = BASE64_STANDARD
        .decode(secret.trim().strip_prefix("whsec_")?)
        .ok();
    let mac = Hmac::new_from_slice(&key.filter(|key| !key.is_empty())?).ok()?;
    let router = Router::new().route("/webhooks/billing", post(receive));
    Some(router.with_state(Endpoint { outbox, mac }))
}

/// After an error of the database, the status is 5xx, so the provider sends the webhook again.
async fn receive(
    WebState(endpoint): WebState<Endpoint>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<StatusCode> {
    let Some(id) = endpoint.verify(&headers, &body) else {
        // With a wrong secret or clock, this is the only sign that all webhooks are lost.
        tracing::warn!(
            "a webhook was refused: its signature is wrong or missing, or it is too old"
        );
        return Ok(StatusCode::UNAUTHORIZED);
    };
    let Ok(body) = String::from_utf8(body.into()) else {
        return Ok(StatusCode::BAD_REQUEST);
    };
    let mut uow = endpoint
        .outbox
        .begin(MessageContext::new().correlation_id(id))
        .await?;
    uow.raise(WebhookReceived {
        id: id.to_owned(),
        body,
    })?;
    match uow.commit().await {
        Ok(()) | Err(Error::DuplicateEvent { .. }) => Ok(StatusCode::OK),
        Err(error) => Err(error),
    }
}

impl Endpoint {
    /// Returns the webhook's id if the request is recent, and one of its signatures is right.
    fn verify<'h>(&self, headers: &'h HeaderMap, body: &[u8]) -> Option<&'h str> {
        let header = |name| headers.get(name)?.to_str().ok();
        let (id, timestamp) = (header("webhook-id")?, header("webhook-timestamp")?);
        let age = self
            .outbox
            .now()
            .unix_timestamp()
            .abs_diff(timestamp.parse().ok()?);
        let mac = self
            .mac
            .clone()
            .chain_update(format!("{id}.{timestamp}."))
            .chain_update(body);
        // While a secret is rotated, there are several. `verify_slice` compares in constant time.
        let is_signed = header("webhook-signature")?
            .split(' ')
            .filter_map(|one| BASE64_STANDARD.decode(one.strip_prefix("v1,")?).ok())
            .any(|signature| mac.clone().verify_slice(&signature).is_ok());
        (is_signed && age <= MAX_AGE_SECONDS).then_some(id)
    }
}
