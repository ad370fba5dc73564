use std::io;
use std::time::Duration;

use crate::error::error_text;

/// Why a relay does not follow the write-ahead log. Its health shows the text.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum WalError {
    /// The database has no log that can be followed.
    #[error("`wake_from_wal` needs PostgreSQL; remove the option")]
    Unsupported,
    /// The URL can't be parsed.
    #[error(
        "`wake_from_wal.url` is invalid; use postgres://USER:PASSWORD@HOST:PORT/DATABASE, and percent-encode the \
         password and each other `@`"
    )]
    InvalidUrl,
    /// Settings are missing or wrong.
    #[error("{}", .0.join("; "))]
    Setup(Vec<String>),
    /// The server returned an error.
    #[error("PostgreSQL reports: {message} (SQLSTATE {code})")]
    Server {
        /// The SQLSTATE.
        code: String,
        /// The server's text, without its details.
        message: String,
    },
    /// The server returned an error that has a known remedy.
    #[error("{message}; {remedy}")]
    Refused {
        /// The server's text, without its details.
        message: String,
        /// What to do.
        remedy: String,
    },
    /// The slot is not in the database of the outbox.
    #[error(
        "the database of the outbox does not have the relay's replication slot; the URL for replication must lead \
         to the same server and database"
    )]
    OtherDatabase,
    /// The outbox table was dropped and created again.
    #[error("the outbox table was replaced")]
    TableReplaced,
    /// The connection is dead, or the server is busy.
    #[error("the replication connection did not answer within {0:?}")]
    Timeout(Duration),
    /// The connection, TLS or the protocol failed.
    #[error("the replication connection failed: {0}")]
    Connection(String),
}

impl WalError {
    pub(super) fn connection(reason: impl Into<String>) -> Self {
        Self::Connection(reason.into())
    }

    /// Parses the body of an `ErrorResponse`: fields with a type byte and a text.
    pub(super) fn of_response(body: &[u8]) -> Self {
        let field = |kind: u8| {
            let mut fields = body.split(|&byte| byte == 0);
            let text = fields.find_map(|field| field.strip_prefix(&[kind]));
            String::from_utf8_lossy(text.unwrap_or_default()).into_owned()
        };
        Self::Server {
            code: field(b'C'),
            message: field(b'M'),
        }
    }

    /// Adds the remedy that `remedy_for` knows for the SQLSTATE.
    pub(super) fn with_remedy(self, remedy_for: impl FnOnce(&str) -> Option<String>) -> Self {
        let Self::Server { code, message } = self else {
            return self;
        };
        match remedy_for(&code) {
            Some(remedy) => Self::Refused { message, remedy },
            None => Self::Server { code, message },
        }
    }
}

impl From<sqlx::Error> for WalError {
    fn from(error: sqlx::Error) -> Self {
        match error {
            sqlx::Error::Io(error) => error.into(),
            error => Self::Connection(error_text::of_error(&error)),
        }
    }
}

impl From<io::Error> for WalError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::UnexpectedEof => Self::connection("the server closed it"),
            _ => Self::Connection(error.to_string()),
        }
    }
}
