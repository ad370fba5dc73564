//! Opens the broker. RabbitMQ and Kafka get additional options.

use std::sync::Arc;

use anyhow::{Context, bail};
use clap::ValueEnum;
use outbox_runtime::broker::{Broker, BrokerOptions, Topics};

/// The prefix for the names of streams, topics, exchanges and queues.
const NAMESPACE: &str = "fulfilment";
/// The URL of the broker that needs no server.
pub(crate) const DATABASE: &str = "database://";

#[derive(Debug, clap::Args)]
pub(crate) struct BrokerArgs {
    /// The broker, on this machine at its default port
    #[arg(
        long,
        global = true,
        value_enum,
        env = "FULFILMENT_BROKER",
        default_value = "nats"
    )]
    broker: BrokerName,

    /// The broker's URL, instead of --broker; the scheme is database, nats, tls, kafka, kafkas, amqp, amqps, redis or rediss
    #[arg(
        long,
        global = true,
        value_name = "URL",
        env = "FULFILMENT_BROKER_URL",
        hide_env_values = true
    )]
    broker_url: Option<String>,
}

/// The name of a broker on the command line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum BrokerName {
    Database,
    Nats,
    Kafka,
    Rabbitmq,
    Redis,
}

impl BrokerName {
    const fn default_url(self) -> &'static str {
        match self {
            Self::Database => DATABASE,
            Self::Nats => "nats://127.0.0.1:4222",
            Self::Kafka => "kafka://127.0.0.1:9092",
            Self::Rabbitmq => "amqp://127.0.0.1:5672",
            Self::Redis => "redis://127.0.0.1:6379",
        }
    }
}

/// A broker. It connects when it is used.
pub(crate) struct OpenBroker {
    pub(crate) broker: Arc<dyn Broker>,
    /// The URL without user, password and parameters.
    pub(crate) address: String,
}

impl BrokerArgs {
    /// Opens the broker. `instance` is the name of a service's instance.
    pub(crate) fn open(&self, instance: Option<&str>) -> anyhow::Result<OpenBroker> {
        let url = match &self.broker_url {
            Some(url) => url.as_str(),
            None => self.broker.default_url(),
        };
        let Some((scheme, _)) = url.split_once("://") else {
            bail!(
                "invalid broker URL; write database://, nats://HOST:PORT, kafka://HOST:PORT, amqp://HOST:PORT or redis://HOST:PORT"
            );
        };
        let options = BrokerOptions::new().topics(Topics::new(NAMESPACE)?);
        let broker = open(scheme, url, options, instance).context("can't open the broker")?;
        Ok(OpenBroker {
            broker,
            address: address(scheme, url),
        })
    }
}

/// The only code that depends on the broker.
fn open(
    scheme: &str,
    url: &str,
    options: BrokerOptions,
    instance: Option<&str>,
) -> anyhow::Result<Arc<dyn Broker>> {
    match scheme {
        // RabbitMQ does not store events without a consumer, so the health reports them. These have none on purpose.
        #[cfg(feature = "rabbitmq")]
        "amqp" | "amqps" => {
            use order_fulfilment::BoundedContext;
            use outbox_runtime::broker::RabbitMqBroker;
            let broker = RabbitMqBroker::new(url, options)?;
            Ok(Arc::new(
                broker.allow_unroutable(BoundedContext::UNHANDLED_EVENTS),
            ))
        }
        // With static membership, a restarted instance gets its partitions back immediately, without waiting for the
        // session timeout.
        #[cfg(feature = "kafka")]
        "kafka" | "kafkas" => {
            use outbox_runtime::broker::KafkaBroker;
            let broker = KafkaBroker::new(url, options)?;
            Ok(Arc::new(match instance {
                Some(instance) => broker.set("group.instance.id", instance)?,
                None => broker,
            }))
        }
        _ => {
            let _only_for_kafka = instance;
            Ok(outbox_runtime::broker::open(url, options)?)
        }
    }
}

/// The URL without user, password and parameters, which can be secret.
fn address(scheme: &str, url: &str) -> String {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let rest = rest.rsplit_once('@').map_or(rest, |(_, rest)| rest);
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    format!("{scheme}://{host}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_contains_no_secrets() {
        for (url, shown) in [
            ("nats://127.0.0.1:4222", "nats://127.0.0.1:4222"),
            (
                "amqp://user:secret@host:5672/shop?x=secret",
                "amqp://host:5672",
            ),
            ("nats://a:secret@one,nats://b:secret@two", "nats://two"),
            ("kafka://host?sasl.password=secret", "kafka://host"),
        ] {
            let (scheme, _) = url.split_once("://").unwrap_or_default();
            assert_eq!(address(scheme, url), shown);
        }
    }
}
