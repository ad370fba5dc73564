use std::fmt;
use std::num::NonZeroU16;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

use super::cloud_events::ContentMode;
use super::error::ConfigError;
use super::foreign::ForeignTopic;
use super::topics::Topics;
use crate::error::options_error::{self, OptionsError};

const PARTITIONS: NonZeroU16 = NonZeroU16::MIN.saturating_add(15);
const CONFIRM_WITHIN: Duration = Duration::from_secs(4);
const CONFIRM_TIMEOUTS: RangeInclusive<Duration> =
    Duration::from_millis(10)..=Duration::from_hours(24);
const PREFETCH: usize = 256;
const MAX_PREFETCH: usize = 10_000;

/// The options that the adapters of all brokers have in common.
///
/// If a number is out of range, creating the adapter fails with a [`ConfigError`].
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::broker::{BrokerOptions, ContentMode, Topics};
///
/// let options = BrokerOptions::new()
///     .topics(Topics::new("shop")?)
///     .content_mode(ContentMode::Structured)
///     .confirm_within(Duration::from_secs(2));
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct BrokerOptions {
    pub(super) topics: Topics,
    pub(super) content_mode: ContentMode,
    pub(super) foreign: Vec<ForeignTopic>,
    pub(super) partitions: NonZeroU16,
    pub(super) confirm_within: Duration,
    pub(super) prefetch: usize,
    pub(super) declare: bool,
    pub(super) credentials: Option<Credentials>,
    pub(super) root_certificate: Option<PathBuf>,
    pub(super) client_certificate: Option<ClientCertificate>,
}

impl BrokerOptions {
    /// The default options.
    pub fn new() -> Self {
        Self {
            topics: Topics::default(),
            content_mode: ContentMode::default(),
            foreign: Vec::new(),
            partitions: PARTITIONS,
            confirm_within: CONFIRM_WITHIN,
            prefetch: PREFETCH,
            declare: true,
            credentials: None,
            root_certificate: None,
            client_certificate: None,
        }
    }

    /// Sets the names of streams, topics and exchanges.
    ///
    /// All services that exchange events need the same. Default: the topic `events` in the namespace
    /// `outbox`.
    pub fn topics(mut self, topics: Topics) -> Self {
        self.topics = topics;
        self
    }

    /// Sets how published messages are laid out as CloudEvents.
    ///
    /// Consumers read both modes. Default: binary.
    pub fn content_mode(mut self, mode: ContentMode) -> Self {
        self.content_mode = mode;
        self
    }

    /// Adds a topic that another system owns.
    ///
    /// A second topic of the same name replaces the first. Default: none.
    pub fn foreign(mut self, topic: ForeignTopic) -> Self {
        self.foreign.retain(|known| known.name != topic.name);
        self.foreign.push(topic);
        self
    }

    /// Sets the number of partitions of each topic.
    ///
    /// One instance of a service reads a partition, and all events of an aggregate are in one. So
    /// use more partitions than a service will ever have instances. All services that publish or
    /// consume the topic need the same number. Kafka uses it when a topic is created.
    ///
    /// To change the number, let the consumers finish all published messages, stop all services,
    /// and start them with the new number. Default: 16.
    pub fn partitions(mut self, partitions: NonZeroU16) -> Self {
        self.partitions = partitions;
        self
    }

    /// Sets how long the broker may take to confirm a message. The relay retries messages that are
    /// not confirmed in time.
    ///
    /// One call may take twice as long, so keep it below half of the relay's publish timeout (10 s).
    /// Default: 4 s. Range: 10 ms to 24 h.
    pub fn confirm_within(mut self, timeout: Duration) -> Self {
        self.confirm_within = timeout;
        self
    }

    /// Sets how many unacknowledged messages a subscription may have.
    ///
    /// Default: 256. Range: 1 to 10,000.
    pub fn prefetch(mut self, messages: usize) -> Self {
        self.prefetch = messages;
        self
    }

    /// Sets user and password. They have priority over those in the URL. Errors, logs and `Debug`
    /// output never contain them.
    ///
    /// Default: those in the URL.
    pub fn credentials(mut self, user: impl Into<String>, password: impl Into<String>) -> Self {
        self.credentials = Some(Credentials {
            user: user.into(),
            password: password.into(),
        });
        self
    }

    /// Trusts the certificates in this PEM file, in addition to the well-known ones.
    ///
    /// It is read again for a reconnect, and has no effect on a URL without TLS. Default: none.
    pub fn root_certificate(mut self, pem: impl Into<PathBuf>) -> Self {
        self.root_certificate = Some(pem.into());
        self
    }

