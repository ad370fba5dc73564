use std::num::NonZeroU16;
use std::time::Duration;

use lapin::tcp::OwnedTLSConfig;
use lapin::uri::{AMQPScheme, AMQPUri, AMQPUserInfo};

use crate::broker::adapter::{BrokerUrl, UrlFormat};
use crate::broker::{BrokerOptions, ConfigError};

const URL: UrlFormat = UrlFormat {
    broker: "RabbitMQ",
    schemes: [("amqp", 5672), ("amqps", 5671)],
    usage: "amqp://[user:password@]host[:port][,host[:port]..][/vhost][?heartbeat=4], or amqps:// for \
            TLS",
    has_path: true,
    has_token: false,
    parameters: Some(&["heartbeat", "connection_timeout"]),
};
/// In seconds. Each side closes a connection after two to three heartbeats of silence. The server has
/// to do so as well, before it delivers to the next reader of a queue.
const HEARTBEAT: u16 = 4;
/// The default and the maximum of `connection_timeout`, in milliseconds.
const CONNECT_TIMEOUT: u64 = 10_000;
const LONGEST_CONNECT_TIMEOUT: u64 = 600_000;
/// AMQP's names have at most 255 bytes.
const LONGEST_VHOST: usize = 255;

/// The connection settings of the client.
#[derive(Debug)]
pub(super) struct Settings {
    url: BrokerUrl,
    heartbeat: u16,
    pub(super) connect_timeout: Duration,
}

impl Settings {
    pub(super) fn new(url: &str, options: &BrokerOptions) -> Result<Self, ConfigError> {
        let url = BrokerUrl::parse(url, &URL, options)?;
        if url.path.len() > LONGEST_VHOST {
            return Err(URL.invalid("the virtual host has more than 255 bytes"));
        }
        let heartbeat = match url.parameters.get("heartbeat") {
            None => HEARTBEAT,
            Some(text) => text
                .parse::<NonZeroU16>()
                .map(NonZeroU16::get)
                .map_err(|_| {
                    URL.invalid(&format!(
                        "`heartbeat` must be between 1 and 65535, got `{text}`"
                    ))
                })?,
        };
        let millis = match url.parameters.get("connection_timeout") {
            None => CONNECT_TIMEOUT,
            Some(text) => (text.parse().ok())
                .filter(|millis| (1..=LONGEST_CONNECT_TIMEOUT).contains(millis))
                .ok_or_else(|| {
                    URL.invalid(&format!(
                        "`connection_timeout` must be between 1 and {LONGEST_CONNECT_TIMEOUT} milliseconds, got `{text}`"
                    ))
                })?,
        };
        Ok(Self {
            url,
            heartbeat,
            connect_timeout: Duration::from_millis(millis),
        })
    }

    /// The addresses of the hosts, in the order in which they are tried.
    pub(super) fn addresses(&self) -> impl Iterator<Item = AMQPUri> {
        self.url.hosts.iter().map(|host| {
            // The defaults are the user `guest` and the virtual host `/`.
            let mut address = AMQPUri::default();
            if self.url.is_tls {
                address.scheme = AMQPScheme::AMQPS;
            }
            address.authority.host = host.name.clone();
            address.authority.port = host.port;
            if let Some(credentials) = &self.url.credentials {
                address.authority.userinfo = AMQPUserInfo {
                    username: credentials.user.clone(),
                    password: credentials.password.clone(),
                };
            }
            if !self.url.path.is_empty() {
                address.vhost = self.url.path.clone();
            }
            address.query.heartbeat = Some(self.heartbeat);
            address
        })
    }

    /// The certificates to trust in addition to the well-known ones.
    pub(super) fn tls(&self) -> OwnedTLSConfig {
        OwnedTLSConfig {
            identity: None,
            cert_chain: self.url.root_certificate.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn addresses(url: &str) -> Vec<AMQPUri> {
        let settings = Settings::new(url, &BrokerOptions::new()).unwrap();
        settings.addresses().collect()
    }

    #[test]
    fn each_host_has_an_address() {
        let url = "amqps://us%3Aer:p%40ss@a,[::1]:3/a%2fb?heartbeat=30";
        let addresses = addresses(url);
        let hosts: Vec<_> = addresses
            .iter()
            .map(|uri| (uri.authority.host.as_str(), uri.authority.port))
            .collect();
        assert_eq!(hosts, [("a", 5671), ("::1", 3)]);
        for uri in addresses {
            assert_eq!(uri.authority.userinfo.username, "us:er");
            assert_eq!(uri.authority.userinfo.password, "p@ss");
            assert_eq!(uri.vhost, "a/b");
            assert_eq!(uri.query.heartbeat, Some(30));
        }
    }

    #[test]
    fn missing_parts_have_defaults() {
        for url in ["amqp://h", "amqp://h/", "amqp://h/%2f", "amqp://h/%2F"] {
            let uri = addresses(url).remove(0);
            assert_eq!(uri.authority.port, 5672);
            assert_eq!(uri.authority.userinfo.username, "guest");
            assert_eq!(uri.vhost, "/", "{url}");
            assert_eq!(uri.query.heartbeat, Some(4));
        }
    }

    #[test]
    fn invalid_parameters_are_refused() {
        for (parameter, range) in [
            ("heartbeat=0", "between 1 and 65535, got `0`"),
            ("heartbeat=-1", "between 1 and 65535, got `-1`"),
            ("frame_max=1", "unknown parameter `frame_max`"),
        ] {
            let url = format!("amqp://u:secret@host?{parameter}");
            let error = Settings::new(&url, &BrokerOptions::new()).unwrap_err();
            assert!(error.to_string().contains(range), "{error}");
            assert!(!error.to_string().contains("secret"), "{error}");
        }
    }
}
