//! The URL and librdkafka's settings.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use rdkafka::ClientConfig;
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::error::KafkaError;
use rdkafka::types::RDKafkaConfRes;

use crate::broker::ConfigError;
use crate::broker::adapter::{BrokerUrl, UrlFormat};
use crate::broker::options::BrokerOptions;

const URL: UrlFormat = UrlFormat {
    broker: "Kafka",
    schemes: [("kafka", 9092), ("kafkas", 9092)],
    usage: "kafka://[user:password@]host[:port][,host[:port]..][?session.timeout.ms=6000], or \
            kafkas:// for TLS",
    has_path: false,
    has_token: false,
    parameters: None,
};
/// A request that takes longer closes its connection, because the connection may be dead.
/// librdkafka's default is 60 s.
pub(super) const SOCKET_TIMEOUT: Duration = Duration::from_secs(6);
/// The settings, with their aliases, that the guarantees of the adapter depend on.
const RESERVED: [&str; 26] = [
    "acks",
    "allow.auto.create.topics",
    "auto.offset.reset",
    "batch.num.messages",
    "bootstrap.servers",
    "delivery.timeout.ms",
    "enable.auto.commit",
    "auto.commit.enable",
    "enable.auto.offset.store",
    "enable.gapless.guarantee",
    "enable.idempotence",
    "enable.partition.eof",
    "group.id",
    "group.protocol",
    "isolation.level",
    "message.timeout.ms",
    "metadata.broker.list",
    "partitioner",
    "request.required.acks",
    "sasl.password",
    "sasl.username",
    "security.protocol",
    "ssl.ca.pem",
    "log.queue",
    "transactional.id",
    "topic.metadata.propagation.max.ms",
];
/// Where operating systems keep the well-known certificates.
const WELL_KNOWN: [&str; 4] = [
    "/etc/ssl/certs/ca-certificates.crt",
    "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem",
    "/etc/ssl/cert.pem",
];

/// The connection settings of librdkafka.
#[derive(Clone)]
pub(super) struct Config {
    pub(super) url: BrokerUrl,
    /// The values may be secret.
    pub(super) settings: BTreeMap<String, String>,
}

impl Config {
    pub(super) fn parse(url: &str, options: &BrokerOptions) -> Result<Self, ConfigError> {
        // By default, OpenSSL frees its state when the process exits, and librdkafka's threads would crash.
        #[cfg(feature = "kafka-tls")]
        openssl_sys::init();
        let url = BrokerUrl::parse(url, &URL, options)?;
        if url.is_tls && !cfg!(feature = "kafka-tls") {
            return Err(ConfigError::new(
                "kafkas:// needs the feature `kafka-tls` of outbox-runtime; enable it in Cargo.toml",
            ));
        }
        let parameters = url.parameters.clone();
        let mut config = Self {
            url,
            settings: BTreeMap::new(),
        };
        for (name, value) in parameters {
            config.set(&name, &value)?;
        }
        Ok(config)
    }

    /// Sets one of librdkafka's settings. Errors don't quote the value, which may be secret.
    pub(super) fn set(&mut self, name: &str, value: &str) -> Result<(), ConfigError> {
        if ["retries", "message.send.max.retries"].contains(&name) {
            tracing::warn!(
                "the setting `{name}` is ignored, because the order of events depends on it"
            );
            return Ok(());
        }
        if RESERVED.contains(&name) {
            return Err(ConfigError::new(format!(
                "the setting `{name}` can't be changed: the adapter's guarantees depend on it, or the \
                 URL or an option sets it"
            )));
        }
        // Both names of a setting must not be used together.
        let name = match name {
            "sasl.mechanisms" => "sasl.mechanism",
            other => other,
        };
        let mut client = ClientConfig::new();
        client.set(name, value);
        let reason = match client.create_native_config() {
            Ok(_) => {
                self.settings.insert(name.to_owned(), value.to_owned());
                return Ok(());
            }
            Err(KafkaError::ClientConfig(RDKafkaConfRes::RD_KAFKA_CONF_UNKNOWN, ..)) => "unknown",
            Err(_) => "invalid value for the",
        };
        Err(ConfigError::new(format!(
            "{reason} setting `{name}` of librdkafka; see its CONFIGURATION.md (some settings need the \
             feature `kafka-tls`)"
        )))
    }

    /// The configuration of a client. Settings of the user replace these ones, except for those that are
    /// [`RESERVED`].
    pub(super) fn client(&self, settings: &[(&str, &str)]) -> ClientConfig {
        let mut client = ClientConfig::new();
        client.set_log_level(match self.settings.contains_key("debug") {
            true => RDKafkaLogLevel::Debug,
            false => RDKafkaLogLevel::Info,
        });
        // Reconnects within a second after the broker is back.
        client.set("reconnect.backoff.max.ms", "1000");
        client.set("socket.timeout.ms", SOCKET_TIMEOUT.as_millis().to_string());
        for (name, value) in settings {
            client.set(*name, *value);
        }
        if self.url.credentials.is_some() {
            client.set("sasl.mechanism", "PLAIN");
        }
        if let Some(pem) = &self.url.root_certificate {
            client.set("ssl.ca.pem", pem);
            // With `ssl.ca.pem` alone, librdkafka would not trust the well-known certificates.
            let well_known = WELL_KNOWN.iter().find(|bundle| Path::new(bundle).is_file());
            if let Some(bundle) = well_known {
                client.set("ssl.ca.location", *bundle);
            }
        }
        for (name, value) in &self.settings {
            client.set(name, value);
        }
        let hosts: Vec<_> = self.url.hosts.iter().map(ToString::to_string).collect();
        client.set("bootstrap.servers", hosts.join(","));
        let is_sasl =
            self.url.credentials.is_some() || self.settings.contains_key("sasl.mechanism");
        let protocol = match (self.url.is_tls, is_sasl) {
            (false, false) => "plaintext",
            (false, true) => "sasl_plaintext",
            (true, false) => "ssl",
            (true, true) => "sasl_ssl",
        };
        client.set("security.protocol", protocol);
        if let Some(credentials) = &self.url.credentials {
            client.set("sasl.username", &credentials.user);
            client.set("sasl.password", &credentials.password);
        }
        client
    }

    /// The password, which must not be in any text.
    pub(super) fn password(&self) -> Option<&str> {
        let credentials = self.url.credentials.as_ref();
        let password = credentials.map(|credentials| &*credentials.password);
        password.filter(|password| !password.is_empty())
    }
}

#[cfg(test)]
mod tests;