    /// Authenticates with a client certificate (mutual TLS).
    ///
    /// Both are PEM files: the certificate with its chain, and its private key without a password. They can be the same
    /// file, and are read again for a reconnect. The URL must use TLS. Default: none.
    pub fn client_certificate(
        mut self,
        certificate: impl Into<PathBuf>,
        key: impl Into<PathBuf>,
    ) -> Self {
        self.client_certificate = Some(ClientCertificate {
            certificate: certificate.into(),
            key: key.into(),
        });
        self
    }

    /// Sets whether missing streams, topics, exchanges and queues are created, at startup and
    /// later.
    ///
    /// If `false`, the health reports them until an operator creates them. Default: `true`.
    pub fn declare(mut self, declare: bool) -> Self {
        self.declare = declare;
        self
    }

    /// Checks the numbers. The error names all invalid ones.
    pub(super) fn check(&self) -> Result<(), ConfigError> {
        let checks = [
            options_error::check_range("confirm_within", self.confirm_within, CONFIRM_TIMEOUTS),
            options_error::check_range("prefetch", self.prefetch, 1..=MAX_PREFETCH),
        ];
        OptionsError::from_checks("broker", checks)
            .map_err(|error| ConfigError::new(error.to_string()))
    }

    /// Maximum time after the start of a call at which another message may be sent. The call then
    /// ends before the relay's publish timeout.
    #[cfg(any(test, feature = "nats", feature = "kafka", feature = "rabbitmq"))]
    pub(super) fn start_within(&self) -> Duration {
        self.confirm_within / 2
    }
}

impl Default for BrokerOptions {
    fn default() -> Self {
        Self::new()
    }
}

/// The PEM files with which a client authenticates.
#[derive(Debug, Clone)]
#[allow(dead_code, reason = "only the adapters use it")]
pub(crate) struct ClientCertificate {
    pub(crate) certificate: PathBuf,
    pub(crate) key: PathBuf,
}

/// User and password.
#[derive(Clone)]
#[allow(dead_code, reason = "only the adapters use it")]
pub(crate) struct Credentials {
    pub(crate) user: String,
    pub(crate) password: String,
}

/// Prints neither user nor password.
impl fmt::Debug for Credentials {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Credentials(..)")
    }
}

/// Checks the value of an option.
#[allow(dead_code, reason = "only the adapters use it")]
pub(super) fn check_range<T: PartialOrd + fmt::Debug>(
    option: &str,
    value: T,
    range: RangeInclusive<T>,
) -> Result<(), ConfigError> {
    let error = options_error::check_range(option, value, range);
    error.map_or(Ok(()), |error| Err(ConfigError::new(error)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_second_of_two_foreign_topics_with_one_name_replaces_the_first() {
        let options = BrokerOptions::new()
            .foreign(ForeignTopic::cloud_events("a"))
            .foreign(ForeignTopic::cloud_events("b"))
            .foreign(ForeignTopic::mapped("a", |_| Ok(None)));
        let names: Vec<_> = options.foreign.iter().map(|topic| &topic.name).collect();
        assert_eq!(names, ["b", "a"]);
        assert!(options.foreign.iter().any(|topic| topic.map().is_some()));
    }

    #[test]
    fn each_adapter_refuses_numbers_out_of_range() {
        use crate::broker;

        let options = || {
            BrokerOptions::new()
                .prefetch(0)
                .confirm_within(Duration::ZERO)
        };
        let errors = [
            broker::open("database://", options()).err(),
            broker::open("in-process://", options()).err(),
            #[cfg(feature = "nats")]
            broker::NatsBroker::new("nats://localhost", options()).err(),
            #[cfg(feature = "kafka")]
            broker::KafkaBroker::new("kafka://localhost", options()).err(),
            #[cfg(feature = "rabbitmq")]
            broker::RabbitMqBroker::new("amqp://localhost", options()).err(),
            #[cfg(feature = "redis")]
            broker::RedisBroker::new("redis://localhost", options()).err(),
        ];
        for error in errors {
            assert_eq!(
                error.unwrap().to_string(),
                "invalid broker options: `confirm_within` must be between 10ms and 86400s, got 0ns; \
                 `prefetch` must be between 1 and 10000, got 0"
            );
        }
    }

    #[test]
    fn a_call_ends_before_the_publish_timeout_of_a_relay() {
        let options = BrokerOptions::new();
        let longest = options.start_within() + options.confirm_within;
        assert!(longest < Duration::from_secs(10), "{longest:?}");
    }
}
