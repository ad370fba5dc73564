//! RabbitMQ.

mod connection;
mod failure;
mod frames;
mod incoming;
mod inspect;
mod names;
mod outgoing;
mod ports;
mod publish;
mod reader;
mod settings;
mod socket;
mod topology;
mod unroutable;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use self::connection::{Connection, ConsumingConnections, connect};
use self::settings::Settings;
use super::adapter::LazyConnection;
use super::{BrokerOptions, ConfigError};

/// The default of RabbitMQ 3.
const MAX_MESSAGE_BYTES: usize = 128 * 1024 * 1024;
const UNROUTABLE_AFTER: Duration = Duration::from_secs(60);

/// The adapter for [RabbitMQ](https://www.rabbitmq.com), server 3.10 or later. It needs no plugins.
///
/// - **Topology.** The topic `events` in the namespace `outbox` is the durable topic exchange
///   `outbox.events`. The routing key of a message is `<partition>.<event type>`. Each group has a
///   quorum queue for each partition, `outbox.events.<group>.<partition>`, with bindings for the
///   event types that it handles. Missing exchanges, queues and bindings are declared at startup
///   and later. An existing classic queue keeps its type.
/// - **Order.** The messages of an aggregate are in one partition, and its queue has a single
///   active consumer. A second reader gets no messages until the first one's channel is closed, and
///   then starts with the unacknowledged ones. A message that is not acknowledged closes the
///   channel, and is redelivered with all later messages.
/// - **Publishing.** Messages are persistent. All queues confirm a message before the next one of
///   its aggregate is sent. A call takes at most twice `confirm_within`: once until each message has
///   one of 64 channels, and once for the last confirmation.
/// - **Delivery limit.** A message that a quorum queue has redelivered twice is parked before it is
///   handled, so that further crashes can't use up its delivery limit.
/// - **Events without a consumer.** RabbitMQ stores no message without a queue. After
///   [a minute](Self::unroutable_after), it counts as published if no group has subscribed to its event
///   type.
/// - **Foreign topics.** A missing exchange is retried every 5 s. RabbitMQ gives messages no position in
///   an exchange, so [`RawMessage::position`](super::RawMessage::position) is the property `message-id`
///   of the publisher. Without that property, each delivery of a foreign message has another position,
///   so the mapping should set the event's id.
/// - **Properties and routing keys that are not UTF-8**, such as a binary correlation id, are read as hex; from 128
///   bytes, as the hex of their SHA-256. A message with such a header name is a dead letter, whose header
///   `outbox-invalid-headers` has the table in base64.
/// - **Memory and disk alarms** stop publishers until the alarm ends. Consumers have their own connection and
///   continue.
/// - **Names** of queues and exchanges are percent-encoded. A group or event type above 80 bytes is shortened and
///   gets a hash.
/// - **New groups** get the messages that are published after their queues were declared. `App`
///   subscribes before its relay starts. With several services, start the consumers first.
/// - **Limits.** A routing key has at most 255 bytes, so an event type has at most 249. The headers must
///   fit into a frame (128 KiB). RabbitMQ ends the subscription of a handler that takes longer than its
///   `consumer_timeout` (30 minutes), and the message is redelivered.
///
/// ```no_run
/// use outbox_runtime::broker::{BrokerOptions, RabbitMqBroker};
///
/// let url = "amqp://user:password@127.0.0.1:5672/shop?heartbeat=10";
/// let broker = RabbitMqBroker::new(url, BrokerOptions::new())?.allow_unroutable(["CartAbandoned"]);
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct RabbitMqBroker {
    options: BrokerOptions,
    queue_type: Option<QueueType>,
    unroutable_after: Duration,
    allow_unroutable: BTreeSet<String>,
    max_message_bytes: usize,
    publishing: LazyConnection<Connection>,
    consuming: Arc<ConsumingConnections>,
}

