use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use async_nats::jetstream::Context;
use async_nats::jetstream::context::ContextBuilder;
use async_nats::{Client, ConnectError, ConnectErrorKind, Event, ServerAddr};
use tokio::sync::watch;
use tracing::{info, warn};

use super::client_errors::ClientErrors;
use super::login::Login;
use crate::broker::adapter::{BrokerUrl, LazyConnection, UrlFormat};
use crate::broker::options::ClientCertificate;
use crate::broker::{BoxError, BrokerOptions, ConfigError};

const URL: UrlFormat = UrlFormat {
    broker: "NATS",
    schemes: [("nats", 4222), ("tls", 4222)],
    usage: "nats://[user:password@]host[:port][,host[:port]..][?name=value&..], or tls:// for TLS",
    has_path: false,
    has_token: true,
    parameters: Some(&["credentials_file", "domain", "nkey_file", "tls_first"]),
};
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
const RECONNECT_DELAY: Duration = Duration::from_millis(50);
const LONGEST_RECONNECT_DELAY: Duration = Duration::from_secs(1);
/// The client sends a ping after this time without traffic. The third one in a row without an answer
/// ends the connection, after 7.5 s.
const PING_INTERVAL: Duration = Duration::from_millis(2500);

/// The connection settings of the client.
#[derive(Debug, Clone)]
pub(super) struct Settings {
    pub(super) url: BrokerUrl,
    root_certificate: Option<PathBuf>,
    client_certificate: Option<ClientCertificate>,
    pub(super) login: Login,
    is_tls_first: bool,
    /// The start of the subjects of JetStream's API, with the domain.
    api_prefix: String,
    /// How long the server may take to answer.
    timeout: Duration,
}

/// A connection. The client reconnects when it is lost.
pub(super) struct Connection {
    pub(super) client: Client,
    pub(super) jetstream: Context,
    pub(super) api_prefix: String,
    pub(super) errors: Arc<ClientErrors>,
    /// Changes whenever the connection is lost.
    pub(super) disconnects: watch::Receiver<u64>,
}

impl Settings {
    pub(super) fn new(url: &str, options: &BrokerOptions) -> Result<Self, ConfigError> {
        let url = BrokerUrl::parse(url, &URL, options)?;
        let parameter = |name: &str| url.parameters.get(name).map(String::as_str);
        let is_tls_first = match parameter("tls_first") {
            None | Some("false") => false,
            Some("true") if url.is_tls => true,
            Some("true") => return Err(URL.invalid("`tls_first` needs tls://")),
            Some(_) => return Err(URL.invalid("`tls_first` must be true or false")),
        };
        let is_invalid = |c: char| c.is_whitespace() || c.is_control() || ".*>".contains(c);
        let api_prefix = match parameter("domain") {
            None => "$JS.API".to_owned(),
            Some(domain) if domain.is_empty() || domain.contains(is_invalid) => {
                return Err(URL.invalid("`domain` must be a name without spaces, `.`, `*` and `>`"));
            }
            Some(domain) => format!("$JS.{domain}.API"),
        };
        if let Some(files) = &options.client_certificate {
            if !url.is_tls {
                return Err(URL.invalid("a client certificate needs tls://"));
            }
            for path in [&files.certificate, &files.key] {
                fs::File::open(path).map_err(|error| {
                    let path = path.display();
                    ConfigError::new(format!(
                        "can't read {path} of the client certificate: {error}"
                    ))
                })?;
            }
        }
        let login = Login::new(&url)?;
        Ok(Self {
            url,
            root_certificate: options.root_certificate.clone(),
            client_certificate: options.client_certificate.clone(),
            login,
            is_tls_first,
            api_prefix,
            timeout: options.confirm_within,
        })
    }

    async fn connect(self) -> Result<Connection, BoxError> {
        let (disconnected, disconnects) = watch::channel(0);
        let errors = Arc::new(ClientErrors::default());
        let recorded = Arc::clone(&errors);
        let mut options = self
            .login
            .into_options()?
            .name("outbox")
            .connection_timeout(CONNECT_TIMEOUT)
            .ping_interval(PING_INTERVAL)
            .request_timeout(Some(self.timeout))
            .reconnect_delay_callback(|attempts| {
                let attempts = u32::try_from(attempts).unwrap_or(u32::MAX);
                let delay = RECONNECT_DELAY.saturating_mul(attempts);
                delay.min(LONGEST_RECONNECT_DELAY)
            })
            .event_callback(move |event| {
                match &event {
                    Event::Connected => recorded.clear(),
                    Event::Disconnected => disconnected.send_modify(|count| *count += 1),
                    Event::SlowConsumer(_) | Event::ServerError(_) | Event::ClientError(_) => {
                        recorded.record(event.to_string());
                    }
                    Event::LameDuckMode | Event::Draining | Event::Closed => {}
                }
                log(event)
            });
        if let Some(files) = self.client_certificate {
            options = options.add_client_certificate(files.certificate, files.key);
        }
        if self.is_tls_first {
            options = options.tls_first();
        }
        // With a root certificate, the client would require TLS for every scheme.
        if let Some(pem) = self.root_certificate.filter(|_| self.url.is_tls) {
            options = options.add_root_certificates(pem);
        }
        let scheme = if self.url.is_tls { "tls" } else { "nats" };
        let hosts = self.url.hosts.iter();
        let servers: Vec<ServerAddr> = hosts
            .map(|host| format!("{scheme}://{host}").parse())
            .collect::<Result<_, _>>()?;
        let may_need_tls_first = self.url.is_tls && !self.is_tls_first;
        let client = match options.connect(servers.as_slice()).await {
            Err(error) if may_need_tls_first && lacks_greeting(&error) => {
                let hint = "if the server has `handshake_first`, add `?tls_first=true` to the URL";
                return Err(format!("{error}; {hint}").into());
            }
            connected => connected?,
        };
        let jetstream = ContextBuilder::new()
            .api_prefix(self.api_prefix.clone())
            .timeout(self.timeout)
            .ack_timeout(self.timeout)
            .build(client.clone());
        Ok(Connection {
            client,
            jetstream,
            api_prefix: self.api_prefix,
            errors,
            disconnects,
        })
    }
}

/// Whether the server has closed the connection, or stayed silent, instead of greeting the client.
fn lacks_greeting(error: &ConnectError) -> bool {
    error.kind() == ConnectErrorKind::TimedOut || error.to_string().contains("expected INFO")
}

/// The connection that publishers and consumers share.
pub(super) fn connect(settings: &Settings) -> LazyConnection<Connection> {
    let settings = settings.clone();
    LazyConnection::new("NATS", move || settings.clone().connect(), |_| true)
}

async fn log(event: Event) {
    match event {
        Event::Connected => info!("connected to NATS"),
        Event::Disconnected | Event::LameDuckMode | Event::Draining | Event::Closed => {
            warn!(%event, "the connection to NATS is closing or lost");
        }
        // Each attempt to reconnect has one.
        Event::ClientError(_) => tracing::debug!(%event, "the client of NATS reported an error"),
        Event::SlowConsumer(_) | Event::ServerError(_) => {
            warn!(%event, "NATS reported an error");
        }
    }
}
