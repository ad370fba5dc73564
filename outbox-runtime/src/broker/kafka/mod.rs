//! Kafka, through librdkafka. `ports.rs` implements `Publisher` and `Subscriber`.
//!
//! - **Publishing** starts in `publish.rs`. `producer.rs` has the producers, `known_keys.rs` and `rejected_sizes.rs`
//!   decide which messages are sent alone, and `record.rs` converts messages.
//! - **Consuming** starts in `subscribe.rs`. A thread polls librdkafka (`consume.rs`, `group.rs`) and shares the
//!   `assignment.rs` with the subscription. `offsets.rs` finds the offset to commit. `problems.rs` decides which
//!   errors, and which states in `statistics.rs`, reach the health.
//! - **Partitions that lose their end.** `checkpoint.rs` keeps a group from skipping the new messages, and
//!   `lost_ends.rs` reports the lost ones.
//! - **Topics.** `topology.rs` creates them, through `admin.rs` and `replication.rs`. `inspect.rs` and `findings.rs`
//!   check them, and `retention.rs` warns of those that keep messages for a short time.
//! - **Settings** are in `settings.rs` and `config.rs`. `guards.rs` protects those that the guarantees depend on, and
//!   `token.rs` provides OAuth tokens.

mod admin;
mod assignment;
mod checkpoint;
mod client;
mod config;
mod consume;
mod context;
mod findings;
mod group;
mod group_inspector;
mod guards;
mod inspect;
mod known_keys;
mod lost_ends;
mod offsets;
mod ports;
mod problems;
mod producer;
mod publish;
mod record;
mod rejected_sizes;
mod replication;
mod retention;
mod settings;
mod statistics;
mod subscribe;
mod tls_files;
mod token;
mod topology;

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use self::config::Config;
use self::lost_ends::LostEnds;
use self::producer::Producers;
use self::rejected_sizes::RejectedSizes;
use self::retention::RetentionCheck;
use self::settings::Settings;
pub use self::token::KafkaToken;
use self::token::TokenSource;
use self::topology::Topology;
use super::options::BrokerOptions;
use super::{BoxError, ConfigError};

/// The adapter for Apache Kafka and servers with its protocol.
///
/// Each of the [`Topics`](super::Topics) is a topic, such as `outbox.events`. The key of a record is the
/// aggregate's id. Java's default partitioner puts a key into the same partition. Namespace and service
/// name the consumer group, such as `outbox.inventory`.
///
/// ```
/// use outbox_runtime::broker::{BrokerOptions, KafkaBroker};
///
/// let broker = KafkaBroker::new("kafka://127.0.0.1:9092", BrokerOptions::new())?
///     .set("compression.type", "lz4")?
///     .set("session.timeout.ms", "6000")?;
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
///
/// # Guarantees
/// - **Publishing.** A message counts as published when all in-sync replicas have it (`acks=all`, with an
///   idempotent producer). Many messages of an aggregate are in flight at the same time. After the broker
///   rejects one, it stores none of the following. A message that is too large fails permanently, and the
///   others are sent again.
/// - **Consuming.** The members of a group share the partitions of its topics. An offset is committed when
///   all messages before it are acknowledged, within 100 ms, and before a partition moves. A message that
///   is not acknowledged is read again, with all that follow it in its partition. A new group starts at
///   the oldest message. Only committed transactions are read.
/// - **Connections.** A lost connection is replaced, and the subscription continues. A deleted topic ends
///   the subscription, and the next one creates the topic again. A topic that was created again is read
///   from its start.
///
/// # Defaults
///
/// The adapter has its own defaults for these settings of librdkafka:
///
/// | option | default | meaning |
/// |---|---|---|
/// | `session.timeout.ms` | 10 s; 45 s if the broker rejects that | how long the partitions of a killed member wait |
/// | `heartbeat.interval.ms` | 1 s | interval of heartbeats; together with `socket.timeout.ms` less than `session.timeout.ms` |
/// | `socket.timeout.ms` | 6 s | timeout of a request; then its connection counts as lost. Increase it for a very slow network |
/// | `max.poll.interval.ms` | 30 s, at least `session.timeout.ms` | how long a rebalance waits for a member |
/// | `max.partition.fetch.bytes` | 256 KiB | size of a fetch per partition; larger messages are fetched alone |
/// | `queued.max.messages.kbytes` | 16 MiB | buffer of librdkafka per member |
/// | `fetch.queue.backoff.ms` | 20 ms | pause while that buffer is full. librdkafka's default limits a member to one buffer per second |
/// | `topic.metadata.refresh.interval.ms` | 30 s for consumers, 10 s for producers | interval of the search for new partitions and topics |
/// | `linger.ms` | 1 ms | how long to collect messages for a request |
///
/// # Limits
/// - A message may have 1 MB, unless `message.max.bytes` is set. The topic has its own limit.
/// - The partitions of a killed member move after `session.timeout.ms`. Default: 10 s.
/// - Adding partitions to a topic moves keys to other partitions. Before that, let the consumers
///   finish all published messages.
/// - A subscription buffers [`prefetch`](BrokerOptions::prefetch) messages, and librdkafka up to 16 MB
///   more (`queued.max.messages.kbytes`).
#[derive(Clone)]
pub struct KafkaBroker {
    settings: Arc<Settings>,
    inner: Arc<Inner>,
}