/// Where RabbitMQ stores a queue.
///
/// ```no_run
/// use outbox_runtime::broker::{BrokerOptions, QueueType, RabbitMqBroker};
///
/// let broker = RabbitMqBroker::new("amqp://127.0.0.1", BrokerOptions::new())?;
/// let broker = broker.queue_type(QueueType::Classic);
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum QueueType {
    /// On one server, which confirms a message before it is synced to disk.
    #[default]
    Classic,
    /// On several servers of a cluster, of which a majority must run.
    Quorum,
}

impl RabbitMqBroker {
    /// Creates the adapter for `amqp://[user:password@]host[:port][,host[:port]..][/vhost]`, or
    /// `amqps://..` for TLS. It does not connect yet.
    ///
    /// Special characters in user, password and virtual host must be percent-encoded. The defaults are
    /// the user `guest`, the port 5672 (5671 with TLS) and the virtual host `/`. The hosts of a cluster
    /// are tried in order; the next attempt starts after a failure or after 1 s.
    ///
    /// | parameter | meaning |
    /// |---|---|
    /// | `heartbeat` | interval in seconds. Default: 5 |
    /// | `connection_timeout` | time limit for one host, in milliseconds. Default: 10,000 |
    /// | `channel_max` | maximum number of channels of a connection. Default: the server's |
    /// | `cacertfile`, `certfile`, `keyfile` | PEM files for TLS. The options have priority |
    /// | `auth_mechanism` | `external` logs in with the client certificate. Default: `plain` |
    ///
    /// # Errors
    /// [`ConfigError`] for an invalid URL or option, for an unreadable certificate or key, and for a
    /// client certificate without TLS.
    pub fn new(url: &str, options: BrokerOptions) -> Result<Self, ConfigError> {
        options.check()?;
        let settings = Arc::new(Settings::new(url, &options)?);
        Ok(Self {
            options,
            queue_type: None,
            unroutable_after: UNROUTABLE_AFTER,
            allow_unroutable: BTreeSet::new(),
            max_message_bytes: MAX_MESSAGE_BYTES,
            publishing: connect(&settings, "outbox publishing"),
            consuming: Arc::new(ConsumingConnections::new(settings)),
        })
    }

    /// Requires this type for all queues of a consumer. An existing queue of another type is an error.
    ///
    /// A classic queue is unavailable while its server is down. The type can be changed only by deleting
    /// the empty queue. Default: new queues are quorum queues, and existing ones keep their type.
    pub fn queue_type(mut self, queue_type: QueueType) -> Self {
        self.queue_type = Some(queue_type);
        self
    }

    /// Sets how long a message is retried if its event type has no queue, because consumers may still
    /// declare their queues.
    ///
    /// After that, it counts as published, and the health names the event type. If a consumer group has
    /// subscribed to the event type, but its queue is unavailable or not bound, the relay's retry policy
    /// applies instead.
    ///
    /// Consumers declare deleted queues again within 10 s if they are connected, and otherwise within their
    /// longest backoff (30 s). Set a longer time if that takes longer, as during a rollout. The time starts
    /// with the first message of the event type that has no queue, and again after each new connection and
    /// after a message that had one. Default: 60 s. Zero: no retries.
    pub fn unroutable_after(mut self, time: Duration) -> Self {
        self.unroutable_after = time;
        self
    }

    /// Names event types that have no consumer on purpose.
    ///
    /// Their messages count as published immediately, even if a queue is only missing for a moment. The
    /// health does not report them. Default: none.
    pub fn allow_unroutable(
        mut self,
        event_types: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        let event_types = event_types.into_iter().map(Into::into);
        self.allow_unroutable.extend(event_types);
        self
    }

    /// Sets the largest body of a message, in bytes. A larger message fails permanently.
    ///
    /// The server has its own limit, `max_message_size`: 128 MiB in RabbitMQ 3 and 16 MiB in
    /// RabbitMQ 4. Default: 128 MiB.
    pub fn max_message_bytes(mut self, bytes: usize) -> Self {
        self.max_message_bytes = bytes;
        self
    }
}
