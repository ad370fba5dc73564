//! Classifies the errors and responses of reqwest.

use std::sync::Once;
use std::time::{Duration, SystemTime};

use reqwest::header::RETRY_AFTER;
use reqwest::{Response, StatusCode};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc2822;

use crate::clock::Clock;
use crate::handler::CallError;

/// A connect error is [`NotSent`](CallError::NotSent), all others are [`Unknown`](CallError::Unknown). The URL is
/// removed, because it can contain a secret.
///
/// Turn the client's redirects off: after a redirect, a connect error follows a request that was sent.
impl From<reqwest::Error> for CallError {
    fn from(error: reqwest::Error) -> Self {
        static WARNED: Once = Once::new();
        if let Some(status) = error.status().filter(StatusCode::is_client_error) {
            WARNED.call_once(|| tracing::warn!("with `error_for_status`, a request with status {status} has an unknown result, and may be sent again; use `CallError::check_status`"));
        }
        match error.is_connect() {
            true => Self::not_sent(error.without_url()),
            false => Self::unknown(error.without_url()),
        }
    }
}

impl CallError {
    /// Returns a response of reqwest if its status is 2xx. Use it instead of `error_for_status`.
    ///
    /// # Errors
    /// | status | error |
    /// |---|---|
    /// | 401, 403, 407, 408, 421, 423, 425, 429 | [`not_sent`](Self::not_sent), because new credentials or time can help |
    /// | other 4xx, except 409 and 499 | [`permanent`](Self::permanent); with `Retry-After`, `not_sent` |
    /// | any other | [`unknown`](Self::unknown) |
    ///
    /// The retry waits for the response's `Retry-After`, in seconds or as a date. The error has no URL and no body.
    pub fn check_status(response: Response) -> Result<Response, Self> {
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let header = response.headers().get(RETRY_AFTER);
        let delay =
            header.and_then(|value| parse_delay(value.to_str().ok()?, Clock::system().now()));
        let reason = format!("status {status}");
        let error = match status.as_u16() {
            401 | 403 | 407 | 408 | 421 | 423 | 425 | 429 => Self::not_sent(reason),
            // With 409, a request with the same idempotency key may be running. 499 is a cancelled one.
            ..=399 | 409 | 499.. => Self::unknown(reason),
            _ if delay.is_some() => Self::not_sent(reason),
            _ => Self::permanent(reason),
        };
        Err(delay.into_iter().fold(error, Self::retry_after))
    }
}

/// Parses the value of `Retry-After`. Some providers send fractions of seconds.
fn parse_delay(text: &str, now: SystemTime) -> Option<Duration> {
    if let Ok(seconds) = text.trim().parse() {
        return Duration::try_from_secs_f64(seconds).ok();
    }
    let time = OffsetDateTime::parse(text.trim(), &Rfc2822).ok()?;
    Some((time - now).try_into().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[tokio::test]
    async fn only_a_connect_error_is_not_sent() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/?token=secret", listener.local_addr().unwrap());
        let server = std::thread::spawn(move || drop(listener.accept()));
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        let closed = CallError::from(client.post(&url).send().await.unwrap_err());
        assert!(matches!(closed, CallError::Unknown(_)), "{closed:?}");
        server.join().unwrap();
        let refused = CallError::from(client.post(&url).send().await.unwrap_err());
        assert!(matches!(refused, CallError::NotSent(_)), "{refused:?}");
        assert!(!format!("{closed:?} {refused:?}").contains("secret"));
    }

    #[test]
    fn a_delay_is_a_number_or_a_date() {
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(60);
        let millis = |text| parse_delay(text, now).map(|delay| delay.as_millis());
        assert_eq!([" 120", "0.5"].map(millis), [Some(120_000), Some(500)]);
        assert_eq!(millis("Thu, 01 Jan 1970 00:01:30 GMT"), Some(30_000));
        assert_eq!(millis("Thu, 01 Jan 1970 00:00:30 GMT"), Some(0));
        assert_eq!(["", "-1", "NaN", "1e99", "soon"].map(millis), [None; 5]);
    }

    #[cfg(feature = "axum")]
    #[test]
    fn the_status_decides_whether_and_when_a_request_is_retried() {
        for (status, header, expected, seconds) in [
            (422, "", "Permanent", 0),
            (401, "", "NotSent", 0),
            (429, "30", "NotSent", 30),
            (413, "5", "NotSent", 5),
            (409, "", "Unknown", 0),
            (302, "", "Unknown", 0),
            (503, "99999999999", "Unknown", 86_400),
        ] {
            let response = axum::http::Response::builder()
                .status(status)
                .header(RETRY_AFTER, header);
            let checked = CallError::check_status(response.body("").unwrap().into());
            let (error, delay) = checked.unwrap_err().split_delay();
            assert!(format!("{error:?}").starts_with(expected), "{error:?}");
            assert_eq!(delay.as_secs(), seconds, "{status}");
        }
        assert!(CallError::check_status(axum::http::Response::new("").into()).is_ok());
    }
}