/// The state that all clones share.
#[derive(Default)]
struct Inner {
    producers: Producers,
    rejected_sizes: RejectedSizes,
    lost_ends: LostEnds,
    topology: Topology,
    retention: Arc<RetentionCheck>,
    /// Whether the broker has rejected the default session timeout.
    needs_long_session: Arc<AtomicBool>,
}

impl KafkaBroker {
    /// Creates the adapter for `kafka://[user:password@]host[:port][,host[:port]..]`, or `kafkas://..` for
    /// TLS, which needs the feature `kafka-tls`. It does not connect yet.
    ///
    /// The default port is 9092. A user signs in with the SASL mechanism `PLAIN`. Set `sasl.mechanism` for
    /// others, such as `SCRAM-SHA-512`, which need `kafka-tls`. Parameters such as
    /// `?session.timeout.ms=6000` are settings, as in [`set`](Self::set). The parameter `replicas` is
    /// [`replicas`](Self::replicas). `oauth_token_file` names a file with an [OAuth token](Self::oauth_token),
    /// which is read again within a minute.
    ///
    /// # Errors
    /// [`ConfigError`] for an invalid URL, option or setting, and for a missing feature.
    pub fn new(url: &str, options: BrokerOptions) -> Result<Self, ConfigError> {
        options.check()?;
        let settings = Settings {
            config: Config::parse(url, &options)?,
            options,
        };
        Ok(Self {
            settings: Arc::new(settings),
            inner: Arc::default(),
        })
    }

    /// Changes a setting of librdkafka. Its
    /// [CONFIGURATION.md](https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md) lists
    /// them.
    ///
    /// # Errors
    /// [`ConfigError`] for an unknown setting, an invalid value, and a setting that the guarantees depend
    /// on.
    pub fn set(mut self, name: &str, value: &str) -> Result<Self, ConfigError> {
        self.changed().config.set(name, value)?;
        Ok(self)
    }

    /// Sets how many brokers store each topic that is created.
    ///
    /// Default: 3, or fewer in a smaller cluster, but at least the broker's `default.replication.factor`. Range: 1
    /// to 32,767.
    ///
    /// # Errors
    /// [`ConfigError`] for a number out of range.
    pub fn replicas(mut self, replicas: u16) -> Result<Self, ConfigError> {
        self.changed().config.set_replicas(replicas)?;
        Ok(self)
    }

    /// Authenticates with the OAuth tokens that `callback` returns (SASL mechanism `OAUTHBEARER`).
    ///
    /// The callback runs before the first connection, before a token expires, and after a broker has rejected one. It
    /// may take 10 s. Its errors appear in logs and in the health, so they must not contain secrets.
    ///
    /// With tokens, the adapter can't create topics or read their settings. Create the topics first.
    ///
    /// ```no_run
    /// use std::time::{Duration, SystemTime};
    /// use outbox_runtime::broker::{BrokerOptions, KafkaBroker, KafkaToken};
    ///
    /// # async fn request_token() -> std::io::Result<String> { Ok(String::new()) }
    /// let broker = KafkaBroker::new("kafkas://kafka.example.com:9098", BrokerOptions::new())?
    ///     .oauth_token(|| async {
    ///         let expires_at = SystemTime::now() + Duration::from_mins(15);
    ///         Ok(KafkaToken::new(request_token().await?, expires_at))
    ///     })?;
    /// # Ok::<(), outbox_runtime::broker::ConfigError>(())
    /// ```
    ///
    /// # Errors
    /// [`ConfigError`] without the feature `kafka-tls`, and if the URL or the options have a password.
    pub fn oauth_token<F>(
        mut self,
        callback: impl Fn() -> F + Send + Sync + 'static,
    ) -> Result<Self, ConfigError>
    where
        F: Future<Output = Result<KafkaToken, BoxError>> + Send + 'static,
    {
        let source = TokenSource::Callback(Arc::new(move || Box::pin(callback())));
        self.changed().config.set_tokens(source)?;
        Ok(self)
    }

    /// The settings, for a change that does not affect other clones.
    fn changed(&mut self) -> &mut Settings {
        self.inner = Arc::default();
        Arc::make_mut(&mut self.settings)
    }
}

/// Shows neither credentials nor the values of settings.
impl fmt::Debug for KafkaBroker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let settings = &self.settings;
        f.debug_struct("KafkaBroker")
            .field("hosts", &settings.config.url)
            .field("settings", &settings.config.settings.keys())
            .field("options", &settings.options)
            .finish_non_exhaustive()
    }
}
