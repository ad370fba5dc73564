use async_nats::jetstream::ErrorCode;
use async_nats::jetstream::context::GetStreamErrorKind;
use async_nats::jetstream::stream::{Config, DiscardPolicy, Info, Stream};

use super::connection::Connection;
use crate::broker::BoxError;

/// A stream that must exist.
pub(super) async fn existing(
    connection: &Connection,
    name: &str,
) -> Result<Stream<Info>, BoxError> {
    let stream = find(connection, name).await?;
    stream.ok_or_else(|| format!("the stream {name} does not exist; create it").into())
}

pub(super) async fn find(
    connection: &Connection,
    name: &str,
) -> Result<Option<Stream<Info>>, BoxError> {
    match connection.jetstream.get_stream(name).await {
        Ok(stream) => Ok(Some(stream)),
        Err(error) => match error.kind() {
            GetStreamErrorKind::JetStream(cause)
                if cause.error_code() == ErrorCode::STREAM_NOT_FOUND =>
            {
                Ok(None)
            }
            _ => {
                let failure = format!("can't open the stream {name} in JetStream: {error}");
                Err(connection.errors.explain(failure).into())
            }
        },
    }
}

/// Whether the stream copies messages from other streams.
pub(super) fn has_sources(config: &Config) -> bool {
    config.mirror.is_some() || config.sources.as_ref().is_some_and(|all| !all.is_empty())
}

pub(super) fn limits(config: &Config) -> Vec<String> {
    let mut limits = Vec::new();
    if !config.max_age.is_zero() {
        limits.push(format!("max_age: {:?}", config.max_age));
    }
    let discards_old = config.discard == DiscardPolicy::Old;
    for (applies, name, limit) in [
        (discards_old, "max_msgs", config.max_messages),
        (discards_old, "max_bytes", config.max_bytes),
        (
            !config.discard_new_per_subject,
            "max_msgs_per_subject",
            config.max_messages_per_subject,
        ),
    ] {
        if applies && limit > 0 {
            limits.push(format!("{name}: {limit}"));
        }
    }
    limits
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn only_limits_that_remove_messages_are_reported() {
        let unlimited = Config {
            max_messages: -1,
            max_bytes: -1,
            max_messages_per_subject: -1,
            ..Config::default()
        };
        assert_eq!(limits(&unlimited), [""; 0]);
        let full = Config {
            max_messages: 5,
            max_bytes: 6,
            ..unlimited
        };
        assert_eq!(limits(&full), ["max_msgs: 5", "max_bytes: 6"]);
        let refusing = Config {
            discard: DiscardPolicy::New,
            max_age: Duration::from_secs(3_600),
            ..full
        };
        assert_eq!(limits(&refusing), ["max_age: 3600s"]);
    }
}
