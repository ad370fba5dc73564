//! Sends the requests of external calls with reqwest, and classifies their results.
//!
//! A refused connection or a status 429 shows only that the last request has had no effect. Neither an error nor a
//! response of reqwest says whether another request came before it. So only the results of a [`CallClient`] are classified.

use std::cell::Cell;
use std::ops::Deref;
use std::time::{Duration, SystemTime};

use reqwest::header::RETRY_AFTER;
use reqwest::redirect::Policy;
use reqwest::{Body, Client, ClientBuilder, RequestBuilder, Response, StatusCode};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc2822;

use crate::clock::Clock;
use crate::handler::CallError;

tokio::task_local! {
    /// The number of requests of the running call that may have had an effect.
    static EFFECTS: Cell<i32>;
}

/// Runs the function of a call.
pub(super) fn counting_effects<F: Future>(function: F) -> impl Future<Output = F::Output> {
    EFFECTS.scope(Cell::new(0), function)
}

/// Returns the earlier number. Outside of a call, it is always 0.
fn add_effects(change: i32) -> i32 {
    let earlier = EFFECTS.try_with(|count| count.replace(count.get() + change));
    earlier.unwrap_or(0)
}

/// An HTTP client for [external calls](macro@crate::external_call), which knows whether a failed request was sent.
///
/// It dereferences to the [`Client`] of reqwest, which builds the requests. It follows no redirect, because the provider
/// may have charged the customer before it redirects to a server that is down.
///
/// ```
/// use outbox_runtime::{CallClient, CallError};
///
/// async fn charge(client: &CallClient, key: &str) -> Result<String, CallError> {
///     let request = client.post("https://bank.example/charges").header("idempotency-key", key);
///     let response = CallError::check_status(client.send(request).await?)?;
///     response.text().await.map_err(CallError::unknown)
/// }
///
/// let client = CallClient::new(reqwest::Client::builder())?; // a state of the app
/// # Ok::<(), reqwest::Error>(())
/// ```
///
/// An error of reqwest does not convert with `?`:
///
/// ```compile_fail,E0277
/// async fn charge(request: reqwest::RequestBuilder) -> Result<(), outbox_runtime::CallError> {
///     request.send().await?;
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone)]
pub struct CallClient(Client);

impl CallClient {
    /// Builds the client, with redirects turned off.
    ///
    /// # Errors
    /// Those of [`ClientBuilder::build`].
    pub fn new(builder: ClientBuilder) -> reqwest::Result<Self> {
        builder.redirect(Policy::none()).build().map(Self)
    }

    /// Sends a request, and returns its response with any status. Pass that to [`CallError::check_status`].
    ///
    /// # Errors
    /// [`not_sent`](CallError::not_sent) if connecting fails, [`permanent`](CallError::permanent) for an invalid URL or
    /// header, and otherwise [`unknown`](CallError::unknown).
    ///
    /// Each error is `unknown` after another request of the same attempt that may have had an effect, such as an accepted
    /// `POST`, because a retry would send that one again. Requests in a task that you spawn are not counted.
    ///
    /// # Cancel safety
    /// Not cancel safe: the request may have had its effect.
    pub async fn send(&self, request: RequestBuilder) -> Result<CallResponse, CallError> {
        let request = request.build();
        let own = i32::from(request.as_ref().is_ok_and(|one| !one.method().is_safe()));
        add_effects(own);
        let result = async { self.0.execute(request?).await }.await;
        let has_failed = match &result {
            Ok(response) => is_refusal(response.status()),
            Err(error) => error.is_connect() || error.is_builder(),
        };
        let follows_effect = add_effects(if has_failed { -own } else { 0 }) > own;
        match result {
            Ok(response) => Ok(CallResponse {
                response,
                follows_effect,
            }),
            Err(error) if follows_effect || !has_failed => Err(CallError::unknown(error)),
            Err(error) if error.is_builder() => Err(CallError::permanent(error)),
            Err(error) => Err(CallError::not_sent(error)),
        }
    }
}

