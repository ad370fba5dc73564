//! NATS JetStream.

mod api;
mod batches;
mod changes;
mod checkpoint;
mod client_errors;
mod connection;
mod consumer;
mod creation;
mod findings;
mod gaps;
mod group_inspector;
mod inspect;
mod login;
mod names;
mod ports;
mod position;
mod publish;
mod reader;
mod stream;
mod topology;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_nats::connection::State;

use self::connection::{Connection, Settings, connect};
use self::consumer::LastReaders;
use self::creation::StreamCreator;
use self::gaps::LastSent;
use super::adapter::{LazyConnection, RemovalWarnings};
use super::options::check_range;
use super::{BoxError, BrokerOptions, ConfigError};

const ACK_WAIT: Duration = Duration::from_secs(30);
const SHORTEST_ACK_WAIT: Duration = Duration::from_secs(1);
const LONGEST_ACK_WAIT: Duration = Duration::from_hours(24);

/// The adapter for [NATS JetStream](https://docs.nats.io/nats-concepts/jetstream), server 2.9 or
/// later.
///
/// - **Streams.** The topic `events` in the namespace `outbox` is the stream `outbox_events`. A missing
///   stream is created, with storage in files and no limits, unless [`keep`](Self::keep) or
///   [`max_bytes`](Self::max_bytes) sets one. In a cluster, it has three [replicas](Self::replicas).
///   The subject of a message is `outbox.events.<partition>.<event type>.<aggregate id>`, so other
///   clients can filter by each part.
/// - **Names.** Characters that a subject can't contain are encoded as `=` and two hexadecimal digits: the
///   aggregate `a.b` is `a=2Eb`. Dots in an event type stay. A consumer is named
///   `<group>-<partition>-<generation>-<nonce>`.
/// - **Publishing.** The stream confirms each message before the next one of its aggregate is sent.
///   If the stream has `allow_atomic`, many messages of one aggregate are sent as an atomic batch instead.
///   The server drops a duplicate, which it recognises by the header `Nats-Msg-Id`, within the stream's
///   `duplicate_window` (2 minutes). A dropped duplicate counts as published.
/// - **Consuming.** Each partition of a group has a durable pull consumer. The instance that leases the
///   partition creates a new one, which starts at the oldest unacknowledged message, and deletes the
///   former one. So a former reader gets no more messages, and the order is kept. A new group starts
///   at the first message of the stream. After the stream has lost its end, a group continues at the first new message.
/// - **Removed messages.** A message names the previous one of its partition in the header `Outbox-Previous`, so that a
///   group notices if the stream has removed messages before it received them.
/// - **Acknowledging.** The server confirms each acknowledgement. While a handler runs, the deadline of
///   its message is extended.
///
/// ```no_run
/// use outbox_runtime::broker::{BrokerOptions, NatsBroker};
///
/// let broker = NatsBroker::new("nats://127.0.0.1:4222", BrokerOptions::new())?.replicas(3)?;
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct NatsBroker {
    options: BrokerOptions,
    /// `None`: up to 3.
    replicas: Option<u16>,
    max_bytes: Option<i64>,
    ack_wait: Duration,
    keep: Duration,
    settings: Settings,
    connection: LazyConnection<Connection>,
    creator: Arc<StreamCreator>,
    last_sent: Arc<LastSent>,
    /// Streams with other names than ours that may receive our messages.
    other_streams: Arc<Mutex<BTreeSet<String>>>,
    last_readers: Arc<LastReaders>,
    removal_warnings: RemovalWarnings,
}

impl NatsBroker {
    /// Creates the adapter for `nats://[user:password@]host[:port][,host[:port]..]`, or `tls://..` for
    /// TLS. It does not connect yet.
    ///
    /// The default port is 4222. A user without a password is a token. The URL can have these parameters:
    ///
    /// | parameter | meaning |
    /// |---|---|
    /// | `credentials_file=PATH` | like [`credentials_file`](Self::credentials_file) |
    /// | `nkey_file=PATH` | signs in with the NKey seed in this file |
    /// | `tls_first=true` | starts TLS before the server's greeting, for servers with `handshake_first` |
    /// | `domain=NAME` | the JetStream domain |
    ///
    /// # Errors
    /// [`ConfigError`] for an invalid URL or option.
    pub fn new(url: &str, options: BrokerOptions) -> Result<Self, ConfigError> {
        options.check()?;
        let settings = Settings::new(url, &options)?;
        Ok(Self {
            connection: connect(&settings),
            settings,
            options,
            replicas: None,
            max_bytes: None,
            ack_wait: ACK_WAIT,
            keep: Duration::ZERO,
            creator: Arc::default(),
            last_sent: Arc::default(),
            other_streams: Arc::default(),
            last_readers: Arc::default(),
            removal_warnings: RemovalWarnings::default(),
        })
    }

    /// Sets how many servers of a cluster store each stream that is created.
    ///
    /// Default: 3 in a cluster, and 1 on a single server. If too few servers are available, the stream starts with
    /// fewer replicas, which are raised later. With this option, it is not created until there are enough. Range: 1
    /// to 5.
    ///
    /// # Errors
    /// [`ConfigError`] for a number out of range.
    pub fn replicas(mut self, replicas: u16) -> Result<Self, ConfigError> {
        check_range("replicas", replicas, 1..=5)?;
        self.replicas = Some(replicas);
        Ok(self)
    }

    /// Limits the size of each stream that is created.
    ///
    /// A full stream rejects messages, which wait in the outbox until [`keep`](Self::keep) or an operator frees space.
    /// Default: no limit. If the account requires one: 1 GiB, or less if the account's limits are low. Minimum: 1.
    ///
    /// # Errors
    /// [`ConfigError`] for a size out of range.
    pub fn max_bytes(mut self, bytes: u64) -> Result<Self, ConfigError> {
        check_range("max_bytes", bytes, 1..=i64::MAX.unsigned_abs())?;
        self.max_bytes = i64::try_from(bytes).ok();
        Ok(self)
    }

    /// Sets how long the server waits for an acknowledgement before it redelivers a message.
    ///
    /// The deadline is extended while a handler runs, so this matters only after a crash. Default:
    /// 30 s. Range: 1 s to 24 h.
    ///
    /// # Errors
    /// [`ConfigError`] for a time out of range.
    pub fn ack_wait(mut self, wait: Duration) -> Result<Self, ConfigError> {
        check_range("ack_wait", wait, SHORTEST_ACK_WAIT..=LONGEST_ACK_WAIT)?;
        self.ack_wait = wait;
        Ok(self)
    }

    /// Sets how long a stream that is created keeps messages, whether they were consumed or not.
    ///
    /// A consumer group that was down for longer misses messages, which its health reports. Default: zero,
    /// which keeps them forever.
    pub fn keep(mut self, age: Duration) -> Self {
        self.keep = age;
        self
    }

    /// Signs in with a credentials file (JWT and seed), as `nsc` writes it. It is read for each connection. Default: none.
    pub fn credentials_file(mut self, path: impl Into<PathBuf>) -> Self {
        self.settings.login.credentials_file = Some(path.into());
        self.connection = connect(&self.settings);
        self
    }

    /// The connection. Fails while the client is reconnecting.
    async fn connected(&self) -> Result<Arc<Connection>, BoxError> {
        let connection = self.connection.get().await?;
        match connection.client.connection_state() {
            State::Connected => Ok(connection),
            _ => {
                let lost = "the connection to NATS is lost; the client is reconnecting";
                Err(connection.errors.explain(lost).into())
            }
        }
    }
}
