//! Opens a socket with the options and the TLS library of sqlx, so that both connections are equally secure.

use std::net::IpAddr;

use sqlx::ConnectOptions;
use sqlx::postgres::{PgConnectOptions, PgSslMode};
use sqlx_core::Url;
use sqlx_core::bytes::BytesMut;
use sqlx_core::net::tls::{self, CertificateInput, TlsConfig};
use sqlx_core::net::{self, Socket, SocketHost, SocketIntoBox, WithSocket};
use sqlx_core::percent_encoding::percent_decode_str;

use super::error::WalError;

/// The options that sqlx reveals only in a URL.
pub(super) struct Secrets(Url);

impl Secrets {
    pub(super) fn of(options: &PgConnectOptions) -> Self {
        // sqlx panics if the host or the user is not valid in a URL.
        let plain = options.clone().host("localhost").username("user");
        Self(plain.to_url_lossy())
    }

    pub(super) fn password(&self) -> Vec<u8> {
        percent_decode_str(self.0.password().unwrap_or_default()).collect()
    }

    fn parameter(&self, name: &str) -> Option<String> {
        let (_, value) = self.0.query_pairs().find(|(key, _)| key == name)?;
        Some(value.into_owned())
    }

    fn certificate(&self, name: &str) -> Option<CertificateInput> {
        let text = self.parameter(name)?;
        Some(match text.strip_prefix("file: ") {
            Some(path) => CertificateInput::File(path.into()),
            None => CertificateInput::Inline(text.into_bytes()),
        })
    }
}

/// Connects, and starts TLS as `sslmode` demands.
pub(super) async fn open(
    options: &PgConnectOptions,
    secrets: &Secrets,
) -> Result<Box<dyn Socket>, WalError> {
    let host = options.get_host().trim_matches(['[', ']']);
    let port = options.get_port();
    let tls = Tls {
        mode: options.get_ssl_mode(),
        host: host.to_owned(),
        root: secrets.certificate("sslrootcert"),
        certificate: secrets.certificate("sslcert"),
        key: secrets.certificate("sslkey"),
    };
    let folder = match options.get_socket() {
        Some(folder) => Some(folder.clone()),
        None => host.starts_with('/').then(|| host.into()),
    };
    match folder {
        Some(folder) => net::connect_uds(folder.join(format!(".s.PGSQL.{port}")), tls).await?,
        None => {
            let address = secrets.parameter("hostaddr");
            let address = address.and_then(|address| address.parse::<IpAddr>().ok());
            let address = address.map_or(SocketHost::Str(host), SocketHost::from);
            net::connect_tcp(address, port, tls).await?
        }
    }
}

struct Tls {
    mode: PgSslMode,
    host: String,
    root: Option<CertificateInput>,
    certificate: Option<CertificateInput>,
    key: Option<CertificateInput>,
}

impl WithSocket for Tls {
    type Output = Result<Box<dyn Socket>, WalError>;

    async fn with_socket<S: Socket>(self, mut socket: S) -> Self::Output {
        let mode = self.mode;
        match mode {
            PgSslMode::Disable | PgSslMode::Allow => return Ok(Box::new(socket)),
            PgSslMode::Prefer if !tls::available() => return Ok(Box::new(socket)),
            _ => tls::error_if_unavailable()?,
        }
        if !request_tls(&mut socket).await? {
            return match mode {
                PgSslMode::Prefer => Ok(Box::new(socket)),
                _ => Err(WalError::connection(
                    "`sslmode` requires TLS, but the server does not support it",
                )),
            };
        }
        let config = TlsConfig {
            accept_invalid_certs: !matches!(mode, PgSslMode::VerifyCa | PgSslMode::VerifyFull),
            accept_invalid_hostnames: !matches!(mode, PgSslMode::VerifyFull),
            root_cert_path: self.root.as_ref(),
            client_cert_path: self.certificate.as_ref(),
            client_key_path: self.key.as_ref(),
        };
        let connector = tls::connector(config).await?;
        Ok(tls::handshake(socket, &self.host, &connector, SocketIntoBox).await?)
    }
}

/// Returns whether the server agrees. It reads a single byte, so that no plain text passes as encrypted.
async fn request_tls(socket: &mut impl Socket) -> Result<bool, WalError> {
    let mut request = BytesMut::new();
    postgres_protocol::message::frontend::ssl_request(&mut request);
    while !request.is_empty() {
        let written = socket.write(&request).await?;
        request = request.split_off(written);
    }
    let mut answer = [0_u8];
    socket.read(&mut answer.as_mut_slice()).await?;
    match answer {
        [b'S'] => Ok(true),
        [b'N'] => Ok(false),
        _ => Err(WalError::connection(
            "the server did not answer the request for TLS",
        )),
    }
}
