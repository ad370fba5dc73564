use std::fmt::Display;
use std::io;
use std::time::Duration;

use ::redis::{ErrorKind, RedisError};

/// The longest text of the server that an error quotes, in characters.
const LONGEST: usize = 200;

/// An error of the server or the connection. Its text contains neither users, passwords nor payloads.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{text}")]
pub(super) struct Failure {
    text: String,
    kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Connection,
    /// The user may not run the command, or the server does not have it.
    Unavailable,
    Other,
}

const SET_PASSWORD: &str = "; set user and password in the URL or with BrokerOptions::credentials";

impl Failure {
    /// Creates an error that is not caused by the connection.
    pub(super) const fn new(text: String) -> Self {
        Self {
            text,
            kind: Kind::Other,
        }
    }

    fn of_connection(text: String) -> Self {
        Self {
            text,
            kind: Kind::Connection,
        }
    }

    /// The server's error for one entry, such as `OOM command not allowed when..`.
    pub(super) fn of_answer(answer: &str) -> Self {
        let answer = answer.trim_start_matches('-').trim_start();
        let (code, detail) = answer.split_once(' ').unwrap_or((answer, ""));
        Self::of_server(code, detail)
    }

    /// An answer of the wrong type.
    pub(super) fn unexpected() -> Self {
        let text = "unexpected answer; check that it comes from Redis, without a proxy";
        Self::of_connection(text.to_owned())
    }

    pub(super) fn late(limit: Duration) -> Self {
        Self::of_connection(format!("Redis did not answer within {limit:?}"))
    }

    /// The same error, for this stream or host.
    pub(super) fn at(self, location: impl Display) -> Self {
        Self {
            text: format!("{location}: {}", self.text),
            ..self
        }
    }

    /// Whether a new connection may help.
    pub(super) const fn is_of_connection(&self) -> bool {
        matches!(self.kind, Kind::Connection)
    }

    /// Whether the user may not run the command, or the server does not have it.
    pub(super) const fn is_unavailable(&self) -> bool {
        matches!(self.kind, Kind::Unavailable)
    }

    /// The same error, for a Sentinel, which has its own password.
    pub(super) fn of_sentinel(self) -> Self {
        let remedy = "; set `sentinel_password` in the URL, and `sentinel_user` for an ACL user";
        Self {
            text: format!("Sentinel {}", self.text.replace(SET_PASSWORD, remedy)),
            ..self
        }
    }

    fn of_server(code: &str, detail: &str) -> Self {
        let remedy = match code {
            "OOM" => "; its memory is full: set a shorter RedisBroker::keep, or raise maxmemory",
            "READONLY" => "; the server became a replica: the address must lead to the primary",
            "NOAUTH" | "WRONGPASS" => SET_PASSWORD,
            "MOVED" => {
                "; another node of the Redis Cluster has the stream, and the user needs INFO to find it"
            }
            "ASK" | "TRYAGAIN" => {
                "; the stream's slot is being migrated: if this lasts, run `redis-cli --cluster fix`"
            }
            "CLUSTERDOWN" => "; run `redis-cli --cluster check`",
            "NOREPLICAS" => "; start a replica, or lower min-replicas-to-write",
            "ERR" if detail.starts_with("max number of clients") => "; raise maxclients",
            // The texts for a forbidden command in a script.
            "ERR"
                if detail.starts_with("The user executing the script")
                    || detail.starts_with("ACL failure in script") =>
            {
                return Self::of_server("NOPERM", "the user lacks a permission in a script");
            }
            "NOPERM" => "; the book's chapter on Redis lists the commands and keys that are needed",
            "NOGROUP" => {
                "; create it (XGROUP CREATE <stream> <group> 0 MKSTREAM), or enable \
                 BrokerOptions::declare"
            }
            "WRONGTYPE" => "; the key of the stream has another type",
            _ => "",
        };
        let kind = match code {
            "READONLY" | "MASTERDOWN" | "NOAUTH" | "LOADING" | "MOVED" | "CLUSTERDOWN"
            | "UNBLOCKED" => Kind::Connection,
            "NOPERM" => Kind::Unavailable,
            "ERR" if is_unknown_command(detail) => Kind::Unavailable,
            _ => Kind::Other,
        };
        Self {
            text: format!("{code}: {}{remedy}", without_secrets(code, detail)),
            kind,
        }
    }
}

impl From<RedisError> for Failure {
    fn from(error: RedisError) -> Self {
        match (error.kind(), error.code()) {
            (ErrorKind::AuthenticationFailed, None | Some("WRONGPASS")) => {
                Self::of_server("WRONGPASS", "user or password is wrong")
            }
            // The error's text may contain the answer.
            (ErrorKind::Parse, _) => Self::unexpected(),
            (_, Some(code)) => Self::of_server(code, error.detail().unwrap_or_default()),
            _ => Self::of_connection(format!("the connection to Redis failed: {error}")),
        }
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::of_connection(error.to_string())
    }
}

/// Proxies and hosted services have their own texts.
fn is_unknown_command(detail: &str) -> bool {
    let detail = detail.to_lowercase();
    [
        "unknown command",
        "unsupported",
        "not supported",
        "not allowed",
    ]
    .iter()
    .any(|text| detail.contains(text))
}

/// The server's text without the user, the arguments and the script.
fn without_secrets(code: &str, detail: &str) -> String {
    let detail = match code {
        "NOPERM" => detail
            .find("has no permissions")
            .or_else(|| detail.find("No permissions"))
            .and_then(|at| detail.get(at..))
            .unwrap_or("the user lacks a permission"),
        _ => detail,
    };
    let end = [", with args", " script: ", ", on @user_script"]
        .iter()
        .filter_map(|mark| detail.find(mark))
        .min();
    let said = detail.get(..end.unwrap_or(detail.len()));
    let said = said.unwrap_or_default().trim_end_matches('.');
    said.chars()
        .filter(|character| !character.is_control())
        .take(LONGEST)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neither_users_nor_arguments_are_quoted() {
        for (answer, expected) in [
            (
                "NOPERM User alice has no permissions to run the 'xadd' command",
                "NOPERM: has no permissions to run the 'xadd' command; ",
            ),
            (
                "ERR unknown command 'EVALSHA', with args beginning with: 'secret'",
                "ERR: unknown command 'EVALSHA'",
            ),
            (
                "-OOM command not allowed when used memory > 'maxmemory'. script: 1f, on @user_script:3.",
                "OOM: command not allowed when used memory > 'maxmemory'; its memory is full",
            ),
        ] {
            let text = Failure::of_answer(answer).to_string();
            assert!(text.starts_with(expected), "{text}");
            assert!(
                !text.contains("alice") && !text.contains("secret"),
                "{text}"
            );
        }
    }

    #[test]
    fn a_replica_needs_a_new_connection() {
        assert!(Failure::of_answer("READONLY You can't write").is_of_connection());
        assert!(!Failure::of_answer("OOM command not allowed").is_of_connection());
    }
}
