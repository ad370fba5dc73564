use std::sync::Arc;

use super::error::ConfigError;
use super::options::BrokerOptions;
use super::{Broker, DatabaseBroker, InProcessBroker};

/// Creates the adapter for a URL: `nats://`, `tls://` (NATS), `kafka://`, `kafkas://`, `amqp://`,
/// `amqps://` (RabbitMQ), `redis://` or `rediss://`.
///
/// Two URLs need no server:
///
/// - `database://` is a [`DatabaseBroker`] for the outbox of the app that gets it. Each parameter `schema` or `prefix` adds
///   the outbox of another service in the same pool: `database://?schema=ordering&prefix=shipping_`. An empty `prefix`
///   names the tables without one.
/// - `in-process://` is a new [`InProcessBroker`].
///
/// It does not connect yet, so a service starts while its broker is down. The options of a single
/// broker are set on its own type, such as `NatsBroker`.
///
/// ```
/// use outbox_runtime::broker::{BrokerOptions, open};
///
/// # #[cfg(feature = "nats")]
/// let broker = open("nats://127.0.0.1:4222", BrokerOptions::new())?;
/// # Ok::<(), outbox_runtime::broker::ConfigError>(())
/// ```
///
/// # Errors
/// [`ConfigError`] for an invalid URL or option, and if the broker's feature is not enabled.
pub fn open(url: &str, options: BrokerOptions) -> Result<Arc<dyn Broker>, ConfigError> {
    options.check()?;
    let (scheme, rest) = url.trim().split_once("://").unwrap_or_default();
    match scheme {
        "database" => Ok(Arc::new(DatabaseBroker::for_outboxes(
            rest,
            options.prefetch,
        )?)),
        "in-process" if rest.is_empty() => Ok(Arc::new(InProcessBroker::new())),
        #[cfg(feature = "nats")]
        "nats" | "tls" => Ok(Arc::new(super::NatsBroker::new(url, options)?)),
        #[cfg(feature = "kafka")]
        "kafka" | "kafkas" => Ok(Arc::new(super::KafkaBroker::new(url, options)?)),
        #[cfg(feature = "rabbitmq")]
        "amqp" | "amqps" => Ok(Arc::new(super::RabbitMqBroker::new(url, options)?)),
        #[cfg(feature = "redis")]
        "redis" | "rediss" => Ok(Arc::new(super::RedisBroker::new(url, options)?)),
        _ => Err(ConfigError::new(
            "unsupported broker URL; it must be database:// or in-process://, or begin with one of these schemes, whose \
             feature must be enabled: nats:// or tls:// (`nats`), kafka:// or kafkas:// (`kafka`), amqp:// or amqps:// \
             (`rabbitmq`), redis:// or rediss:// (`redis`)",
        )),
    }
}