impl Deref for CallClient {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.0
    }
}

/// A response of a [`CallClient`], which has an example. It dereferences to the [`Response`] of reqwest.
#[derive(Debug)]
pub struct CallResponse {
    response: Response,
    /// Whether another request of the call may have had an effect.
    follows_effect: bool,
}

impl CallResponse {
    /// Returns the response with any status, for example to read why a card was declined.
    pub fn into_inner(self) -> Response {
        self.response
    }
}

impl Deref for CallResponse {
    type Target = Response;

    fn deref(&self) -> &Response {
        &self.response
    }
}

/// For a test, or for the response of another client that follows no redirects.
impl<T: Into<Body>> From<http::Response<T>> for CallResponse {
    fn from(response: http::Response<T>) -> Self {
        Self {
            response: response.into(),
            follows_effect: false,
        }
    }
}

/// Whether the request has had no effect. With 409, a request with the same idempotency key may be running. 499 is a
/// cancelled one.
fn is_refusal(status: StatusCode) -> bool {
    status.is_client_error() && !matches!(status.as_u16(), 409 | 499)
}

impl CallError {
    /// Returns the response of a [`CallClient`] if its status is 2xx.
    ///
    /// # Errors
    /// | status | error |
    /// |---|---|
    /// | 401, 403, 407, 408, 421, 423, 425, 429 | [`not_sent`](Self::not_sent), because new credentials or time can help |
    /// | other 4xx, except 409 and 499 | [`permanent`](Self::permanent); with `Retry-After`, `not_sent` |
    /// | any other, also a redirect | [`unknown`](Self::unknown) |
    ///
    /// After another request that may have had an effect, each error is `unknown`, as in [`CallClient::send`].
    ///
    /// The retry waits for the response's `Retry-After`, in seconds or as a date. The error has no URL and no body.
    pub fn check_status(response: CallResponse) -> Result<Response, Self> {
        let status = response.status();
        if status.is_success() {
            return Ok(response.into_inner());
        }
        let header = response.headers().get(RETRY_AFTER);
        let delay =
            header.and_then(|value| parse_delay(value.to_str().ok()?, Clock::system().now()));
        let reason = format!("status {status}");
        let error = match status.as_u16() {
            _ if response.follows_effect || !is_refusal(status) => Self::unknown(reason),
            401 | 403 | 407 | 408 | 421 | 423 | 425 | 429 => Self::not_sent(reason),
            _ if delay.is_some() => Self::not_sent(reason),
            _ => Self::permanent(reason),
        };
        Err(delay.into_iter().fold(error, Self::retry_after))
    }
}

/// Parses the value of `Retry-After`. Some providers send fractions of seconds, or a date with an offset such as `+0000`.
fn parse_delay(text: &str, now: SystemTime) -> Option<Duration> {
    let text = text.trim();
    if let Ok(seconds) = text.parse() {
        return Duration::try_from_secs_f64(seconds).ok();
    }
    let with_offset = || {
        OffsetDateTime::parse(text, &Rfc2822)
            .ok()
            .map(SystemTime::from)
    };
    let time = httpdate::parse_http_date(text).ok().or_else(with_offset)?;
    Some(time.duration_since(now).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delay_is_a_number_or_a_date() {
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(60);
        let millis = |text| parse_delay(text, now).map(|delay| delay.as_millis());
        assert_eq!([" 120", "0.5"].map(millis), [Some(120_000), Some(500)]);
        assert_eq!(millis("Thu, 01 Jan 1970 00:01:30 GMT"), Some(30_000));
        assert_eq!(millis("Thu, 01 Jan 1970 00:00:30 GMT"), Some(0));
        assert_eq!(["", "-1", "NaN", "1e99", "soon"].map(millis), [None; 5]);
    }
}
