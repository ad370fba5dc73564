//! Redis Streams.

mod connection;
mod discovery;
mod entry;
mod failover;
mod failure;
mod group_inspector;
mod info;
mod inspect;
mod layout;
mod pool;
mod ports;
mod primaries;
mod progress;
mod publish;
mod reader;
mod removal;
mod replicas;
mod scripts;
mod settings;

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use self::connection::Connection;
use self::pool::Pool;
use self::primaries::Primaries;
use self::progress::AllProgress;
use self::replicas::Replication;
use self::settings::Settings;
use super::{BrokerOptions, ConfigError};

const MAX_MESSAGE_BYTES: usize = 16 << 20;

/// The adapter for [Redis Streams](https://redis.io/docs/latest/develop/data-types/streams/), server
/// 6.2 or later, and for Valkey. It supports one server, Sentinel and Redis Cluster.
///
/// - **Streams.** The topic `events` in the namespace `outbox` is the streams `{outbox.events.0}` to
///   `{outbox.events.15}`, one for each [partition](BrokerOptions::partitions). All events of an
///   aggregate are in one stream.
/// - **Publishing.** One script appends many messages to a stream. It stops an aggregate at its first
///   failure, which keeps the order.
/// - **Consuming.** The instance that leases a partition is the only consumer of its group on the
///   stream. In one step it takes over all unacknowledged messages and removes the former consumer,
///   which then can't read any more. A new group starts at the oldest entry.
/// - **Removed messages.** The field `outbox-previous` of an entry names the one before it, so that a group notices if
///   entries were trimmed before it read them. This needs Redis 7. If a stream is evicted, deleted or
///   restored, a running publisher appends a marker, and consumers report a [`Gap`](super::Gap).
/// - **Acknowledging.** A message is acknowledged (`XACK`) after its inbox has committed. If a message is
///   not acknowledged, the group reads again from the oldest unacknowledged one.
///
/// ```no_run
/// use std::time::Duration;
/// use outbox_runtime::broker::{BrokerOptions, RedisBroker};
///
/// let week = Duration::from_hours(7 * 24);
/// let broker = RedisBroker::new("redis://127.0.0.1:6379", BrokerOptions::new())?.keep(week);
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
///
/// # The fields of an entry
///
/// CloudEvents has no binding for Redis Streams. In binary mode the attributes are the fields `ce_id`,
/// `ce_type` and so on, as the headers of Kafka's binding. `content-type` has the media type and `data`
/// the payload. In structured mode there are only `content-type` (`application/cloudevents+json`) and
/// `data`. All other fields of a foreign entry become headers.
///
/// # What to configure
///
/// - **Retention.** Streams grow without limit, because an acknowledged entry stays in its stream.
///   Set [`keep`](Self::keep), or trim them with `XTRIM`.
/// - **Persistence.** Redis confirms what is in its memory. A crash loses nothing with
///   `appendonly yes` and `appendfsync always`, about the last second with `everysec`, and otherwise
///   all since the last snapshot. Confirmed messages are not published again.
/// - **Replicas.** A message counts as published when all working replicas have it. If one leaves,
///   publishing pauses for up to 30 s and then continues without it, unless
///   [`wait_for`](Self::wait_for) requires it.
/// - **Eviction.** Set `maxmemory-policy noeviction`.
///
/// # Limits
///
/// - Redis does not recognise duplicates. The inbox does.
/// - Each subscription has its own connection to wait for new entries; in a cluster, one for each
///   stream. All subscriptions share one to each primary for reading, and all publishers another one.
#[derive(Clone)]
#[must_use]
pub struct RedisBroker {
    options: BrokerOptions,
    settings: Arc<Settings>,
    publishing: Arc<Primaries>,
    consuming: Arc<Pool<Connection>>,
    progress: Arc<AllProgress>,
    max_message_bytes: usize,
    keep: Duration,
    replication: Option<Replication>,
    /// Whether the settings that can remove unread entries were checked.
    is_checked: Arc<AtomicBool>,
}

impl RedisBroker {
    /// Creates the adapter for `redis://[user:password@]host[:port][/database]`, or `rediss://..` for
    /// TLS. It does not connect yet.
    ///
    /// The defaults are the port 6379 and the database 0. `:password@` signs in without a user, as before
    /// Redis 6. Special characters must be percent-encoded.
    ///
    /// For Redis Cluster, list one or more nodes: `redis://a:6379,b:6379`. For Sentinel, list the Sentinels
    /// and name the primary: `redis://a:26379,b:26379,c:26379?sentinel=main`.
    ///
    /// | parameter | meaning |
    /// |---|---|
    /// | `sentinel` | the name under which the Sentinels monitor the primary |
    /// | `sentinel_user`, `sentinel_password` | the credentials for the Sentinels. Default: none |
    /// | `wait_for_replicas` | `false` confirms messages before the replicas have them. Default: `true` |
    ///
    /// # Errors
    /// [`ConfigError`] for an invalid URL or option, and for an invalid certificate.
    pub fn new(url: &str, options: BrokerOptions) -> Result<Self, ConfigError> {
        options.check()?;
        let settings = Arc::new(Settings::new(url, &options)?);
        Ok(Self {
            options,
            publishing: Arc::new(Primaries::new(&settings)),
            consuming: Arc::new(Pool::new(&settings)),
            progress: Arc::default(),
            settings,
            max_message_bytes: MAX_MESSAGE_BYTES,
            keep: Duration::ZERO,
            replication: None,
            is_checked: Arc::default(),
        })
    }

    /// Sets the largest size of a message with its attributes, in bytes. A larger message fails
    /// permanently.
    ///
    /// The server's limit (`proto-max-bulk-len`, by default 512 MB) applies too.
    /// Default: 16 MiB.
    pub fn max_message_bytes(mut self, bytes: usize) -> Self {
        self.max_message_bytes = bytes;
        self
    }

    /// Sets how long a stream keeps entries, **whether they were consumed or not**.
    ///
    /// Publishing removes blocks of older entries (`MINID ~`), so a stream without new messages keeps
    /// its entries. Set more than the longest downtime of a consumer: it loses entries that were
    /// removed before it handled them. With Redis 7, its health reports if it had not read some of them.
    /// Default: zero, which keeps them forever.
    pub fn keep(mut self, age: Duration) -> Self {
        self.keep = age;
        self
    }

    /// Requires at least `replicas` to acknowledge each message before it counts as published (`WAIT`).
    ///
    /// Publishing stops while the primary has fewer, also after a failover. Further working replicas must
    /// acknowledge too.
    ///
    /// Messages that they do not acknowledge within `timeout` are retried. The timeout is limited by
    /// [`confirm_within`](BrokerOptions::confirm_within). Replicas acknowledge what is in their memory.
    /// Default: 0, so a primary without replicas accepts messages.
    pub fn wait_for(mut self, replicas: u32, timeout: Duration) -> Self {
        self.replication = (replicas > 0).then_some(Replication { replicas, timeout });
        self
    }

    /// The stream of a partition. The braces are the hash tag of Redis Cluster.
    fn stream(&self, topic: &str, partition: u16) -> String {
        let topic = self.options.topics.full_name(topic, '.');
        format!("{{{topic}.{partition}}}")
    }
}

/// Shows neither user nor password.
impl fmt::Debug for RedisBroker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisBroker")
            .field("hosts", &self.settings.hosts)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}
