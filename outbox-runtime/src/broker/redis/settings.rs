use std::sync::Arc;
use std::time::Duration;

use ::redis::RedisConnectionInfo;
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::{ClientConfig, RootCertStore};

use crate::broker::adapter::{BrokerUrl, Host, UrlFormat};
use crate::broker::{BrokerOptions, ConfigError};

const URL: UrlFormat = UrlFormat {
    broker: "Redis",
    schemes: [("redis", 6379), ("rediss", 6379)],
    usage: "redis://[user:password@]host[:port][/database], or rediss:// for TLS",
    has_path: true,
    has_token: false,
    // `protocol` has no effect, because both versions of RESP give the same results.
    parameters: Some(&["protocol"]),
};

/// The connection settings of the client.
pub(super) struct Settings {
    pub(super) host: Host,
    pub(super) tls: Option<(ServerName<'static>, Arc<ClientConfig>)>,
    pub(super) sign_in: RedisConnectionInfo,
    /// How long the server may take to answer.
    pub(super) timeout: Duration,
}

impl Settings {
    pub(super) fn new(url: &str, options: &BrokerOptions) -> Result<Self, ConfigError> {
        let url = BrokerUrl::parse(url, &URL, options)?;
        let [host] = url.hosts.as_slice() else {
            return Err(URL.invalid("it has more than one host"));
        };
        let database = match url.path.as_str() {
            "" => Some(0),
            path => path.parse::<u32>().ok(),
        };
        let database = database.ok_or_else(|| URL.invalid("the database must be a number"))?;
        let mut sign_in = RedisConnectionInfo::default()
            .set_db(database.into())
            .set_skip_set_lib_name();
        if let Some(credentials) = &url.credentials {
            if !credentials.user.is_empty() {
                sign_in = sign_in.set_username(&credentials.user);
            }
            sign_in = sign_in.set_password(&credentials.password);
        }
        let tls = match url.is_tls {
            false => None,
            true => {
                let name = ServerName::try_from(host.name.clone());
                let name = name.map_err(|_| URL.invalid("a certificate can't have this host"))?;
                Some((name, tls_config(url.root_certificate.as_deref())?))
            }
        };
        Ok(Self {
            host: host.clone(),
            tls,
            sign_in,
            timeout: options.confirm_within,
        })
    }
}

/// TLS that trusts the well-known authorities and the PEM certificates.
///
/// The cryptography is chosen here, so that it does not depend on the default of the process.
fn tls_config(pem: Option<&str>) -> Result<Arc<ClientConfig>, ConfigError> {
    let invalid = |error: &dyn std::fmt::Display| {
        ConfigError::new(format!(
            "the root certificate is not a valid PEM file: {error}"
        ))
    };
    let mut roots = RootCertStore {
        roots: webpki_roots::TLS_SERVER_ROOTS.to_vec(),
    };
    let known = roots.len();
    for certificate in CertificateDer::pem_slice_iter(pem.unwrap_or_default().as_bytes()) {
        let certificate = certificate.map_err(|error| invalid(&error))?;
        roots.add(certificate).map_err(|error| invalid(&error))?;
    }
    if pem.is_some() && roots.len() == known {
        return Err(invalid(&"it contains no certificate"));
    }
    #[expect(
        deprecated,
        reason = "the provider with post-quantum algorithms builds a C library that nothing else here needs"
    )]
    let provider = Arc::new(ring::default_provider());
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| ConfigError::new(format!("can't configure TLS: {error}")))?;
    Ok(Arc::new(
        config.with_root_certificates(roots).with_no_client_auth(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn database_and_host_are_checked() {
        let parse = |url: &str| Settings::new(url, &BrokerOptions::new());
        assert_eq!(parse("redis://h/3").unwrap().sign_in.db(), 3);
        for url in ["redis://h/secret", "redis://a,b"] {
            let error = parse(url).err().unwrap().to_string();
            assert!(error.starts_with("invalid Redis URL: "), "{error}");
            assert!(!error.contains("secret"), "{error}");
        }
    }
}
