use std::sync::Arc;

use async_nats::jetstream::stream::{Info, Stream};

use super::connection::Connection;
use super::creation::StreamOptions;
use super::stream::{existing, limits};
use super::{NatsBroker, names};
use crate::broker::BoxError;

/// The stream of a topic. Creates it if it is missing, unless that is disabled.
pub(super) async fn stream_of(
    broker: &NatsBroker,
    connection: &Arc<Connection>,
    topic: &str,
) -> Result<Stream<Info>, BoxError> {
    let topics = &broker.options.topics;
    if !broker.options.declare {
        let stream = existing(connection, &names::stream(topics, topic)).await?;
        warn_of_limits(broker, &stream);
        return Ok(stream);
    }
    let subjects = names::subjects(topics, topic);
    let options = StreamOptions {
        topics,
        replicas: broker.replicas,
        max_bytes: broker.max_bytes,
        keep: broker.keep,
    };
    let stream = broker
        .creator
        .find_or_create(&options, connection, topic)
        .await?;
    warn_of_limits(broker, &stream);
    let known = &stream.cached_info().config;
    match known.subjects.contains(&subjects) {
        true => Ok(stream),
        false => Err(format!(
            "the stream {} has the subjects {:?} instead of {subjects}, probably because another \
             namespace has a stream of this name; rename the namespace or the topic, or change the \
             stream's subjects",
            known.name, known.subjects
        )
        .into()),
    }
}

/// Warns of limits with which the stream removes messages even if they were not read.
fn warn_of_limits(broker: &NatsBroker, stream: &Stream<Info>) {
    let config = &stream.cached_info().config;
    for limit in limits(config) {
        broker.removal_warnings.report(&config.name, &limit);
    }
}
