use std::fmt;

use sqlx::ConnectOptions;
use sqlx::postgres::PgConnectOptions;
use sqlx_core::Url;

use super::error::WalError;

const MAX_NAME_BYTES: usize = 63;

/// How a relay follows the write-ahead log of PostgreSQL.
///
/// Pass it to [`RelayOptions::wake_from_wal`](crate::relay::RelayOptions::wake_from_wal). `Debug` does not show the URL.
#[derive(Clone)]
#[must_use]
pub struct WalOptions {
    url: Option<String>,
    pub(super) publication: String,
}

impl Default for WalOptions {
    fn default() -> Self {
        Self {
            url: None,
            publication: "outbox_wake".to_owned(),
        }
    }
}

impl WalOptions {
    /// The default options.
    pub fn new() -> Self {
        Self::default()
    }

    /// The URL for the replication connection, in the format of sqlx. Default: the options of the outbox's pool.
    ///
    /// Set it to use another role, or to bypass a pooler. It must lead to the server and the database of the outbox.
    pub fn url(mut self, url: impl Into<String>) -> Self {
        self.url = Some(url.into());
        self
    }

    /// The publication that contains the outbox table. Default: `outbox_wake`.
    ///
    /// The name has 1 to 63 of the characters a-z, A-Z, 0-9 and _, and is case-sensitive.
    pub fn publication(mut self, name: impl Into<String>) -> Self {
        self.publication = name.into();
        self
    }

    /// Returns an error text if the name of the publication is invalid.
    pub(crate) fn check_publication(&self) -> Option<String> {
        let name = &self.publication;
        let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        let is_valid = is_plain && (1..=MAX_NAME_BYTES).contains(&name.len());
        (!is_valid).then(|| {
            format!(
                "`wake_from_wal.publication` must be 1 to {MAX_NAME_BYTES} of the characters a-z, A-Z, 0-9 and _, \
                 got {name:?}"
            )
        })
    }

    /// Returns an error text if the URL is invalid.
    pub(crate) fn check_url(&self) -> Option<String> {
        self.parse_url()?.err().map(|error| error.to_string())
    }

    /// The errors of the parsers are dropped, because they can contain a part of the password.
    pub(super) fn parse_url(&self) -> Option<Result<PgConnectOptions, WalError>> {
        let url = Url::parse(self.url.as_ref()?).ok().filter(|url| {
            // A `/`, `?` or `#` in a password ends the address early, and the rest would be logged as a name.
            let rest = [Some(url.path()), url.query(), url.fragment()];
            ["postgres", "postgresql"].contains(&url.scheme())
                && !rest.into_iter().flatten().any(|part| part.contains('@'))
        });
        let options = url.and_then(|url| PgConnectOptions::from_url(&url).ok());
        Some(options.ok_or(WalError::InvalidUrl))
    }
}

impl fmt::Debug for WalOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WalOptions")
            .field("has_url", &self.url.is_some())
            .field("publication", &self.publication)
            .finish()
    }
}
