//! OAuth tokens for the SASL mechanism `OAUTHBEARER`.

use std::path::PathBuf;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};
use std::{fmt, fs};

use futures_util::future::BoxFuture;
use rdkafka::client::OAuthToken;
use tokio::runtime::Handle;

use crate::broker::BoxError;
use crate::clock::Clock;
use crate::lock::lock;

/// How long a callback may take. It blocks the thread that polls a client.
const CALLBACK_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the content of a token file is used.
const FILE_LIFETIME: Duration = Duration::from_secs(60);
/// A token that is valid for longer is replaced after this time.
const MAX_LIFETIME: Duration = Duration::from_hours(24);

/// An OAuth token for [`KafkaBroker::oauth_token`](super::KafkaBroker::oauth_token), which has an example.
#[derive(Clone)]
pub struct KafkaToken {
    value: String,
    expires_at: SystemTime,
}

impl KafkaToken {
    /// Creates a token that is valid until `expires_at`.
    pub fn new(value: impl Into<String>, expires_at: SystemTime) -> Self {
        Self {
            value: value.into(),
            expires_at,
        }
    }
}

/// Does not show the value.
impl fmt::Debug for KafkaToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("KafkaToken")
            .field("expires_at", &self.expires_at)
            .finish_non_exhaustive()
    }
}

type Callback = dyn Fn() -> BoxFuture<'static, Result<KafkaToken, BoxError>> + Send + Sync;

/// Where tokens come from.
pub(super) enum TokenSource {
    Callback(Arc<Callback>),
    File(PathBuf),
}

/// The tokens of all clients of an adapter.
pub(super) struct Tokens {
    source: TokenSource,
    /// The last token, and until when further clients get it.
    cached: Mutex<Option<(KafkaToken, Instant)>>,
}

impl Tokens {
    pub(super) const fn new(source: TokenSource) -> Self {
        Self {
            source,
            cached: Mutex::new(None),
        }
    }

    /// Returns a valid token. Blocks while the callback runs in `runtime`. Errors don't contain the token.
    pub(super) fn get(&self, runtime: Option<&Handle>) -> Result<OAuthToken, String> {
        let cached = lock(&self.cached).clone();
        let token = match cached.filter(|(_, until)| Instant::now() < *until) {
            Some((token, _)) => token,
            None => self.refresh(runtime)?,
        };
        let expires_at = token.expires_at.duration_since(UNIX_EPOCH);
        let millis = expires_at.unwrap_or_default().as_millis();
        Ok(OAuthToken {
            token: token.value,
            // The broker reads the principal from the token.
            principal_name: "outbox".to_owned(),
            lifetime_ms: millis.try_into().unwrap_or_default(),
        })
    }

    /// Removes the cached token, because a broker has rejected it.
    pub(super) fn forget(&self) {
        *lock(&self.cached) = None;
    }

    fn refresh(&self, runtime: Option<&Handle>) -> Result<KafkaToken, String> {
        let token = match &self.source {
            TokenSource::Callback(callback) => call(callback, runtime)?,
            TokenSource::File(path) => {
                let value = fs::read_to_string(path).map_err(|error| {
                    format!("can't read the token file {}: {error}", path.display())
                })?;
                KafkaToken::new(value, Clock::system().now() + FILE_LIFETIME)
            }
        };
        // librdkafka's error would quote the token.
        let value = token.value.trim();
        if value.is_empty() || !value.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(
                "the token must consist of visible ASCII characters, without `Bearer `".to_owned(),
            );
        }
        let now = Clock::system().now();
        let Ok(lifetime) = token.expires_at.duration_since(now) else {
            return Err("the token has expired; check `expires_at` and the clock".to_owned());
        };
        let lifetime = lifetime.min(MAX_LIFETIME);
        let token = KafkaToken::new(value, now + lifetime);
        // librdkafka asks again after 80% of the lifetime, and then needs a new token.
        *lock(&self.cached) = Some((token.clone(), Instant::now() + lifetime / 2));
        Ok(token)
    }
}

fn call(callback: &Arc<Callback>, runtime: Option<&Handle>) -> Result<KafkaToken, String> {
    let runtime = runtime.ok_or("the token callback needs a Tokio runtime")?;
    let (callback, (sender, receiver)) = (Arc::clone(callback), channel());
    let task = runtime.spawn(async move { drop(sender.send(callback().await)) });
    let answer = receiver.recv_timeout(CALLBACK_TIMEOUT);
    task.abort();
    match answer {
        Ok(token) => token.map_err(|error| format!("the token callback failed: {error}")),
        Err(RecvTimeoutError::Timeout) => Err(format!(
            "the token callback timed out after {CALLBACK_TIMEOUT:?}"
        )),
        Err(RecvTimeoutError::Disconnected) => {
            Err("the token callback panicked, or its runtime was shut down".to_owned())
        }
    }
}
